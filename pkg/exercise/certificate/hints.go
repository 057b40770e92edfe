package certificate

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

var checkHints = map[string]string{
	"quorum":   "If you pick two groups of q from n replicas, how many members must they have in common? That overlap has to include an honest replica.",
	"proof":    "A vote can be genuine and still irrelevant. Which of its fields must match the certificate, and what if one replica appears twice?",
	"choice":   "These are two separate questions: have enough distinct replicas asked for this view, and which of their certificates is the latest? A certificate from a Byzantine replica may prove nothing.",
	"agree":    "Who may propose in view 0, and how many proposals may you agree to? For the votes, consider whether a function that you have already written can do the counting.",
	"leave":    "The next primary relies on your ViewChange. What must you carry into the new view, and what must you clear so that you no longer vote in the old one?",
	"lead":     "When may the primary use its own value, and when is the value dictated by the changes? Also think about what stops a fourth ViewChange from starting the view again.",
	"follow":   "The primary may be Byzantine, so repeat its reasoning. Given the changes in the NewView, could an honest primary of that view have proposed this value?",
	"together": "One replica may have decided before it was cut off. Follow the certificate for its value through leave, gather and begin: where could it be lost or ignored?",
}
