package lamportclock

var hints = []string{
	"One number is enough. For each kind of event, ask which earlier events must have smaller stamps: the previous event of the same process and, for a receive event, one other event.",
	"Count every event. Count a send event before you put its stamp into the Letter. The receiver first raises its counter to the message's stamp, if that is greater, and then counts the receive event.",
	"What must a process remember after a crash? Put it on the disk, and sync, in the same event in which you count: tick calls env.Disk().Put(\"time\", p.Time) and env.Disk().Sync(), and Start calls env.Disk().Get(\"time\", &p.Time).",
	"Two events of different processes may have the same stamp. Break the tie with something that differs between them and that every process knows.",
}

var checkHints = map[string]string{
	"alone":    "Every event needs exactly one Stamped, with a greater stamp than the event before it. Do you increment the counter before you output it?",
	"chain":    "A receive event must get a greater stamp than the send event. What does the receiver need to learn from the Letter, and is the send already counted in it?",
	"crossing": "A receive event follows two events: the send, and the receiver's own previous event. What if the message carries a smaller stamp than your counter?",
	"restart":  "Which value does the counter have after a restart? Check that every kind of event saves it, and that the write has really reached the disk.",
	"order":    "Two events on different processes can have the same stamp. What else in a Stamped could break the tie in the same way everywhere?",
}
