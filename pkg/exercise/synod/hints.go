package synod

var hints = []string{
	"An acceptor has to ask one question: is this number at least as high as the one that I have promised? If so, it is my promise from now on. If not, I refuse, and say what I have promised.",
	"An acceptor writes its promise and what it has accepted to the disk, and syncs, before it sends the answer: env.Disk().Put(\"memory\", a.Memory), and then env.Disk().Sync(). Start calls env.Disk().Get(\"memory\", &a.Memory).",
	"A proposer counts acceptors, not answers. Remember the senders, and ignore every answer whose N is not the number of the current attempt. After the third promise it sends Accept; after the third Accepted it is done.",
	"To choose the value, go through the promises for the current attempt, and take the value of the one with the highest Before. Use your own value only if Before is 0 in all of them.",
	"To make the number, multiply a counter by a constant, and add something unique to this proposer, such as its ID. Write the counter to the disk before you send the Prepare. The number must be higher than any that a Refuse has reported.",
	"In try, add 1 to p.round, set p.n to 16*p.round + uint64(env.ID()), and empty the three lists. Send the Prepare, and set a timer to env.Rand().Duration(sim.Uniform(150*ms, 450*ms)). In refuse, raise p.round to m.Promised/16 if it is lower.",
}

var checkHints = map[string]string{
	"promise":  "Compare the number in the Prepare with your current promise. What do you answer when it is lower, and what must you remember when it is higher?",
	"accept":   "Accepting a value changes more than the value. What must a later Promise report, and which numbers must you refuse from now on?",
	"memory":   "Imagine a crash just after each Send. Is everything that the reply promised already on disk, and does Start read it back?",
	"majority": "Replies can be duplicated, or belong to an earlier attempt. Do you count distinct acceptors for the current number, and act only once when you reach three?",
	"highest":  "Several promises may report accepted values. Which field tells you the one that might have been chosen, and when are you free to propose your own?",
	"numbers":  "Could Ben, or this proposer after a restart, pick the same number? Also check that your next number exceeds the promise reported in a Refuse.",
	"patience": "Two proposers with the same timeout can pre-empt each other forever. How can their timeouts differ while staying between 100 and 1000 ms?",
	"together": "Ben can learn about Ann's value only from an acceptor that both have reached. Does that acceptor still report the value after a crash, and does Ben adopt it?",
}
