package byzantine

var checkHints = map[string]string{
	"soldiers": "These lieutenants ignore each other, so a lying lieutenant achieves nothing. Who else could make them act differently?",
	"plans":    "Can some lie from one lieutenant make the other disobey a loyal commander? If no lie can, what does that tell you about how both lieutenants behave?",
	"orders":   "Each lieutenant should end up with one vote per lieutenant. Where does his own vote come from, and whom must he tell about it?",
	"liar":     "A traitor may send a Claim three times, or send an Order as if he were the commander. Do you check the sender, and how many votes can one general get?",
	"split":    "The lieutenants agree only if they all count the same votes in the same way. Does your own order get extra weight, or can the commander cast a vote or give a second order?",
	"letters":  "A scribe may be the only one to receive an order. What must he do with a new order so that the others see it, and who should be among its signers then?",
	"evidence": "A traitorous commander can sign both orders. Do you record and forward the second one, and is your decision the same whichever came first?",
	"late":     "Could you still forward this letter in time, or has a loyal general already done so? Compare the number of distinct signers with the current round, and look at who signed first.",
}

var laterHints = map[string][]string{
	"soldiers": {
		"Each of these lieutenants does whatever the commander tells him. Make the commander the traitor, since he can tell them different things.",
		"In `Betray`, return `byzantine.Treason{Traitor: 0, Says: [3]bool{1: true, 2: false}}`. The commander then tells L1 to attack and L2 to retreat.",
	},
	"plans": {
		"A lieutenant hears two things. If what the other lieutenant says can make him disobey a loyal commander, make that other lieutenant the traitor. If not, he always does what the commander tells him, so make the commander the traitor.",
		"In `Betray`, use two nested loops over `[]bool{true, false}`, for `order` and `lie`. If `p.Obeys(1, order, lie)` differs from `order`, return `byzantine.Treason{Traitor: 2, Order: order, Says: [3]bool{1: lie}}`. Test lieutenant 2 likewise, with `Traitor: 1` and `Says: [3]bool{2: lie}`. After the loops, return the treason in which the commander gives two different orders.",
	},
	"orders": {
		"A Lieutenant needs a vote for each lieutenant: his own is the commander's order, and the others are their claims. He attacks if more than half of all lieutenants say so. Silence counts as a vote for retreat.",
		"In the Lieutenant's `Receive`, use `switch m := message.(type)`. For an `Order`, store `m.Attack` in `l.votes[env.ID()]`, and call `env.Send(peer, Claim{Attack: m.Attack})` for each `peer` in `env.Peers()` except `byzantine.Commander`. For a `Claim`, store `m.Attack` in `l.votes[from]`.\n" +
			"In `Timer`, let `n` be the number of votes that are true. There are `len(env.Peers())` lieutenants, so call `env.Output(byzantine.Obey{Attack: 2*n > len(env.Peers())})`.",
	},
	"liar": {
		"The loyal lieutenants outvote the traitor as long as he gets only one vote. So count one `Claim` from each lieutenant, and take an `Order` only from the commander.",
		"In the Lieutenant's `Receive`, ignore an `Order` unless `from` is `byzantine.Commander`. For a `Claim`, look up the sender with `_, known := l.votes[from]`, and store his vote only if `known` is false.\n" +
			"In `Timer`, count the votes in `l.votes`. Count them nowhere else.",
	},
	"split": {
		"If the commander is the traitor, all lieutenants are loyal. They hold the same votes if each counts exactly the order that he has told the others, and the commander has no vote of his own.",
		"In the Lieutenant's `Receive`, for an `Order`, look up your own vote with `_, known := l.votes[env.ID()]`. If `known` is true, return before you store or send anything. Ignore a `Claim` if `from` is `byzantine.Commander`.\n" +
			"In `Timer`, attack only if twice the number of true votes exceeds `len(env.Peers())`, so that a tie means retreat for everybody.",
	},
	"letters": {
		"Traitors cannot forge a loyal commander's signature, so a letter counts only if he signed it first. A Scribe records each new order, signs it, and sends it to the others. He decides from the orders that he has recorded.",
		"In `accepts`, return whether `letter.Signers[0]` is `byzantine.Commander`. That is enough for this check.\n" +
			"In the Scribe's `Timer`, let `attack` be `s.orders[true] && !s.orders[false]`, and call `env.Output(byzantine.Obey{Attack: attack})`.",
		"In the Scribe's `Receive`, begin with `letter := message.(Letter)`. Return if `s.accepts(env, letter)` is false, or if `s.orders[letter.Attack]` is already true. Otherwise, do all three: set that entry to true, sign with `letter.Signers = append(slices.Clone(letter.Signers), env.ID())`, and call `sim.Broadcast(env, letter)`.",
	},
	"evidence": {
		"If every scribe passes on each order that is new to him, they all end with the same set of orders. They then agree if the decision depends only on that set, with a fixed choice for both orders and for none.",
		"In the Scribe's `Receive`, skip a valid letter only if `s.orders[letter.Attack]` is already true. Record, sign and forward every other one, even if it comes from a lieutenant or you already have the opposite order.\n" +
			"In `Timer`, attack only if `s.orders[true]` is true and `s.orders[false]` is not.\n" +
			"In the debugger, compare the scribes' `orders` when they decide.",
	},
	"late": {
		"A letter that you accept in round r reaches the others by round r + 1, and your signature keeps it valid. In round 3, there is no time to forward it, but one of three different signers is loyal and has already done so. A traitor who signs twice must not count twice.",
		"In `accepts`, return false if the first signer is not `byzantine.Commander`, or if `len(letter.Signers)` is below `byzantine.RoundOf(env)`. Then create `seen := map[sim.ID]bool{}`, and go through each `signer` in `letter.Signers`. Return false if `seen[signer]` is true, or if `signer` is `env.ID()`. Otherwise, set `seen[signer]` to true. After the loop, return true.\n" +
			"In `Receive`, call `s.accepts(env, letter)` before you add your signature.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Betray: a lieutenant hears two things. If what the other lieutenant says can make him disobey a loyal commander, make that other lieutenant the traitor. If not, he always does what the commander tells him, so make the commander the traitor.",
	"A Lieutenant needs a vote for each lieutenant: his own is the commander's order. He attacks if more than half of them say so; silence counts as a vote for retreat.",
	"Which messages count? Only the first Order from the commander, and one Claim from each lieutenant. A traitor may also send the wrong kind of message, or three instead of one.",
	"A Scribe checks four things in a letter: the commander signed first, all signers are different, he has not signed it himself, and in round r there are at least r signers. He signs each new order and sends it to all the others.",
	"A Scribe's Receive ignores a letter unless accepts is true and s.orders lacks its order. Then it records the order, sets Signers to append(slices.Clone(letter.Signers), env.ID()), and calls sim.Broadcast. Timer attacks only if attack is the only order in s.orders.",
}
