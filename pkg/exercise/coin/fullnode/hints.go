package fullnode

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

var laterHints = map[string][]string{
	"pool": {
		"Keep `n.pending` equal to the tip's state after all payments in the pool. `Pay` then also refuses a duplicate, because its sequence number is used up. A mistake in your ledger can make checks fail here: unless 20a earns all its points, give the field `ledger` of `Node` the type `coin.StandIn`.",
		"In `admit`, count the payments in `n.pool` whose `From` equals `p.From`, and return if there are `coin.MaxPending` or more. Get `state, ok := n.ledger.Pay(n.pending, p)`, and return unless `ok`. Then store `state` in `n.pending`, set `n.pool = append(n.pool, p)`, and call `sim.Broadcast(env, p)`.",
	},
	"blocks": {
		"Every entry in `n.blocks` has its own `State`, so a change of branch undoes nothing. Always apply a block to the state of its parent. When `n.tip` changes, compute the pool and `n.pending` again from the new tip's state.",
		"In `connect`, let `parent` be `n.blocks[b.Previous]`. Get `state, ok := n.ledger.Apply(parent.State, b)`, and return `false` unless `ok`. Store an `Entry` in `n.blocks[b.Hash()]` with `b`, `state` and `parent.Work + 1<<b.Difficulty`. If this `Work` exceeds that of `n.blocks[n.tip]`, do all three: remember `old := n.tip`, set `n.tip = b.Hash()`, and call `n.refill(old)`. Return `true` in either case.",
		"In `take`, return if `n.blocks` has `b.Hash()`. Call `n.connect(b)`, and return if it fails. If `n.tip` is now `b.Hash()`, call `sim.Broadcast(env, b)`.\n" +
			"In `refill`, keep `candidates := n.pool`. Set `n.pool` to `nil`, and `n.pending` to `n.blocks[n.tip].State`. For each candidate `p`, get `state, ok := n.ledger.Pay(n.pending, p)`. If `ok`, do both: set `n.pool = append(n.pool, p)`, and store `state` in `n.pending`.",
	},
	"mine": {
		"The pool is already in a valid order, so its first payments make a valid block. Do not change the pool or the tip in `mine`, because `take` does that if a block is found.",
		"In `mine`, get `k := min(len(n.pool), coin.MaxPayments)`. Build a `coin.Job` called `job` with `n.tip` as `Previous` and `n.pool[:k]` as `Payments`, and copy `Miner`, `Difficulty`, `First` and `Attempts` from `m`. Get `b, found := n.ledger.Mine(job)`. If `found`, call `n.take(env, sim.Outside, b)`.",
	},
	"reorganise": {
		"Compare the old chain with the new one from the start. Everything in the old chain from the first difference on is abandoned. `Pay` refuses those of its payments that the new chain already holds.",
		"In `refill`, first store `n.chain(old)` and `n.chain(n.tip)` in variables. Advance an index from 0 while both chains have a block there, and the two `Header` fields are equal. Collect the `Payments` of the old chain's blocks from that index on in a new list, and append those of `n.pool`. Use this list as the candidates, and keep the rest of `refill`.",
	},
	"parents": {
		"Held blocks form pieces of chains, and only the block before the start of a piece lets you make progress. After you have connected a block, take all its children out of `n.held`, and connect each in the same way. A recursive call does that.",
		"In `take`, before `n.connect(b)`, test whether `n.blocks` has `b.Previous`. If not, do both: call `n.hold(env, from, b)`, and return. At the end, whenever `b` has been connected, split `n.held` into two new lists: the children, whose `Previous` is `b.Hash()`, and the rest. Store the rest in `n.held` first, and then call `n.take(env, from, child)` for each child. Do this even if `b` did not become the tip.",
		"In `hold`, set `n.held = append(n.held, b)` unless `slices.ContainsFunc(n.held, b.Equal)`. In either case, build a map from each held block's `Hash()` to its `Previous`. Start with `missing := b.Previous`, and replace it with its entry in the map for as long as it has one. Then call `env.Send(from, coin.Want{Block: missing})`.",
	},
	"restart": {
		"Append each block to a log on the disk when you connect it. Connecting the logged blocks again in the same order restores every branch, and the same tip. Save nothing else, because a crash can keep one write and lose the next.",
		"In `take`, right after `n.connect` has succeeded, call `env.Disk().Append(\"blocks\", b)` and `env.Disk().Sync()`. Do this before you relay `b` or handle its children.\n" +
			"In `load`, loop with `i` from 0. Declare `var b coin.Block` in each pass, and return if `env.Disk().At(\"blocks\", i, &b)` is false. Otherwise, call `n.connect(b)`. Do not call `take`, which would save and send.",
	},
	"dishonest": {
		"This check needs no new code. An altered copy has the same hash as the honest block. So a hash may count as known only once its block is connected, and an invalid block must leave no record.",
		"In `connect`, store an entry only after `Apply` has accepted the block.\n" +
			"In `take`, relay only connected blocks, and try every child, even after an invalid one. Keep no list of seen or invalid hashes.\n" +
			"In `hold`, compare with `b.Equal(other)`, and never replace a held block.\n" +
			"In the debugger, look for an honest block that has arrived, but is in neither `held` nor `blocks`.",
	},
	"serve": {
		"Announcing the tip is enough, because a peer asks for the ancestors that it lacks. A report needs one pass over your chain. Leaf 0 of a block is for the miner, so payment `i` has leaf `i+1`.",
		"In `announce`, call `sim.Broadcast(env, n.blocks[n.tip].Block)`, unless `n.tip` is `coin.Genesis`. In either case, then call `sim.Broadcast(env, p)` for each `p` of `n.pool`.\n" +
			"In `report`, declare a `coin.Report`. For each block `b` of `n.chain(n.tip)`, append `b.Header` to its `Headers`, and loop over `b.Payments` with the index `i`. If a payment's `From` or `To` is `a`, append to `Proofs` a `coin.Proof` of the payment, `b.Hash()` and `n.ledger.Prove(b.Leaves(), i+1)`. Return the report.",
	},
	"network": {
		"This check needs no new code. It usually fails where two steps meet: a held child is connected but not saved, a lost `Want` is never repeated, or `n.pending` does not follow a new tip.",
		"In the debugger, compare the nodes' tips after the partition. If one stays behind, each announced tip must make `hold` send another `Want`. If blocks are missing after a restart, make `take` save the held children and the mined blocks as well. If a payment vanishes, find the change of tip that abandoned its block: `refill` must try it before the old pool, starting from the new tip's `State`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"A mistake in your ledger also makes checks fail here. Unless 20a earns all its points, give the field ledger of Node the type coin.StandIn.",
	"Keep n.pending equal to the tip's state after all payments in the pool. A new payment is tested against n.pending, and refill computes both again from the tip's state.",
	"Every entry in n.blocks has its own State, so a reorganisation undoes nothing: it only changes n.tip. Always apply a block to the state of its parent.",
	"To find the abandoned blocks, compare n.chain(old) with n.chain(n.tip) from the start. Everything in the old chain after the first difference is abandoned.",
	"After you have connected a block, take all its children out of n.held and connect each of them in the same way. A queue or a recursive call does that.",
	"Append each block to a log on the disk when you connect it, and sync before the event ends. To restart, connect the logged blocks again in the same order, without logging them again.",
}
