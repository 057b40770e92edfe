package doublespend

var hints = []string{
	"An attacker that is one block behind either finds the next block, and has caught up, or is two behind. Let c be the probability that it catches up from one behind. From two behind it is c·c, since the attacker must make up one block twice. So c = q + p·c², with p = 1 − q. Its smaller solution is q/p, which you raise to the power of Behind with math.Pow.",
	"While the honest miners find z blocks, the attacker finds m with probability C(z+m−1, m)·pᶻ·qᵐ, since the last of all these blocks is an honest one. To get the probability for m+1 from the one for m, multiply by q·(z+m)/(m+1).",
	"If m is z or more, the attacker has already caught up when the goods are handed over. Otherwise it is z−m blocks behind, and CatchUp gives the rest. You need not add up infinitely many m ≥ z: all probabilities together are 1.",
	"Depth tries 0, 1, 2 … until Chance is small enough. Against half of the hash rate that never happens, so return Never immediately.",
}

var checkHints = map[string]string{
	"chase":  "Catching up from two blocks behind means catching up from one behind twice. Can you turn that into an equation for the probability from one behind?",
	"attack": "Split the attack into cases by the number of blocks that the attacker has found when the shop stops waiting. How likely is each case, and in which cases has the attacker already caught up?",
	"depth":  "The probability falls with every confirmation, so where does it first reach the accepted risk? Remember that 0 can be the answer, and that large factorials overflow.",
	"half":   "What does your formula for CatchUp give when q is at least p, and can that be a probability? Then ask whether the loop in Depth would ever end.",
}
