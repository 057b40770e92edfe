package clocksync

var checkHints = map[string]string{
	"offset": "T2 − T1 and T3 − T4 each mix the offset with one message delay. If the two delays are equal, how can you combine these differences so that the delays cancel?",
	"bound":  "You know the sum of the two delays, and that each is at least Least. How short and how long can the reply have taken, and how far is that from the middle?",
	"best":   "Every exchange gives its own estimate and its own bound. Which one leaves the least room for error?",
	"close":  "After a correction, your stored exchanges describe a clock that no longer exists. Do you still use them, and do you keep asking as the clock drifts?",
	"smooth": "At a rate of 1 %, how long does a correction take, whether it is positive or negative? What would you measure if you asked the server during that time?",
	"storm":  "Should an estimate with a large Bound change the clock at all? Also make sure that a lost reply does not stop you from asking again.",
}

var laterHints = map[string][]string{
	"offset": {
		"`T2 − T1` is the offset plus the delay of the request. `T3 − T4` is the offset minus the delay of the reply. If you add them, equal delays cancel, and twice the offset remains.",
		"In `Estimate`, let `e` be `s.Exchanges[0]`. Add the differences `e.T2 - e.T1` and `e.T3 - e.T4`, and divide the whole sum by 2. Store the result in `offset.By`, and return `offset`.",
	},
	"bound": {
		"`By` assumes that each message took half of the total delay. In the worst case, one message took only `Least`, and the other took the rest. The error is then the distance between `Least` and half of the total.",
		"In `Estimate`, compute the total delay: the round trip, `e.T4 - e.T1`, minus the server's time, `e.T3 - e.T2`. Halve that delay, and then subtract `s.Least`. Store the result in `offset.Bound` before you return.",
	},
	"best": {
		"The exchange with the smallest total delay has the smallest bound. Take both `By` and `Bound` from that exchange. An average would mix in the errors of the slower ones.",
		"In `Estimate`, loop with `for i, e := range s.Exchanges`. Compute the estimate and the bound of `e` as before, but in local variables. If `i` is 0, or this bound is below `offset.Bound`, store both: the estimate in `offset.By`, and the bound in `offset.Bound`. Return `offset` after the loop.",
	},
	"close": {
		"The clock keeps drifting, so a `Keeper` asks a few times per second, forever. Each `Tell` brings three readings, and its arrival gives the fourth. After adjusting the clock, the `Keeper` forgets its exchanges, since they measured the clock before the correction.",
		"In `Timer`, call `env.Send(clocksync.Server, clocksync.Ask{T1: env.Now()})`. Then call `env.SetTimer(\"ask\", 200*ms)`.",
		"In `Receive`, read the reply with `tell := message.(clocksync.Tell)`. Let `e` be `clocksync.Exchange{T1: tell.T1, T2: tell.T2, T3: tell.T3, T4: env.Now()}`, and keep it with `k.Exchanges = append(k.Exchanges, e)`. Let `offset` be `Estimate(clocksync.Samples{Exchanges: k.Exchanges, Least: clocksync.Least})`. Then call `env.Adjust(offset.By, 0)`, and set `k.Exchanges` to `nil`.",
	},
	"smooth": {
		"At 1 %, a correction takes at least 100 times its own size, whatever its sign. An exchange during that time measures a clock that is only partly corrected, so ask again when the correction is over.",
		"In `Receive`, let `over` be `200*offset.By.Abs()`, and change the adjustment to `env.Adjust(offset.By, over)`. Then call `env.SetTimer(\"ask\", over+200*ms)`. The name must be the one that `Timer` uses, so that this call postpones the next `Ask`.",
	},
	"storm": {
		"A slow exchange has a large `Bound`. Keep asking, even if no reply has arrived, and collect exchanges until `Estimate`'s `Bound` is small. The clock drifts very little while you wait.",
		"In `Timer`, call `env.SetTimer(\"ask\", 200*ms)` every time, so that a lost reply does not stop you from asking.\n" +
			"In `Receive`, return right after the call of `Estimate` if `offset.Bound` exceeds `2*ms`. The clock, `k.Exchanges` and the timer then stay as they are.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Draw a timeline for your process and one for the server, with the two messages between them. Which differences of the four readings contain the offset, and with which sign?",
	"T2−T1 is the offset plus the delay of the request. T3−T4 is the offset minus the delay of the reply. Half of their sum is By. The two delays add up to (T4−T1)−(T3−T2), and each is at least Least.",
	"To bound the error of one exchange, halve the sum of the two delays and then subtract Least. So use the exchange with the smallest total delay.",
	"A Keeper asks a few times per second, even if no reply has arrived, and collects exchanges until Estimate's Bound is small. Then it adjusts the clock by By, slowly. It forgets the exchanges, since they measured the clock before the correction, and asks again when the correction is over. A Bound of 2*ms is small enough, and env.Adjust(offset.By, 200*offset.By.Abs()) is slow enough.",
}
