package vectorclock

var checkHints = map[string]string{
	"compare":    "Ask two separate questions: is any entry of A smaller than B's, and is any entry greater? Each combination of answers is one of the four results.",
	"causes":     "After receiving a message, a process knows everything that it knew before and everything that the sender knew. What does that mean for each entry, and is the receive event itself counted?",
	"concurrent": "A vector must not claim to know about events that it has never heard of. Which entries may a process increase by itself?",
	"survivors":  "For each copy, ask whether some other copy has seen all of its updates and more. What keeps two equal copies from eliminating each other?",
}

var laterHints = map[string][]string{
	"compare": {
		"A is before B if no entry of A is larger and at least one is smaller. If each has a larger entry somewhere, each knows of an event that the other does not: they are concurrent. So the first difference alone does not decide.",
		"In Compare, begin with two variables, less and greater, that are false. For each index i, set less if pair.A[i] < pair.B[i], and greater if pair.A[i] > pair.B[i]. After the loop, return vectorclock.Concurrent if both are true, vectorclock.Before if only less is, and vectorclock.After if only greater is. Otherwise, return vectorclock.Same.",
	},
	"causes": {
		"An entry of a vector says how many events of that process are known. Every event adds one to the process's own entry. A receive event first takes the larger of the two numbers, entry by entry.",
		"In count, add 1 to p.Known[env.ID()], and output a vectorclock.Stamped whose Vector is p.Known. In Receive, switch on m := message.(type). For vectorclock.Work, call p.count(env). For vectorclock.Write, call count, and then send m.To a vectorclock.Letter with p.Known. For vectorclock.Letter, set each p.Known[i] to max(p.Known[i], m.Vector[i]), and call count once after that loop.",
	},
	"concurrent": {
		"Every event adds one to the process's own entry, and to no other. The other entries change only when a letter brings a larger number for the same process.",
		"In count, increase only p.Known[env.ID()]. For a Letter, set each p.Known[i] to max(p.Known[i], m.Vector[i]). Do not add the two vectors, or add 1 to the sender's entry. In the debugger, look for the first event after which Known credits another process with more events than any letter has reported.",
	},
	"survivors": {
		"A copy has been superseded if it is before some other copy, anywhere in the list. If copies have the same vector, keep the first one. Their texts play no part.",
		"In Survivors, loop over copies with an index i, and inside that loop again with an index j. Call Compare with copies[i].Vector as A and copies[j].Vector as B. Note that copy i is replaced if the result is vectorclock.Before, or if it is vectorclock.Same and j < i. After the inner loop, append copies[i] to kept unless it was replaced. Finally, return kept.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"An entry of a vector says how many events of that process are known. Which entries can change when a message arrives? And which one changes when the process does something itself?",
	"Every event adds one to the process's own entry, and to no other. A receive event first takes the larger of the two numbers, entry by entry.",
	"A is before B if no entry of A is larger and one is smaller. If each has a larger entry somewhere, each knows of an event that the other does not: they are concurrent.",
	"A copy has been superseded if it is before some other copy in the list. If copies are equal, keep the first one.",
}
