package lamportclock

var checkHints = map[string]string{
	"alone":    "Every event needs exactly one Stamped, with a greater stamp than the event before it. Do you increment the counter before you output it?",
	"chain":    "A receive event must get a greater stamp than the send event. What does the receiver need to learn from the Letter, and is the send already counted in it?",
	"crossing": "A receive event follows two events: the send, and the receiver's own previous event. What if the message carries a smaller stamp than your counter?",
	"restart":  "Which value does the counter have after a restart? Check that every kind of event saves it, and that the write has really reached the disk.",
	"order":    "Two events on different processes can have the same stamp. What else in a Stamped could break the tie in the same way everywhere?",
}

var laterHints = map[string][]string{
	"alone": {
		"One counter is enough. Every call of `Receive` is one event, which first increases the counter, and then reports the new value as its stamp.",
		"In `tick`, add 1 to `p.Time`. Then call `env.Output(lamportclock.Stamped{Time: p.Time, Process: env.ID()})`.\n" +
			"In `Receive`, only call `p.tick(env)` for now, because this check sends only `Work`.",
	},
	"chain": {
		"Count a send event before you put its stamp into the `Letter`. The receiver first raises its counter to the letter's stamp, if that is greater, and then counts the receive event.",
		"In `Receive`, replace the body with `switch m := message.(type)`. For `lamportclock.Work`, call `p.tick(env)`. For `lamportclock.Write`, call `p.tick(env)`, and then `env.Send(m.To, lamportclock.Letter{Time: p.Time})`. For `lamportclock.Letter`, set `p.Time = max(p.Time, m.Time)`, and then call `p.tick(env)`.",
	},
	"crossing": {
		"A letter may carry a stamp that is far below the receiver's counter. The counter must never go back, and the arrival of such a letter still counts as an event.",
		"In `Receive`, for a `lamportclock.Letter`, set `p.Time = max(p.Time, m.Time)` instead of copying `m.Time`. Then call `p.tick(env)` once, whichever was greater.\n" +
			"In the debugger, compare the receiver's `Time` before and after the arrival: it must end above both its old value and the letter's.",
	},
	"restart": {
		"A process must remember its latest stamp. Put it on the disk, and sync, in the same event in which you count. Every event goes through `tick`, so that is the only place where you need to save.",
		"In `tick`, call `env.Disk().Put(\"time\", p.Time)` and `env.Disk().Sync()` right after adding 1.\n" +
			"In `Start`, call `env.Disk().Get(\"time\", &p.Time)`. Do not call `tick` there, because a restart is not an event.",
	},
	"order": {
		"The stamps decide whenever they differ. Two events with the same stamp belong to different processes, so the processes' IDs can break the tie.",
		"In `Before`, test whether `pair.A.Time` and `pair.B.Time` differ. If they do, return whether `pair.A.Time` is the smaller one. Otherwise, return whether `pair.A.Process` is smaller than `pair.B.Process`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"One number is enough. For each kind of event, ask which earlier events must have smaller stamps: the previous event of the same process and, for a receive event, one other event.",
	"Count every event. Count a send event before you put its stamp into the Letter. The receiver first raises its counter to the message's stamp, if that is greater, and then counts the receive event.",
	"What must a process remember after a crash? Put it on the disk, and sync, in the same event in which you count: tick calls env.Disk().Put(\"time\", p.Time) and env.Disk().Sync(), and Start calls env.Disk().Get(\"time\", &p.Time).",
	"Two events of different processes may have the same stamp. Break the tie with something that differs between them and that every process knows.",
}
