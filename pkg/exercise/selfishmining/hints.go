package selfishmining

var checkHints = map[string]string{
	"keep":      "After.Pool and After.Others count only blocks that have just become permanent. Is a withheld block permanent, and what does it change in the Race?",
	"answer":    "After the honest block, is the pool level with the others, one block ahead, or further ahead? For each case, work out what becomes permanent and how many blocks stay withheld.",
	"tie":       "The new block settles the tie, so it becomes permanent along with the block that it builds on. Who owns each of the two, and what is the Race afterwards?",
	"share":     "Only blocks in the final chain earn a reward. What belongs in the denominator, and what happens to blocks that are still withheld at the end?",
	"threshold": "For a given alpha, one long random game tells you whether selfish mining pays. If it does, is the threshold above or below that alpha?",
}

var laterHints = map[string][]string{
	"keep": {
		"The result `after` starts with all fields at zero, so set only those that differ. A secret block changes the race, but is not permanent. An honest block is permanent if the pool has no secret block.",
		"In `Next`, write a switch with two cases. If `m.Find.Pool` is true, set `after.Race.Kept` to one more than `m.Race.Kept`. Otherwise, if `m.Race.Kept` is 0, set `after.Others` to 1. Below the switch, return `after`.",
	},
	"answer": {
		"With one secret block, the pool can only draw level, so nothing is permanent yet. With two, it publishes both and wins. With more, it publishes one and keeps the rest. The honest block becomes permanent in none of these cases.",
		"In `Next`, add three cases at the end of the switch. If `m.Race.Kept` is 1, set only `after.Race.Tie`. If it is 2, set only `after.Pool`, to 2. If it is larger, do both: set `after.Pool` to 1, and `after.Race.Kept` to one less than `m.Race.Kept`.",
	},
	"tie": {
		"The block that ends a tie makes two blocks permanent: itself and its parent. Afterwards, there is no tie and no secret block.",
		"In `Next`, begin with a block `if m.Race.Tie`, and put all of the following inside it. If `m.Find.Pool` is true, set `after.Pool` to 2. Otherwise, if `m.Find.Follows` is true, set both `after.Pool` and `after.Others` to 1. If neither is, set `after.Others` to 2. End the block with `return after`.",
	},
	"share": {
		"Play the finds through `Next`, and add up the permanent blocks of each side. When the game is over, the pool publishes the blocks that it is still withholding, and these also count.",
		"In `Share`, start with `race := selfishmining.Race{}` and two totals, `pool` and `others`. For each `find` in `g.Finds`, get `after := Next(selfishmining.Moment{Race: race, Find: find})`, set `race = after.Race`, and add `after.Pool` and `after.Others` to the totals. After the loop, add `race.Kept` to `pool`. Return `float64(pool) / float64(pool+others)`.",
	},
	"threshold": {
		"Use a binary search between 0 and 0.5. Play a random game with `alpha` in the middle of the interval. If `Share` gives more than `alpha`, the threshold is in the lower half. Otherwise, it is in the upper half.",
		"In `Threshold`, start with `dice := sim.NewRand(1)` and `low, high := 0.0, 0.5`.\n" +
			"Repeat this eight times: let `alpha` be the mean of `low` and `high`. Build a new `selfishmining.Game` called `game` with 200,000 `Finds`, each with `dice.Bool(alpha)` as `Pool` and `dice.Bool(c.Gamma)` as `Follows`. If `Share(game) > alpha`, set `high = alpha`. Otherwise, set `low = alpha`.\n" +
			"After the loop, return their mean.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Go through the cases one by one. Is there a tie? If not, who has found the block? If it was another miner, how many blocks is the pool withholding: none, one, two, or more?",
	"If the pool is withholding one block, another miner's block makes a tie. If it is withholding two, it publishes both, and both become permanent. If it is withholding more, it publishes one: that block becomes permanent, and the pool is still ahead. The block that ends a tie makes two blocks permanent: itself and its parent.",
	"Share adds up Pool and Others over all finds. When the game is over, the pool publishes the blocks that it is still withholding, and these also count.",
	"For a share alpha of the hash rate, simulate a game: the pool finds each block with probability alpha, and Follows is true with probability Gamma. If Share gives more than alpha, the threshold is lower. Halve the interval from 0 to 0.5 again and again. 200 000 finds per game are enough.",
}
