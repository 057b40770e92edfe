package measuring

var hints = []string{
	"For Drift, read Clock and Reference, sleep for a few hours, and read both again. Subtract to find how many seconds passed on each. The drift is their difference, divided by the true seconds, times a million.",
	"For Delivery, keep two totals outside a loop over the seeds 1 to network.Runs. Add the Sent and Delivered of each Transfer to them, and convert both to float64 before you divide.",
	"For Latency, use two nested loops: one over the seeds, and one over the requests that Benchmark returns. Append every latency to a single slice, and sort it after the loops.",
	"The rank is int(math.Ceil(float64(setup.Percentile*len(latencies)) / 100)), and the value with that rank has the index rank-1. Append measuring.Deadline for each request that has not finished.",
}

var checkHints = map[string]string{
	"drift":      "Which clock decides when Sleep returns? Compare the seconds that passed on the machine's clock with those that passed on a clock that does not share its error.",
	"delivery":   "One run has only ten messages, so chance dominates its result. Does every seed from 1 to Runs contribute to your answer?",
	"percentile": "A percentile is one of the measured values. If all the latencies of all runs are sorted, at which position is it?",
	"unfinished": "The requests that did not finish are the slowest of all. Where do they appear in your sorted list?",
}
