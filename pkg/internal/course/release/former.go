package release

// reworded lists the bets that have replaced released ones. Readers have stored those under their
// former questions, which still count, so that a finished lesson stays finished.
var reworded = []struct{ question, former string }{
	{
		"What is the smallest number of Byzantine processes that causes a conflict?",
		"How many Byzantine processes cause a conflict?",
	},
	{
		"With 25 servers, about how many times as many messages does PBFT send as Raft?",
		"With 25 servers, how many times as many does PBFT send?",
	},
	{
		"Messages take three times the timeout on average. Estimate the percentage of runs in which the clock rule disagrees.",
		"Messages take three times the timeout on average. In what percentage of runs does the clock rule disagree?",
	},
	{
		"Against 10 %, a shop waits for the customary six confirmations for a bike of 300 euros. About how many keep the expected loss as low on a car that costs 100 times as much?",
		"A car costs 30000 euros, and the attacker has 10 %. How many euros is the expected loss after six confirmations?",
	},
	{
		"How many of the 100 intervals do not contain 0.147?",
		"How many of the 100 intervals miss 0.147?",
	},
}

// formerQuestion returns the question that a bet has replaced, or "".
func formerQuestion(question string) string {
	for _, bet := range reworded {
		if bet.question == question {
			return bet.former
		}
	}
	return ""
}
