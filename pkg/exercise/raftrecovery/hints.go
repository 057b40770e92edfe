package raftrecovery

var hints = []string{
	"Each message says something that must still be true after a crash: a vote, a term, a log up to some index. So in send, call save before env.Send.",
	"Write what belongs together as one value under one key: env.Disk().Put(\"saved\", Saved{…}), and then Sync. It is on the disk completely or not at all, so the snapshot and the log always fit together.",
	"After a restart a server does not know what is committed. It begins where its snapshot ends: Committed, Applied and Balance are the snapshot's. In load, env.Disk().Get(\"saved\", &saved) reports whether anything was stored.",
	"To compact, keep the entries after Applied as the new Log. The snapshot says which entry comes before them, which term it has, and what the balance was there.",
	"A snapshot that ends before what you have committed is old: say yes, and change nothing. If your log has the snapshot's last entry, keep what follows it. If not, your log belongs to a different history: discard it.",
}

var checkHints = map[string]string{
	"promise": "Every vote and every acknowledgement is a promise. Which fields must survive a crash for it to hold, and are they synced before the message leaves?",
	"own":     "The leader counts itself among the servers that hold an entry. Is the entry on its own disk by the time a follower can acknowledge it?",
	"power":   "After a power failure, the disks are all that is left. Does load restore the term, the vote and the log, and from where does the server start applying entries again?",
	"compact": "A snapshot may cover only applied entries. Which index, term and balance describe it, and have you read everything you need from the old log before changing Snapshot?",
	"install": "Distinguish the cases: a stale term, a snapshot that tells you nothing new, and a new snapshot. In the last case, when may you keep the entries that follow it?",
	"lagging": "The leader has discarded the entries that this follower needs. What does it send instead, and which reply lets it continue with ordinary entries?",
	"storm":   "This check combines all the earlier rules, so fix any other failing check first. Then ask whether a crash or a duplicated snapshot can leave Snapshot, Log, Applied and Balance inconsistent with each other.",
}
