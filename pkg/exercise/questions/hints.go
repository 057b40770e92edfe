package questions

var checkHints = map[string]string{
	"database":  "All the liars may give the same wrong answer. How many equal answers must include one from an honest server?",
	"third":     "For a fork, count the votes available to two decisions when every liar votes for both. For a halt, count the votes that remain when they all stay silent.",
	"partition": "The branch with the most work wins, and it need not be the one with the most blocks. If yours loses, which of your payments are missing from the winner?",
	"money":     "Write down the expected cost of waiting for z blocks, which has two parts. Since the risk falls unevenly, can you stop at the first z for which the cost rises?",
}

var laterHints = map[string][]string{
	"database": {
		"In any group of equal answers, at most `h.Liars` come from liars. A larger group must include an honest server, even if it is not a majority.",
		"In `Believe`, count the answers in a `map[int]int` while you loop over `h.Answers`. As soon as an answer's count exceeds the number of liars, return `questions.Belief{Sure: true, Value: answer}`. After the loop, return an empty `questions.Belief`.",
	},
	"third": {
		"Let each liar vote twice, once for each decision, and let the honest servers split in the way that suits the attacker. A fork needs enough votes for two quorums. If the liars stay silent, the honest servers must fill one quorum alone.",
		"In `Dangers`, subtract `c.Liars` from `c.Servers` to get the number of honest servers. Count one vote for each of them, and two for each liar. Set `d.Fork` if these votes reach twice `c.Quorum`. Separately, set `d.Halt` if there are fewer honest servers than `c.Quorum`. Return `d`.",
	},
	"partition": {
		"First decide which branch wins, by total work. A payment is undone only if your branch loses, and no block of the other branch contains it.",
		"In `Undone`, add up the `Work` of `b.Mine` and of `b.Theirs`. Return `nil` if yours is at least as large. Otherwise, collect the `Payments` of all blocks of `b.Theirs` in one list, `held`. Go through the blocks of `b.Mine` and their `Payments` in order, and set `lost = append(lost, payment)` unless `slices.Contains(held, payment)`. Return `lost` after the loops.",
	},
	"money": {
		"The total cost is the price of waiting for z blocks, plus the value of the goods times the risk that remains. It can rise and then fall again, so try every z, including 0.",
		"In `Wait`, loop over the indices `z` of `s.Risk`. For the cost, multiply `float64(z)` by `s.PerBlock`, and add `s.Risk[z]` times `s.Value`. If `z` is 0, or the cost is below the lowest so far, do both: remember the cost, and set `depth = z`. Return `depth` after the loop.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Believe: in any group of equal answers, at most Liars come from liars. How many equal answers are enough?",
	"Dangers: let each liar vote twice, once for each decision, and let the honest servers split in the way that suits the attacker. Are there enough votes for both decisions? And if the liars do not vote at all, are there enough votes for one?",
	"Undone: add up the work of each branch. If Mine has at least as much as Theirs, nothing is undone. Otherwise look for each of my payments in the blocks of Theirs.",
	"Wait: if you wait for z blocks, the total cost is z·PerBlock + Risk[z]·Value. Try every z in Risk, including 0, and keep the cheapest.",
}
