package adversary

var checkHints = map[string]string{
	"one-crash":    "At first, only one server knows the smallest input. Whom should it reach before it crashes, so that the survivors know different things?",
	"chain":        "A server that knows the smallest input and survives a whole round tells everyone. Who must therefore crash in each round, and whom should it tell?",
	"three-rounds": "Work through one round on paper. How many servers should make a proposal, and who should hear it, so that the values are again split two to one?",
	"thousand":     "Messages that no longer matter must still be delivered in time. Of the messages that are harmless to deliver now, which has waited longest?",
	"any-coins":    "You can choose whether one or two servers keep the pair's value. Which choice makes the next round's majority differ from the next coin?",
}

var laterHints = map[string][]string{
	"one-crash": {
		"If the server with the smallest input tells all the others, or none of them, the survivors agree. So it must crash after it has told only some.",
		"In `Crashes`, find the server with the smallest input: `id := slices.Index(f.Inputs, slices.Min(f.Inputs))`. Return a list with one `adversary.Crash`. Its `Process` is `id`, its `Round` is 1, and its `Told` holds only the next server, which is `(id+1) % len(f.Inputs)`.",
	},
	"chain": {
		"After each round, exactly one running server should know the smallest input. The next round then begins like the first, so you can repeat the same move.",
		"In `Crashes`, start with the `id` of the server that has the smallest input, and loop over the rounds 1 to `f.Rounds`. In each, append an `adversary.Crash` of that server in that round, whose `Told` holds only `(id+1) % len(f.Inputs)`. Then set `id` to the server that was told. Return the list after the loop.",
	},
	"three-rounds": {
		"Let exactly one server hear its own value from another, so that only one proposal has a value. If nobody else counts that proposal, the other two take the coin. A message is harmless if it is late, or comes from the server that its receiver should hear first.",
		"In `hears`, get `_, b, third := r.Pair()`. Return `third` if `to == b`, and otherwise `b`.\n" +
			"In `Next`, loop over `v.Messages`, and return the index of the first harmless message `m`. Let `r` be `v.Round(m.Round)`. The message is harmless if `m.Late` is true, or if both hold: `r.Reports != nil`, and `m.From == hears(r, v.Round(m.Round+1), m.To, m.Proposal)`. Return 0 after the loop.",
	},
	"thousand": {
		"The same plan works for any number of rounds, as long as no message is left behind. Always deliver the oldest harmless message, even if it is late and has no effect.",
		"In `hears`, call `r.Pair()` each time, because the servers change roles between rounds.\n" +
			"In `Next`, use a single loop over `v.Messages` from index 0. Return the first index whose message is `Late`, or whose round has `Reports` and whose `From` is the result of `hears`. Do not leave the late messages to a second loop.",
	},
	"any-coins": {
		"A server that counts the proposal with a value takes that value, and the others take the coin. So far, two servers take this round's coin, which loses if the next coin is the same. In that case, two must keep the proposed value instead.",
		"In `hears`, get `a, b, third := r.Pair()`. Add one case before the others: if `to == b && proposal && next.Coin == r.Coin`, return `a`.\n" +
			"In `Next`, make sure that you pass `v.Round(m.Round+1)` as `next`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Crashes: at first, only one server knows the smallest input. If it tells all the others, or none of them, the others agree. After each round, ask again which server knows it.",
	"Next: for one round, write down which server each one should hear first. A server counts its own message and the first one from another server. Let exactly one server hear its own value from another, so that there is one proposal.",
	"A message is harmless if it is late, or if it comes from the server that its receiver should hear first. Deliver the oldest harmless message. As long as a round's Reports are nil, you cannot tell: leave its messages for later.",
	"A server that hears of the proposal takes its value, and one that does not takes the coin. So you choose whether one or two of the three keep the value. The coin of the next round must not be the value that two of them report.",
	"In Crashes, start with slices.Index(f.Inputs, slices.Min(f.Inputs)). In each round, crash that server, let it tell only the next one, and continue with that one.",
	"In hears, call a, b, third := r.Pair(). Let a and third hear b, and let b hear third. If next.Coin equals r.Coin, let b hear the proposal of a instead. In Next, return the first index whose message is Late, or whose round has Reports and whose From is the result of hears.",
}
