package failover

var hints = []string{
	"There is one rule for all answers: begin a round with each request, and answer it when every other member of the view has acknowledged that round or a later one.",
	"A backup compares the State's View with its own. If they differ, it does nothing and sends no Ack. So a primary that has been replaced gets no Ack, and answers no client.",
	"If a State has a smaller round than an earlier one in the same view, it is out of date: do not adopt its log. An Ack says which round the backup has, so that the primary can count it.",
	"In a new view only the primary's log counts, whatever the others have. And a crash can erase whatever was not synced: Put, Sync, and only then send the Ack.",
	"In begin, add 1 to s.Round, set r.Round and r.Length, append r to s.Waiting, and call send and answer. In answer, take the lowest s.Acked of the other members, or s.Round if there are none. Answer and remove the requests up to that round; a Result gets s.Log[:r.Length].",
	`In confirm, raise s.Acked[from] if the Ack is of your view, and call answer. In adopt, ignore a view that is not newer; otherwise store it, and reset Round, Acked and Waiting. In send, also call env.SetTimer("again", 100*ms).`,
}

var checkHints = map[string]string{
	"calm":         "Follow one request through its round: State goes out, Acks come back, and the primary answers. Does a query also get a round, and who triggers the answer if there are no backups?",
	"every-backup": "Any backup may be the next primary. Whose acknowledgements do you therefore need before you answer?",
	"loss":         "A State or an Ack can be lost, or arrive late. What makes the primary send again, and can an old message move a backup's log or an entry of Acked backwards?",
	"failover":     "Rounds start again in each view. What must adopt reset, and whose log counts if a backup has a longer one than the new primary?",
	"fencing":      "The old primary does not know that it has been replaced, but the other servers do. What should they do with a message from a different view?",
	"power":        "Both the primary and the backups change their logs. Is each change synced before an Ack or an answer depends on it?",
	"repeat":       "What identifies a retry: its ID or its value? Finding the update in your own log does not yet tell you that the other members have it.",
}
