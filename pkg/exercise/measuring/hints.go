package measuring

var checkHints = map[string]string{
	"drift":      "Which clock decides when Sleep returns? Compare the seconds that passed on the machine's clock with those that passed on a clock that does not share its error.",
	"delivery":   "One run has only ten messages, so chance dominates its result. Does every seed from 1 to Runs contribute to your answer?",
	"percentile": "A percentile is one of the measured values. If all the latencies of all runs are sorted, at which position is it?",
	"unfinished": "The requests that did not finish are the slowest of all. Where do they appear in your sorted list?",
}

var laterHints = map[string][]string{
	"drift": {
		"The clock was set wrongly, so one reading says nothing about its drift. Measure the same interval on both clocks. Make it long, so that the reference's rounding to milliseconds does not matter.",
		"In `Drift`, get `machine := measuring.NewMachine(serial)`. Store `machine.Clock()` and `machine.Reference()`, call `machine.Sleep(86400)`, and read both again. Subtract to find how many seconds passed on each. Take the clock's seconds minus the reference's, divide that by the reference's seconds, and return the result times a million.",
	},
	"delivery": {
		"Treat all runs as one large experiment. Add up what was sent and what was delivered, and divide only once, at the end.",
		"In `Delivery`, declare two totals, and loop over the seeds from 1 up to and including `network.Runs`. For each `seed`, get `tally := measuring.Transfer(network, seed)`, and add `tally.Sent` and `tally.Delivered` to the totals. After the loop, convert both to `float64`, and return 100 times the delivered total divided by the sent total.",
	},
	"percentile": {
		"Put the latencies of all runs into a single list, and sort it once. Ranks count from 1, but indices count from 0.",
		"In `Latency`, declare a `[]float64` called `latencies`, and loop over the seeds 1 to `setup.Runs`. In an inner loop over `measuring.Benchmark(setup, seed)`, set `latencies = append(latencies, request.Millis)` for each `request`. After both loops, call `slices.Sort(latencies)`. Get `rank := int(math.Ceil(float64(setup.Percentile*len(latencies)) / 100))`. Return the value at the index `rank-1`.",
	},
	"unfinished": {
		"An unfinished request has a `Millis` of 0, so it is sorted as the fastest. It really took at least until the deadline, and belongs at the end of the list.",
		"In `Latency`, test `request.Finished` in the inner loop. If it is true, append `request.Millis` as before. Otherwise, append `measuring.Deadline`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"For Drift, read Clock and Reference, sleep for a few hours, and read both again. Subtract to find how many seconds passed on each. The drift is their difference, divided by the true seconds, times a million.",
	"For Delivery, keep two totals outside a loop over the seeds 1 to network.Runs. Add the Sent and Delivered of each Transfer to them, and convert both to float64 before you divide.",
	"For Latency, use two nested loops: one over the seeds, and one over the requests that Benchmark returns. Append every latency to a single slice, and sort it after the loops.",
	"The rank is int(math.Ceil(float64(setup.Percentile*len(latencies)) / 100)), and the value with that rank has the index rank-1. Append measuring.Deadline for each request that has not finished.",
}
