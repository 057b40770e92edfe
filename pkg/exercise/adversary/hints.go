package adversary

var hints = []string{
	"Crashes: at first, only one server knows the smallest input. If it tells all the others, or none of them, the others agree. After each round, ask again which server knows it.",
	"Next: for one round, write down which server each one should hear first. A server counts its own message and the first one from another server. Let exactly one server hear its own value from another, so that there is one proposal.",
	"A message is harmless if it is late, or if it comes from the server that its receiver should hear first. Deliver the oldest harmless message. As long as a round's Reports are nil, you cannot tell: leave its messages for later.",
	"A server that hears of the proposal takes its value, and one that does not takes the coin. So you choose whether one or two of the three keep the value. The coin of the next round must not be the value that two of them report.",
	"In Crashes, start with slices.Index(f.Inputs, slices.Min(f.Inputs)). In each round, crash that server, let it tell only the next one, and continue with that one.",
	"In hears, call a, b, third := r.Pair(). Let a and third hear b, and let b hear third. If next.Coin equals r.Coin, let b hear the proposal of a instead. In Next, return the first index whose message is Late, or whose round has Reports and whose From is the result of hears.",
}

var checkHints = map[string]string{
	"one-crash":    "At first, only one server knows the smallest input. Whom should it reach before it crashes, so that the survivors know different things?",
	"chain":        "A server that knows the smallest input and survives a whole round tells everyone. Who must therefore crash in each round, and whom should it tell?",
	"three-rounds": "Work through one round on paper. How many servers should make a proposal, and who should hear it, so that the values are again split two to one?",
	"thousand":     "Messages that no longer matter must still be delivered in time. Of the messages that are harmless to deliver now, which has waited longest?",
	"any-coins":    "You can choose whether one or two servers keep the pair's value. Which choice makes the next round's majority differ from the next coin?",
}
