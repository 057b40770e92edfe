package longestchain

var hints = []string{
	"Keep every block that you know, by its ID, even if it is not in your chain: a branch that is shorter today may be the longest tomorrow. To find the height of a block, follow its parents back to block 0.",
	"If a block is new to you, store it in m.blocks and pass it on with sim.Broadcast. If its height is greater than that of m.end, set m.end and output the block. For a Found, give take a new Block whose Parent is m.end.",
	"A block whose parent you do not know goes into m.waiting, unless that parent is block 0. Send its sender a Want for the parent, even if the block was already waiting. Whenever you have stored a block, call take for each waiting child of it.",
	"Call learn for each Pay, and for each payment in a block that you store. In fresh, copy m.payments, walk from m.end back to block 0, and remove the payments that you meet.",
}

var checkHints = map[string]string{
	"grow":      "A block has to cross several links to reach every miner. What do you do with a block that is new to you, and what keeps it from circulating forever?",
	"forks":     "A block on a shorter branch may become important later. Do you store and forward it, and do you change your tip only for a strictly longer chain?",
	"loss":      "Who is likely to have the missing parent of a block? When that parent arrives, remember that a whole series of blocks may be waiting for it.",
	"partition": "The parent that you asked for may itself have an unknown parent. Do you keep asking, and do you keep every block that is waiting?",
	"payments":  "A payment counts only while it is in the current chain. Do you learn payments from other miners' blocks, and do you work out afresh for each new block which ones are missing?",
}
