package failover

var checkHints = map[string]string{
	"calm":         "Follow one request through its round: State goes out, Acks come back, and the primary answers. Does a query also get a round, and who triggers the answer if there are no backups?",
	"every-backup": "Any backup may be the next primary. Whose acknowledgements do you therefore need before you answer?",
	"loss":         "A State or an Ack can be lost, or arrive late. What makes the primary send again, and can an old message move a backup's log or an entry of Acked backwards?",
	"failover":     "Rounds start again in each view. What must adopt reset, and whose log counts if a backup has a longer one than the new primary?",
	"fencing":      "The old primary does not know that it has been replaced, but the other servers do. What should they do with a message from a different view?",
	"power":        "Both the primary and the backups change their logs. Is each change synced before an Ack or an answer depends on it? After a restart, can a server still tell that a View or a State is old?",
	"repeat":       "What identifies a retry: its ID or its value? Finding the update in your own log does not yet tell you that the other members have it.",
}

var laterHints = map[string][]string{
	"calm": {
		"There is one rule for all answers: begin a round with each request, and answer it when every other member of the view has acknowledged that round or a later one. So `update` and `query` both call `begin`, which sends the state. The backups reply in `take`, and `confirm` collects their replies.",
		"In `take`, set `s.Log = slices.Clone(m.Log)` and `s.Round = m.Round`, and call `env.Send(from, failover.Ack{View: m.View, Round: s.Round})`.\n" +
			"In `send`, call `env.Send(id, failover.State{View: s.View.Number, Round: s.Round, Log: s.Log})` for each `id` in `s.View.Members` except `env.ID()`.\n" +
			"In `answer`, find the minimum of `s.Round` and the other members' `s.Acked[id]`. Answer each `r` in `s.Waiting` whose `Round` is at most that: with `env.Output(failover.Result{ID: r.ID, Log: s.Log[:r.Length]})` if `r.Query`, and otherwise with `env.Output(failover.Done{ID: r.ID})`. Keep only the unanswered requests in `s.Waiting`.",
		"In `begin`, add 1 to `s.Round`, and set `r.Round` to it and `r.Length` to `len(s.Log)`. Then set `s.Waiting = append(s.Waiting, r)`, and call `s.send(env)` and `s.answer(env)`.\n" +
			"In `update`, return unless `s.primary(env)`. Set `s.Log = append(s.Log, u)`, and call `s.begin(env, Request{ID: u.ID})`.\n" +
			"In `query`, call `s.begin(env, Request{ID: q.ID, Query: true})` if `s.primary(env)`.\n" +
			"In `confirm`, set `s.Acked[from] = m.Round`, and call `s.answer(env)`.\n" +
			"In `adopt`, set `s.View = view`.",
	},
	"every-backup": {
		"The slowest backup decides which requests you may answer. Rounds start again in each view, so an acknowledgement counts only in the view for which it was sent.",
		"In `answer`, take the lowest `s.Acked[id]` of all `s.View.Members` except `env.ID()`, or `s.Round` if there are no others.\n" +
			"In `confirm`, return immediately unless `m.View == s.View.Number`.\n" +
			"In `adopt`, store the view, and reset `s.Round` to 0, `s.Acked` to `[3]uint64{}` and `s.Waiting` to `nil`.",
	},
	"loss": {
		"A `State` holds the whole log, so resending the latest one repairs any loss. A backup must not adopt a `State` whose round is out of date. It still replies, because its last `Ack` may have been lost.",
		"In `take`, if `m.Round > s.Round`, copy both `m.Log` and `m.Round`. Send the `Ack` with `s.Round` in either case.\n" +
			"In `send`, end with `env.SetTimer(\"again\", 100*ms)`.\n" +
			"In `confirm`, change `s.Acked[from]` only if `m.Round` is greater.\n" +
			"In `Timer`, call `s.send(env)` if `s.primary(env)` holds and `s.Waiting` is not empty.",
	},
	"failover": {
		"In a new view, only the primary's log counts, whatever the others have. The round tells a backup whether a `State` is new. The length of the log does not.",
		"In `take`, replace `s.Log` whenever `m.Round > s.Round`. Do not compare or merge the logs.\n" +
			"In `begin`, call `s.answer(env)`, since a primary without backups gets no `Ack`.\n" +
			"In `update`, return before you append unless `s.primary(env)`.\n" +
			"In `adopt`, reset `s.Round` to 0 on every server, and keep `s.Log`.",
	},
	"fencing": {
		"A backup compares a `State`'s view with its own. If they differ, it does nothing. So a primary that has been replaced gets no `Ack`, and answers no client. This works only if servers never return to an old view.",
		"In `take`, first return without an `Ack` if `m.View != s.View.Number`.\n" +
			"In `adopt`, first return unless `view.Number > s.View.Number`.\n" +
			"Make sure that `update`, `query` and `Timer` act only if `s.primary(env)` holds.",
	},
	"power": {
		"A crash can erase whatever was not synced. So save the log wherever it changes, before you tell anybody about it. Also save the view's number, so that you can still recognise an old `View`. A restarted server has forgotten the rounds of that view, so it does nothing until the master announces a new one.",
		"In `take`, call `s.save(env)` after you replace `s.Log` and before you send the `Ack`.\n" +
			"In `update`, call it after the `append` and before `s.begin`.\n" +
			"In `adopt`, call it after you store the view.\n" +
			"In `save`, call `env.Disk().Put(\"view\", s.View.Number)` and `env.Disk().Put(\"log\", s.Log)`, and then `env.Disk().Sync()`.\n" +
			"In `Start`, call `env.Disk().Get(\"view\", &s.View.Number)` and `env.Disk().Get(\"log\", &s.Log)`.\n" +
			"In `take`, first return if `len(s.View.Members) == 0`, as it is after a restart.",
	},
	"repeat": {
		"The log itself shows which IDs you have, even after a failover or a restart. A retry skips the append, but still needs a round of its own, because a backup may lack the update.",
		"In `update`, after the test of `s.primary(env)`, search `s.Log` for an entry whose `ID` equals `u.ID`. If there is none, do both: set `s.Log = append(s.Log, u)`, and call `s.save(env)`. In either case, call `s.begin(env, Request{ID: u.ID})`, and leave the output of `Done` to `answer`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"There is one rule for all answers: begin a round with each request, and answer it when every other member of the view has acknowledged that round or a later one.",
	"A backup compares the State's View with its own. If they differ, it does nothing and sends no Ack. So a primary that has been replaced gets no Ack, and answers no client.",
	"If a State has a smaller round than an earlier one in the same view, it is out of date: do not adopt its log. An Ack says which round the backup has, so that the primary can count it.",
	"In a new view only the primary's log counts, whatever the others have. And a crash can erase whatever was not synced: Put, Sync, and only then send the Ack. Also save the view's number in adopt. After a restart, ignore every State until a newer view arrives.",
	"In begin, add 1 to s.Round, set r.Round and r.Length, append r to s.Waiting, and call send and answer. In answer, take the lowest s.Acked of the other members, or s.Round if there are none. Answer and remove the requests up to that round; a Result gets s.Log[:r.Length].",
	`In confirm, raise s.Acked[from] if the Ack is of your view, and call answer. In adopt, ignore a view that is not newer; otherwise store it, and reset Round, Acked and Waiting. In send, also call env.SetTimer("again", 100*ms).`,
}
