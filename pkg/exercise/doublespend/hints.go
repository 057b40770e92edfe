package doublespend

var checkHints = map[string]string{
	"chase":  "Catching up from two blocks behind means catching up from one behind twice. Can you turn that into an equation for the probability from one behind?",
	"attack": "Split the attack into cases by the number of blocks that the attacker has found when the shop stops waiting. How likely is each case, and in which cases has the attacker already caught up?",
	"depth":  "The probability falls with every confirmation, so where does it first reach the accepted risk? Remember that 0 can be the answer, and that large factorials overflow.",
	"half":   "What does your formula for CatchUp give when q is at least p, and can that be a probability? Then ask whether the loop in Depth would ever end.",
}

var laterHints = map[string][]string{
	"chase": {
		"Let x be the probability that Ann catches up from one block behind. She either finds the next block, or falls two behind and must make up one block twice. So x = q + p·x², and you need the smaller solution.",
		"The smaller solution is q/p, and Ann must make up one block `Behind` times.\n" +
			"In `CatchUp`, return 1 if `c.Behind` is 0 or less. Otherwise, return `math.Pow(c.Share/(1-c.Share), float64(c.Behind))`.",
	},
	"attack": {
		"While the honest miners find z blocks, Ann finds m with probability C(z+m−1, m)·pᶻ·qᵐ, since the last block is an honest one. If m is below z, she is z−m behind, and `CatchUp` gives the rest. In all other cases she has won. You need not add those up, because all probabilities together are 1.",
		"In `Chance`, let `q` be `a.Share` and `z` be `a.Depth`. Start with `sum := 0.0`, `rest := 1.0` and `weight := math.Pow(1-q, float64(z))`. For each `m` from 0 to `z-1`, do all three: add `weight * CatchUp(doublespend.Chase{Share: q, Behind: z - m})` to `sum`, subtract `weight` from `rest`, and multiply `weight` by `q * float64(z+m) / float64(m+1)`. After the loop, return `sum + rest`.",
	},
	"depth": {
		"You need no new formula. Try 0, 1, 2 and so on confirmations, until `Chance` is small enough.",
		"In `Depth`, start with `z := 0`. While `Chance(doublespend.Attack{Share: s.Share, Depth: z})` is greater than `s.Risk`, add 1 to `z`. Then return `z`. If only large answers are wrong, remove the factorials from `Chance`: get the probability for m+1 blocks by multiplying the one for m by q·(z+m)/(m+1).",
	},
	"half": {
		"The formulas hold only while q is below p. From one half on, Ann always catches up, so the loop in `Depth` would never end. Handle this case before you calculate anything.",
		"In `CatchUp`, first return 1 if `c.Share >= 0.5`.\n" +
			"In `Chance`, first return 1 if `a.Share >= 0.5`.\n" +
			"In `Depth`, first return `doublespend.Never` if `s.Share >= 0.5`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"An attacker that is one block behind either finds the next block, and has caught up, or is two behind. Let c be the probability that it catches up from one behind. From two behind it is c·c, since the attacker must make up one block twice. So c = q + p·c², with p = 1 − q. Its smaller solution is q/p, which you raise to the power of Behind with math.Pow.",
	"While the honest miners find z blocks, the attacker finds m with probability C(z+m−1, m)·pᶻ·qᵐ, since the last of all these blocks is an honest one. To get the probability for m+1 from the one for m, multiply by q·(z+m)/(m+1).",
	"If m is z or more, the attacker has already caught up when the goods are handed over. Otherwise it is z−m blocks behind, and CatchUp gives the rest. You need not add up infinitely many m ≥ z: all probabilities together are 1.",
	"Depth tries 0, 1, 2 … until Chance is small enough. Against half of the hash rate that never happens, so return Never immediately.",
}
