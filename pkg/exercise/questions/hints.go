package questions

var hints = []string{
	"Believe: in any group of equal answers, at most Liars come from liars. How many equal answers are enough?",
	"Dangers: let each liar vote twice, once for each decision, and let the honest servers split in the way that suits the attacker. Are there enough votes for both decisions? And if the liars do not vote at all, are there enough votes for one?",
	"Undone: add up the work of each branch. If Mine has at least as much as Theirs, nothing is undone. Otherwise look for each of my payments in the blocks of Theirs.",
	"Wait: if you wait for z blocks, the total cost is z·PerBlock + Risk[z]·Value. Try every z in Risk, including 0, and keep the cheapest.",
}

var checkHints = map[string]string{
	"database":  "All the liars may give the same wrong answer. How many equal answers must include one from an honest server?",
	"third":     "For a fork, count the votes available to two decisions when every liar votes for both. For a halt, count the votes that remain when they all stay silent.",
	"partition": "The branch with the most work wins, and it need not be the one with the most blocks. If yours loses, which of your payments are missing from the winner?",
	"money":     "Write down the expected cost of waiting for z blocks, which has two parts. Since the risk falls unevenly, can you stop at the first z for which the cost rises?",
}
