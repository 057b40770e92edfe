package selfishmining

var hints = []string{
	"Go through the cases one by one. Is there a tie? If not, who has found the block? If it was another miner, how many blocks is the pool withholding: none, one, two, or more?",
	"If the pool is withholding one block, another miner's block makes a tie. If it is withholding two, it publishes both, and both become permanent. If it is withholding more, it publishes one: that block becomes permanent, and the pool is still ahead. The block that ends a tie makes two blocks permanent: itself and its parent.",
	"Share adds up Pool and Others over all finds. When the game is over, the pool publishes the blocks that it is still withholding, and these also count.",
	"For a share alpha of the hash rate, simulate a game: the pool finds each block with probability alpha, and Follows is true with probability Gamma. If Share gives more than alpha, the threshold is lower. Halve the interval from 0 to 0.5 again and again. 200 000 finds per game are enough.",
}

var checkHints = map[string]string{
	"keep":      "After.Pool and After.Others count only blocks that have just become permanent. Is a withheld block permanent, and what does it change in the Race?",
	"answer":    "After the honest block, is the pool level with the others, one block ahead, or further ahead? For each case, work out what becomes permanent and how many blocks stay withheld.",
	"tie":       "The new block settles the tie, so it becomes permanent along with the block that it builds on. Who owns each of the two, and what is the Race afterwards?",
	"share":     "Only blocks in the final chain earn a reward. What belongs in the denominator, and what happens to blocks that are still withheld at the end?",
	"threshold": "For a given alpha, one long random game tells you whether selfish mining pays. If it does, is the threshold above or below that alpha?",
}
