package failover

var checkHints = map[string]string{
	"calm":         "Follow one request through its round: State goes out, Acks come back, and the primary answers. Does a query also get a round, and who triggers the answer if there are no backups?",
	"every-backup": "Any backup may be the next primary. Whose acknowledgements do you therefore need before you answer?",
	"loss":         "A State or an Ack can be lost, or arrive late. What makes the primary send again, and can an old message move a backup's log or an entry of Acked backwards?",
	"failover":     "Rounds start again in each view. What must adopt reset, and whose log counts if a backup has a longer one than the new primary?",
	"fencing":      "The old primary does not know that it has been replaced, but the other servers do. What should they do with a message from a different view?",
	"power":        "Both the primary and the backups change their logs. Is each change synced before an Ack or an answer depends on it?",
	"repeat":       "What identifies a retry: its ID or its value? Finding the update in your own log does not yet tell you that the other members have it.",
}

var laterHints = map[string][]string{
	"calm": {
		"There is one rule for all answers: begin a round with each request, and answer it when every other member of the view has acknowledged that round or a later one. So update and query both call begin, which sends the state. The backups reply in take, and confirm collects their replies.",
		"In adopt, set s.View. In update and query, return unless s.primary(env). Then update appends u to s.Log, and both call s.begin with a Request of their ID; query also sets its Query. In begin, add 1 to s.Round, set r.Round to it and r.Length to len(s.Log), append r to s.Waiting, and call s.send and s.answer. In send, give each of s.View.Members except env.ID() a failover.State with s.View.Number, s.Round and s.Log, using env.Send.",
		"In take, copy m.Log and m.Round into s, and reply with a failover.Ack of m.View and s.Round. In confirm, set s.Acked[from] to m.Round, and call s.answer. In answer, find the minimum of s.Round and the other members' s.Acked entries. For each r in s.Waiting whose Round is at most that, output a failover.Done with r.ID, or for a query a failover.Result with r.ID and s.Log[:r.Length]. Keep only the other requests in s.Waiting.",
	},
	"every-backup": {
		"The slowest backup decides which requests you may answer. Rounds start again in each view, so an acknowledgement counts only in the view for which it was sent.",
		"In adopt, store the view, and reset s.Round to 0, s.Acked to [3]uint64{} and s.Waiting to nil. In confirm, return immediately unless m.View equals s.View.Number. Make sure that answer takes the lowest s.Acked[id] of all s.View.Members except env.ID(), or s.Round if there are no others.",
	},
	"loss": {
		"A State holds the whole log, so resending the latest one repairs any loss. A backup must not adopt a State whose round is out of date. It still replies, because its last Ack may have been lost.",
		"At the end of send, set a timer \"again\" for 100*ms with env.SetTimer. In Timer, call s.send(env) if s.primary(env) holds and s.Waiting is not empty. In take, copy m.Log and m.Round only if m.Round is greater than s.Round, but send the Ack with s.Round in either case. In confirm, change s.Acked[from] only if m.Round is greater.",
	},
	"failover": {
		"In a new view, only the primary's log counts, whatever the others have. The round tells a backup whether a State is new. The length of the log does not.",
		"In take, replace s.Log whenever m.Round is greater than s.Round, and do not compare or merge the logs. For that to work, adopt must reset s.Round to 0 on every server, and keep s.Log. Make sure that update returns before it appends unless s.primary(env), and that begin calls s.answer, since a primary without backups gets no Ack.",
	},
	"fencing": {
		"A backup compares a State's view with its own. If they differ, it does nothing. So a primary that has been replaced gets no Ack, and answers no client. This works only if servers never return to an old view.",
		"At the top of take, return without an Ack if m.View differs from s.View.Number. At the top of adopt, return unless view.Number is greater than s.View.Number. Make sure that update, query and Timer act only if s.primary(env) holds.",
	},
	"power": {
		"A crash can erase whatever was not synced. So save the log wherever it changes, before you tell anybody about it. The other fields need no saving, because the master announces a new view.",
		"In save, store s.Log under the key \"log\" with env.Disk().Put, and then call env.Disk().Sync(). In Start, pass the same key and &s.Log to env.Disk().Get. In update, call s.save(env) after the append and before s.begin. In take, call it after you replace s.Log and before you send the Ack.",
	},
	"repeat": {
		"The log itself shows which IDs you have, even after a failover or a restart. A retry skips the append, but still needs a round of its own, because a backup may lack the update.",
		"In update, after the test of s.primary(env), search s.Log for an entry whose ID equals u.ID. Append u and call s.save only if there is none. Call s.begin in both cases, and leave the output of Done to answer.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"There is one rule for all answers: begin a round with each request, and answer it when every other member of the view has acknowledged that round or a later one.",
	"A backup compares the State's View with its own. If they differ, it does nothing and sends no Ack. So a primary that has been replaced gets no Ack, and answers no client.",
	"If a State has a smaller round than an earlier one in the same view, it is out of date: do not adopt its log. An Ack says which round the backup has, so that the primary can count it.",
	"In a new view only the primary's log counts, whatever the others have. And a crash can erase whatever was not synced: Put, Sync, and only then send the Ack.",
	"In begin, add 1 to s.Round, set r.Round and r.Length, append r to s.Waiting, and call send and answer. In answer, take the lowest s.Acked of the other members, or s.Round if there are none. Answer and remove the requests up to that round; a Result gets s.Log[:r.Length].",
	`In confirm, raise s.Acked[from] if the Ack is of your view, and call answer. In adopt, ignore a view that is not newer; otherwise store it, and reset Round, Acked and Waiting. In send, also call env.SetTimer("again", 100*ms).`,
}
