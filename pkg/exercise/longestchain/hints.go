package longestchain

var checkHints = map[string]string{
	"grow":      "A block has to cross several links to reach every miner. What do you do with a block that is new to you, and what keeps it from circulating forever?",
	"forks":     "A block on a shorter branch may become important later. Do you store and forward it, and do you change your tip only for a strictly longer chain?",
	"loss":      "Who is likely to have the missing parent of a block? When that parent arrives, remember that a whole series of blocks may be waiting for it.",
	"partition": "The parent that you asked for may itself have an unknown parent. Do you keep asking, and do you keep every block that is waiting?",
	"payments":  "A payment counts only while it is in the current chain. Do you learn payments from other miners' blocks, and do you work out afresh for each new block which ones are missing?",
}

var laterHints = map[string][]string{
	"grow": {
		"Treat a block that you find like one that you receive. If it is new, store it, pass it on, and see whether its chain is longer than yours. To find a block's height, follow its parents back to block 0.",
		"In `height`, loop while `id` is not 0: count one, and replace `id` with the miner's `blocks[id].Parent`. Return the count after the loop.\n" +
			"In `take`, return if the miner's `blocks` already has `b.ID`. Then store `b` there, and call `sim.Broadcast(env, b)`. If the `height` of `b.ID` is greater than that of the miner's `end`, do both: set `end` to `b.ID`, and call `env.Output(b)`.",
		"In `Receive`, write `switch v := message.(type)`. For a `longestchain.Block`, call the miner's `take(env, v, from)`. For a `longestchain.Found`, build a `longestchain.Block` called `b`, whose `ID` is `v.ID` and whose `Parent` is the miner's `end`, and call the miner's `take(env, b, from)`.",
	},
	"forks": {
		"This check needs no new code. Keep every block that you know, even if it is not in your chain, because a branch that is shorter now may become the longest. IDs say nothing about height.",
		"In `take`, store and broadcast every new block before you compare heights. Compare them with `>`, and change `end` and output the block only inside that `if`.\n" +
			"In the debugger, look for a block that arrives but does not appear in `blocks`, or one that changes `end` although its chain is no longer.",
	},
	"loss": {
		"A block whose parent is missing has no height yet, so it must wait outside the map `blocks`. Its sender has all its ancestors, and can send you the parent. Every block that you store may release waiting children. Your neighbours need those too, so pass each one on, either when it arrives or when you store it.",
		"In `take`, before you store `b`, test whether `b.Parent` is neither 0 nor in the miner's `blocks`. If so, do all three: append `b` to the miner's `waiting`, call `env.Send(from, longestchain.Want{ID: b.Parent})`, and return. Ask even if `b` was already waiting. At the very end, outside every `if`, call the miner's `take(env, w, from)` for each `w` in `waiting` whose `Parent` is `b.ID`.\n" +
			"In `Receive`, add a case for `longestchain.Want`: if `blocks` has a block `b` with that `ID`, call `env.Send(from, b)`.",
	},
	"partition": {
		"This check needs no new code. A miner fetches a branch backwards, with one `Want` per block, until it reaches a block that it has. It then stores the whole branch forwards, and passes on at least its new tip.",
		"In the debugger, follow the `Want` messages after the partition heals. Each block without a stored parent must go into `waiting` and cause another `Want`. When the gap closes, all those blocks must appear in `blocks` in one event. For that, `take` must call itself for every waiting child, even if the tip has not changed. Do not delete from `waiting` while you loop over it.",
	},
	"payments": {
		"Never forget a payment, because the block that holds it may be abandoned. For each new block, start from all payments that you have seen, and leave out those in your current chain.",
		"In `learn`, let `seen` be the miner's `payments`. Unless `slices.Contains(seen, payment)`, set that field to `append(seen, payment)`.\n" +
			"In `fresh`, walk from the miner's `end` back to block 0, as in `height`, and put the `Payments` of each block into a `map[int]bool`. Then return a new list of those of the miner's `payments` that are not in this map.",
		"In `take`, before you test whether the parent is missing, call the miner's `learn(payment)` for each `payment` in `b.Payments`.\n" +
			"In `Receive`, add a case for `longestchain.Pay` that calls the miner's `learn(v.Payment)`. In the case for `longestchain.Found`, set the new block's `Payments` to the result of the miner's `fresh()`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Keep every block that you know, by its ID, even if it is not in your chain: a branch that is shorter today may be the longest tomorrow. To find the height of a block, follow its parents back to block 0.",
	"If a block is new to you, store it in m.blocks and pass it on with sim.Broadcast. If its height is greater than that of m.end, set m.end and output the block. For a Found, give take a new Block whose Parent is m.end.",
	"A block whose parent you do not know goes into m.waiting, unless that parent is block 0. Send its sender a Want for the parent, even if the block was already waiting. Whenever you have stored a block, call take for each waiting child of it.",
	"Call learn for each Pay, and for each payment in a block that you store. In fresh, copy m.payments, walk from m.end back to block 0, and remove the payments that you meet.",
}
