package certificate

var checkHints = map[string]string{
	"quorum":   "If you pick two groups of q from n replicas, how many members must they have in common? That overlap has to include an honest replica.",
	"proof":    "A vote can be genuine and still irrelevant. Which of its fields must match the certificate, and what if one replica appears twice?",
	"choice":   "These are two separate questions: have enough distinct replicas asked for this view, and which of their certificates is the latest? A certificate from a Byzantine replica may prove nothing.",
	"agree":    "Who may propose in view 0, and how many proposals may you agree to? For the votes, consider whether a function that you have already written can do the counting.",
	"leave":    "The next primary relies on your ViewChange. What must you carry into the new view, and what must you clear so that you no longer vote in the old one?",
	"lead":     "When may the primary use its own value, and when is the value dictated by the changes? What stops a fourth ViewChange from starting the view again? If the view never starts, reread step 5: what has a replica agreed to after leave?",
	"follow":   "The primary may be Byzantine, so repeat its reasoning. Given the changes in the NewView, could an honest primary of that view have proposed this value?",
	"together": "One replica may have decided before it was cut off. Follow the certificate for its value through leave, gather and begin: where could it be lost or ignored?",
}

var laterHints = map[string][]string{
	"quorum": {
		"Among n replicas, two groups of q share at least 2q − n. If f replicas may be Byzantine, this overlap must be greater than f. The smallest such q also lets the honest replicas form a quorum alone.",
		"In `Quorum`, solve 2q − n > f for q, where n is `g.Replicas` and f is `g.Liars`. Add the two and divide by 2, which rounds down in Go. Return one more than that.",
	},
	"proof": {
		"Count replicas instead of votes. A vote matters only if it has the certificate's view and value, and each sender counts once.",
		"In `Proves`, make `voters := map[sim.ID]bool{}`. For each `v` in `c.Votes`, set `voters[v.From] = true` if `v.View == c.View && v.Value == c.Value`. After the loop, return whether `len(voters)` is at least 3.",
	},
	"choice": {
		"Only the changes that ask for this view matter, and their different senders decide `Enough`. Among their certificates, consider only those that prove what they claim, and take the one from the latest view.",
		"In `Choose`, keep a map of senders, and a `uint64` called `latest`. Loop over `a.Changes`. Skip a change `c` if `c.View != a.View`, or if `c.From` is already in the map. Otherwise, add `c.From`. If `Proves(c.Prepared) && c.Prepared.View >= latest`, do both: copy that certificate's `View` to `latest`, and its `Value` to `choice.Value`.\n" +
			"After the loop, set `choice.Enough` to whether there are at least three senders. Return `choice`.",
	},
	"agree": {
		"A replica agrees to one value in a view. It sends its `Commit` after three matching `Prepare` messages, and decides after three matching `Commit` messages. Store every vote, even an early one, and let `Proves` do the counting.",
		"In `accept`, call `r.agree(env, value)` if `from` and `r.View` are 0 and `r.Agreed` is empty.\n" +
			"In `prepare`, first set `r.Prepares = append(r.Prepares, v)`. Return if `r.Agreed` is empty, or if `r.Prepared` already has a `Value` and the current `View`. Build a `Certificate` called `proof` from `r.View`, `r.Agreed` and `slices.Clone(r.Prepares)`. If `Proves(proof)`, do both: store it in `r.Prepared`, and call `lesson.SendAll(env, certificate.Commit{View: r.View, Value: r.Agreed})`.",
		"In `commit`, set `r.Commits = append(r.Commits, v)`. Build a `Certificate` called `proof` from `v.View`, `v.Value` and `r.Commits`. If `Proves(proof) && !r.Decided`, do both: set `r.Decided = true`, and call `env.Output(certificate.Decided{Value: v.Value})`.",
	},
	"leave": {
		"Your agreement holds for only one view. Your certificate must outlast the view, because another replica may have decided its value.",
		"In `accept`, make sure that you act only in view 0.\n" +
			"In `prepare`, build the certificate for `r.View` instead of `v.View`.\n" +
			"In `leave`, add 1 to `r.View`, set `r.Agreed = \"\"`, and keep `r.Prepared`. Then call `lesson.SendAll(env, ViewChange{View: r.View, Prepared: r.Prepared})`.",
	},
	"lead": {
		"Store every change, even an early one. `Choose` tells the primary whether it may begin, and what it must propose. While `r.Agreed` is empty, the view has not begun. So `leave` must clear it.",
		"In `gather`, set `r.Changes = append(r.Changes, c)`, and get `choice := Choose(certificate.Asked{View: r.View, Changes: r.Changes})`. Return unless all three hold: `choice.Enough`, `r.Agreed == \"\"` and `certificate.Leader(r.View) == env.ID()`. Let `value` be `choice.Value`, or `r.Wish` if that is empty. Call `lesson.SendAll(env, NewView{View: r.View, Changes: r.Changes, Value: value})`, and then `r.agree(env, value)`.",
	},
	"follow": {
		"The primary used `Choose` to find its proposal. Call it on the changes in the `NewView`, instead of your own, to see whether the primary has told the truth.",
		"In `begin`, return unless `from` is `certificate.Leader(m.View)`. Get `choice := Choose(certificate.Asked{View: m.View, Changes: m.Changes})`. Return unless `choice.Enough`. Return if `choice.Value` is neither empty nor `m.Value`. Also return if `m.View < r.View`, or if they are equal and `r.Agreed` is not empty. Finally, set `r.View = m.View`, and call `r.agree(env, m.Value)`.",
	},
	"together": {
		"This check needs no new code. Replicas usually disagree because a certificate was lost in a view change, or was believed without proof. They usually stall because one dropped an early message, or stopped voting after it had decided.",
		"In the debugger, find a replica's `Commit`. Its later `ViewChange` messages must carry that certificate or a newer one, and it may agree only to a `NewView` that `Choose` allows. If somebody never decides, look at `Prepares`, `Commits` and `Changes`: `prepare`, `commit` and `gather` must append before any return. Only `commit` should test `r.Decided`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Quorum: among n replicas, two groups of q share at least 2q − n. How large must this overlap be if f replicas may be Byzantine?",
	"Proves and Choose: go through the list, skip the items for another view or value, and count the different senders of the rest, for example with a lesson.Tally. Three out of four replicas form a quorum.",
	"Choose: count only the certificates that prove what they claim. Of these, take the one from the latest view.",
	"A replica agrees to one value in a view. With three matching Prepares it keeps them as r.Prepared and sends its Commit; with three matching Commits it decides. Proves can count both.",
	"leave goes to the next view, clears r.Agreed, and keeps r.Prepared, which it sends along. From then on, send no Prepare or Commit for an older view.",
	"gather and begin both call Choose. The primary uses it to find its proposal, and the others use it to check whether the primary has told the truth.",
	"prepare appends the vote to r.Prepares, and builds a Certificate from r.View, r.Agreed and r.Prepares. If Proves accepts it, store it in r.Prepared and call lesson.SendAll. commit does the same with r.Commits and the vote's own view and value.",
	"gather appends to r.Changes, and calls Choose(certificate.Asked{View: r.View, Changes: r.Changes}). While r.Agreed is empty, the view has not begun. begin passes m.View and m.Changes instead, and sets r.View before it calls r.agree.",
}
