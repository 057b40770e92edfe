package fullnode

var hints = []string{
	"A mistake in your ledger also makes checks fail here. Unless 20a earns all its points, give the field ledger of Node the type coin.StandIn.",
	"Keep n.pending equal to the tip's state after all payments in the pool. A new payment is tested against n.pending, and refill computes both again from the tip's state.",
	"Every entry in n.blocks has its own State, so a reorganisation undoes nothing: it only changes n.tip. Always apply a block to the state of its parent.",
	"To find the abandoned blocks, compare n.chain(old) with n.chain(n.tip) from the start. Everything in the old chain after the first difference is abandoned.",
	"After you have connected a block, take all its children out of n.held and connect each of them in the same way. A queue or a recursive call does that.",
	"Append each block to a log on the disk when you connect it, and sync before the event ends. To restart, connect the logged blocks again in the same order, without logging them again.",
}

var checkHints = map[string]string{
	"pool":       "Ann's second payment is valid only after her first, which may still be waiting. Against which state must the ledger test it?",
	"blocks":     "A block on a side branch has a parent other than the tip. Which state and which amount of work does it build on, and when does it replace the tip?",
	"mine":       "A block that the node has found needs the same treatment as one from a peer. What may go into it, and what should happen if no nonce is found?",
	"reorganise": "Payments depend on earlier ones. In which order must the abandoned payments and the old pool be tried, and how far back can the fork be?",
	"parents":    "One missing block can hold up many others, on several branches. Which block would let the node make progress, and what must happen when that arrives?",
	"restart":    "The tip depends on the order in which blocks were connected. Which blocks does your node write to disk, and when does it sync?",
	"dishonest":  "A block's hash covers only its header. What happens to a valid block if an altered copy with the same hash has arrived before it, or arrives after it?",
	"serve":      "A peer that has missed everything must catch up from the announcements alone. In a Watch's proof, which leaf belongs to the payment with index i?",
	"network":    "This check combines all the others. Pass those first, and then use the debugger to find the first moment at which a node has the wrong tip or pool.",
}
