package synod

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

var laterHints = map[string][]string{
	"promise": {
		"An acceptor has to ask one question: is this number at least as high as the one that I have promised? If so, it is my promise from now on. If not, I refuse, and say what I have promised.",
		"In `prepare`, if `m.N` is below `a.Promised`, do both: call `env.Send(from, synod.Refuse{N: m.N, Promised: a.Promised})`, and return. After that `if`, set `a.Promised` to `m.N`, and call `env.Send(from, synod.Promise{N: m.N})`.",
	},
	"accept": {
		"An `Accept` must pass the same test as a `Prepare`, and accepting a number also promises it. The acceptor remembers the value together with its number, and reports both in every later `Promise`.",
		"In `prepare`, extend the promise to `synod.Promise{N: m.N, Before: a.Before, Value: a.Value}`.\n" +
			"In the Acceptor's `accept`, if `m.N` is below `a.Promised`, do both: refuse as in `prepare`, and return. After that `if`, set both `a.Promised` and `a.Before` to `m.N`, and `a.Value` to `m.Value`. Then call `env.Send(from, synod.Accepted{N: m.N})`.",
	},
	"memory": {
		"An acceptor writes its promise and what it has accepted to the disk, and syncs, before it sends the answer. If it writes all of `a.Memory` as one value, a crash cannot leave only a part of it.",
		"In `prepare`, call `a.save(env)` after changing the fields, and before sending the `Promise`.\n" +
			"In the Acceptor's `accept`, do the same before sending the `Accepted`.\n" +
			"In `save`, call `env.Disk().Put(\"memory\", a.Memory)`, and then `env.Disk().Sync()`.\n" +
			"In the Acceptor's `Start`, call `env.Disk().Get(\"memory\", &a.Memory)`.",
	},
	"majority": {
		"A proposer counts acceptors, not answers. Remember the senders, and ignore every answer whose `N` is not the number of the current attempt. Only the third promise makes it send `Accept`. After the third `Accepted` it is done: even a late promise must not make it send `Accept` again.",
		"In `try`, add 1 to `p.round`, and for now set `p.n` to `p.round`. Set `p.promises`, `p.promised` and `p.accepted` to `nil`. Then call `env.SetTimer(\"again\", 300*ms)` and `synod.ToAcceptors(env, synod.Prepare{N: p.n})`.",
		"In `promise`, return if `m.N` differs from `p.n`, or if `slices.Contains(p.promised, from)`. Record the sender with `p.promised = append(p.promised, from)`, and its promise with `p.promises = append(p.promises, m)`. If `len(p.promised)` is now exactly `synod.Majority`, do both: set `p.value` to `p.wish`, and call `synod.ToAcceptors(env, synod.Accept{N: p.n, Value: p.value})`. Compare with `==`, so that a fourth or fifth promise sends nothing.",
		"In the Proposer's `accept`, return if `m.N` differs from `p.n`, or if `slices.Contains(p.accepted, from)`. Record the sender with `p.accepted = append(p.accepted, from)`. If `len(p.accepted)` is now exactly `synod.Majority`, do all three: call `env.CancelTimer(\"again\")`, call `env.Output(synod.Chosen{Value: p.value})`, and set `p.n` to 0. No reply has the number 0, so `promise` and `accept` ignore everything that arrives later.",
	},
	"highest": {
		"Go through the promises for the current attempt, and take the value of the one with the highest `Before`. Use your own value only if `Before` is 0 in all of them. This check also sends `Refuse`, which must raise the counter for the next attempt, and never lower it.",
		"In `promise`, keep each counted promise with `p.promises = append(p.promises, m)`. Set `p.value` to `p.choose()` instead of `p.wish`, and only at the third promise, so that a late one cannot change the value.\n" +
			"In `choose`, begin with `best := synod.Promise{Value: p.wish}`. Loop over `p.promises`, and replace `best` with any promise whose `Before` is higher than `best.Before`. After the loop, return `best.Value`.",
		"In `refuse`, set `p.round` to `max(p.round, m.Promised)`. Leave `p.n` alone, and do not call `try`. The timer begins the next attempt, in which `try` adds 1 to `p.round` and empties the three lists.",
	},
	"numbers": {
		"To make the number, multiply a counter by a constant, and add something unique to this proposer, such as its ID. Write the counter to the disk before you send the `Prepare`. The number must still be higher than any that a `Refuse` has reported. After a restart, no attempt is current, so load only the counter.",
		"In `try`, call `env.Disk().Put(\"round\", p.round)` and `env.Disk().Sync()` right after adding 1 to `p.round`. Then set `p.n` to `16*p.round + uint64(env.ID())`.\n" +
			"In `refuse`, use `p.round = max(p.round, m.Promised/16)`, because one round now covers 16 numbers.\n" +
			"In the Proposer's `Start`, call `env.Disk().Get(\"round\", &p.round)`.",
	},
	"patience": {
		"If each attempt waits for a new random time, the proposers drift apart. One of them then has time to finish both phases before the other tries again.",
		"In `try`, change the timer to `env.SetTimer(\"again\", env.Rand().Duration(sim.Uniform(150*ms, 450*ms)))`. The timer begins every retry, so `refuse` does not need to call `try`.",
	},
	"together": {
		"This check needs no new code, so fix any other failing check first. Ann's majority and Ben's may share only one acceptor. It must save her value and report it, and Ben must propose that value. Each proposer must stop after `Chosen`.",
		"In the debugger, read the promises that Ben receives. If none reports Ann's value, check that the Acceptor's `accept` calls `save`, and that `prepare` sends `a.Before` and `a.Value`. If one does, check that `promise` calls `choose`, and that both `Accept` and `Chosen` carry `p.value`. If a proposer sends anything after `Chosen`, its `accept` must cancel the timer and set `p.n` to 0.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"An acceptor has to ask one question: is this number at least as high as the one that I have promised? If so, it is my promise from now on. If not, I refuse, and say what I have promised.",
	"An acceptor writes its promise and what it has accepted to the disk, and syncs, before it sends the answer: env.Disk().Put(\"memory\", a.Memory), and then env.Disk().Sync(). Start calls env.Disk().Get(\"memory\", &a.Memory).",
	"A proposer counts acceptors, not answers. Remember the senders, and ignore every answer whose N is not the number of the current attempt. After the third promise it sends Accept; after the third Accepted it is done.",
	"To choose the value, go through the promises for the current attempt, and take the value of the one with the highest Before. Use your own value only if Before is 0 in all of them.",
	"To make the number, multiply a counter by a constant, and add something unique to this proposer, such as its ID. Write the counter to the disk before you send the Prepare. The number must be higher than any that a Refuse has reported.",
	"In try, add 1 to p.round, set p.n to 16*p.round + uint64(env.ID()), and empty the three lists. Send the Prepare, and set a timer to env.Rand().Duration(sim.Uniform(150*ms, 450*ms)). In refuse, raise p.round to m.Promised/16 if it is lower.",
}
