package clocksync

var hints = []string{
	"Draw a timeline for your process and one for the server, with the two messages between them. Which differences of the four readings contain the offset, and with which sign?",
	"T2−T1 is the offset plus the delay of the request. T3−T4 is the offset minus the delay of the reply. Half of their sum is By. The two delays add up to (T4−T1)−(T3−T2), and each is at least Least.",
	"To bound the error of one exchange, halve the sum of the two delays and then subtract Least. So use the exchange with the smallest total delay.",
	"A Keeper asks a few times per second, even if no reply has arrived, and collects exchanges until Estimate's Bound is small. Then it adjusts the clock by By, slowly. It forgets the exchanges, since they measured the clock before the correction, and asks again when the correction is over. A Bound of 2*ms is small enough, and env.Adjust(offset.By, 200*offset.By.Abs()) is slow enough.",
}

var checkHints = map[string]string{
	"offset": "T2 − T1 and T3 − T4 each mix the offset with one message delay. If the two delays are equal, how can you combine these differences so that the delays cancel?",
	"bound":  "You know the sum of the two delays, and that each is at least Least. How short and how long can the reply have taken, and how far is that from the middle?",
	"best":   "Every exchange gives its own estimate and its own bound. Which one leaves the least room for error?",
	"close":  "After a correction, your stored exchanges describe a clock that no longer exists. Do you still use them, and do you keep asking as the clock drifts?",
	"smooth": "At a rate of 1 %, how long does a correction take, whether it is positive or negative? What would you measure if you asked the server during that time?",
	"storm":  "Should an estimate with a large Bound change the clock at all? Also make sure that a lost reply does not stop you from asking again.",
}
