package raftrecovery

var checkHints = map[string]string{
	"promise": "Every vote and every acknowledgement is a promise. Which fields must survive a crash for it to hold, and are they synced before the message leaves?",
	"own":     "The leader counts itself among the servers that hold an entry. Is the entry on its own disk by the time a follower can acknowledge it?",
	"power":   "After a power failure, the disks are all that is left. Does load restore the term, the vote and the log, and from where does the server start applying entries again?",
	"compact": "A snapshot may cover only applied entries. Which index, term and balance describe it, and have you read everything you need from the old log before changing Snapshot?",
	"install": "Distinguish the cases: a stale term, a snapshot that tells you nothing new, and a new snapshot. In the last case, when may you keep the entries that follow it?",
	"lagging": "The leader has discarded the entries that this follower needs. What does it send instead, and which reply lets it continue with ordinary entries?",
	"storm":   "This check combines all the earlier rules, so fix any other failing check first. Then ask whether a crash or a duplicated snapshot can leave Snapshot, Log, Applied and Balance inconsistent with each other.",
}

var laterHints = map[string][]string{
	"promise": {
		"Each message says something that must still be true after a crash: a vote, a term, or a log up to some index. So save before you send. Write what belongs together as one value under one key, which is on the disk completely or not at all. After a restart, a server resumes where its snapshot ends.",
		"In `save`, call `env.Disk().Put(\"saved\", Saved{Hard: s.Hard, Snapshot: s.Snapshot, Log: s.Log})`, and then `env.Disk().Sync()`.\n" +
			"In `send`, call `s.save(env)`, and then `env.Send(to, message)`.",
		"In `load`, declare `var saved Saved`. The call `env.Disk().Get(\"saved\", &saved)` reports whether anything was stored. Only if it was, copy all three fields of `saved` to `s.Hard`, `s.Snapshot` and `s.Log`. After that `if`, set both `s.Committed` and `s.Applied` to `s.Snapshot.Index`, and `s.Balance` to `s.Snapshot.Balance`.",
	},
	"own": {
		"Requests need saving just as replies do. A `RequestVote` means that the candidate has voted for itself, and an `AppendEntries` means that the leader has these entries. Both go through `send`.",
		"In `save`, write all of `s.Log`, including uncommitted entries, and end with `env.Disk().Sync()`.\n" +
			"In `send`, call `s.save(env)` before `env.Send(to, message)` for every kind of message, and in every role.\n" +
			"In the debugger, compare the leader's `Term` and `Log` before the crash and after the restart.",
	},
	"power": {
		"This check needs no new code. An applied entry survives if a majority has synced it and reads it back. A restarted server does not know which entries of its log are committed, so it waits for a leader to tell it.",
		"In the debugger, compare a server's fields before the power fails and after its restart. If a vote or a confirmed entry is missing, check that `send` always saves, that `save` calls `Sync`, and that `load` uses the same key.\n" +
			"In `load`, take `s.Committed`, `s.Applied` and `s.Balance` from `s.Snapshot`, and not from the end of the log.",
	},
	"compact": {
		"Keep the entries after `Applied` as the new `Log`. The snapshot says which entry comes before them, which term it has, and what the balance was there. The helpers `after` and `term` use both `s.Snapshot` and `s.Log`, so call them before you change either.",
		"In `load`, make sure that `s.Committed`, `s.Applied` and `s.Balance` come from the snapshot.\n" +
			"In `compact`, return if `s.Applied - s.Snapshot.Index` is below `raftrecovery.Most`. After that `if`, first let `rest` be `s.after(s.Applied)`, and `term` be `s.term(s.Applied)`. Then set `s.Snapshot` to `Snapshot{Index: s.Applied, Term: term, Balance: s.Balance}`, and `s.Log` to `rest`. The next `send` saves both.",
	},
	"install": {
		"A snapshot that does not go beyond what you have committed is old: say yes, and change nothing. Otherwise, continue from the snapshot. If your log has the snapshot's last entry, keep what follows it. If not, your log is too short or belongs to a different history: discard it.",
		"In `offer`, call `s.send(env, to, InstallSnapshot{Term: s.Term, Snapshot: s.Snapshot})`.\n" +
			"In `install`, if `m.Term` is below `s.Term`, do both: call `s.send(env, from, Appended{Term: s.Term})`, and return. In all other cases, end with `s.send(env, from, Appended{Term: s.Term, Success: true, Index: m.Snapshot.Index})`, which saves your changes first. The next hint says what to change before that reply.",
		"In `install`, let `n` be `m.Snapshot`. Put all of the following changes inside `if n.Index > s.Committed`, and the reply after that block. First set `s.Log` to `s.after(n.Index)` if `s.matches(n.Index, n.Term)`, and otherwise to `nil`. Only then set `s.Snapshot` to `n`, both `s.Committed` and `s.Applied` to `n.Index`, and `s.Balance` to `n.Balance`.",
	},
	"lagging": {
		"The snapshot or its reply may be lost, so the leader offers it with every heartbeat until the follower confirms it. The provided `appended` then raises `Next`, and ordinary entries follow.",
		"In `offer`, only call `s.send(env, to, InstallSnapshot{Term: s.Term, Snapshot: s.Snapshot})`. Do not change `s.Next` or `s.Match` there.\n" +
			"In `install`, reply yes with `m.Snapshot.Index` even if you already have that snapshot.\n" +
			"In the debugger, the leader's `Next` for this follower should pass the snapshot's `Index` when that reply arrives.",
	},
	"storm": {
		"This check needs no new code. `Log` must always begin right after `Snapshot`, and `Balance` must be the sum of the commands up to `Applied`. Your `load`, `compact` and `install` must each keep both rules true, and every message must go through `send`.",
		"In the debugger, step back to the event in which the server's `Balance` or `Log` first went wrong. If it is a restart, check that `save` uses one `Put`, and that `load` sets `Committed`, `Applied` and `Balance`. If it is an `InstallSnapshot`, check that an old snapshot changes nothing, and that the reply uses `s.send`. If it is a compaction, check that the snapshot's `Term` is that of its last entry.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Each message says something that must still be true after a crash: a vote, a term, a log up to some index. So in send, call save before env.Send.",
	"Write what belongs together as one value under one key: env.Disk().Put(\"saved\", Saved{…}), and then Sync. It is on the disk completely or not at all, so the snapshot and the log always fit together.",
	"After a restart a server does not know what is committed. It begins where its snapshot ends: Committed, Applied and Balance are the snapshot's. In load, env.Disk().Get(\"saved\", &saved) reports whether anything was stored.",
	"To compact, keep the entries after Applied as the new Log. The snapshot says which entry comes before them, which term it has, and what the balance was there.",
	"A snapshot that ends before what you have committed is old: say yes, and change nothing. If your log has the snapshot's last entry, keep what follows it. If not, your log belongs to a different history: discard it.",
}
