package vectorclock

var checkHints = map[string]string{
	"compare":    "Ask two separate questions: is any entry of A smaller than B's, and is any entry greater? Each combination of answers is one of the four results.",
	"causes":     "After receiving a message, a process knows everything that it knew before and everything that the sender knew. What does that mean for each entry, and is the receive event itself counted?",
	"concurrent": "A vector must not claim to know about events that it has never heard of. Which entries may a process increase by itself?",
	"survivors":  "For each copy, ask whether some other copy has seen all of its updates and more. What keeps two equal copies from eliminating each other?",
}

var laterHints = map[string][]string{
	"compare": {
		"`A` is before `B` if no entry of `A` is larger and at least one is smaller. If each has a larger entry somewhere, each knows of an event that the other does not: they are concurrent. So the first difference alone does not decide.",
		"In `Compare`, begin with two variables, `less` and `greater`, that are false. For each index `i`, set `less` to true if `pair.A[i] < pair.B[i]`, and set `greater` to true if `pair.A[i] > pair.B[i]`. After the loop, return `vectorclock.Concurrent` if both are true, `vectorclock.Before` if only `less` is, and `vectorclock.After` if only `greater` is. Otherwise, return `vectorclock.Same`.",
	},
	"causes": {
		"An entry of a vector says how many events of that process are known. Every event adds one to the process's own entry. A receive event first takes the larger of the two numbers, entry by entry.",
		"In `count`, add 1 to `p.Known[env.ID()]`, and call `env.Output(vectorclock.Stamped{Vector: p.Known})`.\n" +
			"In `Receive`, use `switch m := message.(type)`. For `vectorclock.Work`, call `p.count(env)`. For `vectorclock.Write`, call `p.count(env)`, and then `env.Send(m.To, vectorclock.Letter{Vector: p.Known})`. For `vectorclock.Letter`, set `p.Known[i] = max(p.Known[i], m.Vector[i])` for each index `i`, and call `p.count(env)` once after that loop.",
	},
	"concurrent": {
		"Every event adds one to the process's own entry, and to no other. The other entries change only when a letter brings a larger number for the same process.",
		"In `count`, increase only `p.Known[env.ID()]`.\n" +
			"In `Receive`, for a `Letter`, set each `p.Known[i]` to `max(p.Known[i], m.Vector[i])`. Do not add the two vectors, or add 1 to the sender's entry.\n" +
			"In the debugger, look for the first event after which `Known` credits another process with more events than any letter has reported.",
	},
	"survivors": {
		"A copy has been superseded if it is before some other copy, anywhere in the list. If copies have the same vector, keep the first one. Their texts play no part.",
		"In `Survivors`, loop over `copies` with an index `i`, and begin each pass with `replaced := false`. In an inner loop over `copies` with an index `j`, call `Compare(vectorclock.Pair{A: copies[i].Vector, B: copies[j].Vector})`. Set `replaced` to true if the result is `vectorclock.Before`, or if it is `vectorclock.Same` and `j < i`. After the inner loop, if `replaced` is false, set `kept = append(kept, copies[i])`. After both loops, return `kept`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"An entry of a vector says how many events of that process are known. Which entries can change when a message arrives? And which one changes when the process does something itself?",
	"Every event adds one to the process's own entry, and to no other. A receive event first takes the larger of the two numbers, entry by entry.",
	"A is before B if no entry of A is larger and one is smaller. If each has a larger entry somewhere, each knows of an event that the other does not: they are concurrent.",
	"A copy has been superseded if it is before some other copy in the list. If copies are equal, keep the first one.",
}
