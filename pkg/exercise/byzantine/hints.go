package byzantine

var hints = []string{
	"Betray: a lieutenant hears two things. If what the other lieutenant says can make him disobey a loyal commander, make that other lieutenant the traitor. If not, he always does what the commander tells him, so make the commander the traitor.",
	"A Lieutenant needs a vote for each lieutenant: his own is the commander's order. He attacks if more than half of them say so; silence counts as a vote for retreat.",
	"Which messages count? Only the first Order from the commander, and one Claim from each lieutenant. A traitor may also send the wrong kind of message, or three instead of one.",
	"A Scribe checks four things in a letter: the commander signed first, all signers are different, he has not signed it himself, and in round r there are at least r signers. He signs each new order and sends it to all the others.",
	"A Scribe's Receive ignores a letter unless accepts is true and s.orders lacks its order. Then it records the order, sets Signers to append(slices.Clone(letter.Signers), env.ID()), and calls sim.Broadcast. Timer attacks only if attack is the only order in s.orders.",
}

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
