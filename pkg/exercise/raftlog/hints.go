package raftlog

var checkHints = map[string]string{
	"match":     "Entries are indexed from 1, but Log is a slice. What should matches return for index 0, and for an index beyond the end of the log?",
	"conflict":  "A delayed message may contain only entries that you already have. At which entry, if any, does your log really disagree with the message?",
	"apply":     "The leader's Commit may reach beyond the entries that this message has confirmed. How far do you know that your log matches, and can an old message lower Committed?",
	"repair":    "What does a refusal tell you about where the next message should start? Use the Index in the reply, since a late or duplicated reply need not answer your latest message.",
	"commit":    "Match tells you how much of the log each follower has. Which is the last entry that three servers hold, if you include the leader?",
	"old-terms": "An entry from an earlier term can be overwritten even if a majority holds it. What must be true of an entry before the leader may commit it by counting copies?",
	"together":  "This check combines all the earlier rules, so fix any other failing check first. Then ask what a deposed leader does with late replies, and with its uncommitted entries.",
}

var laterHints = map[string][]string{
	"match": {
		"A follower asks one question: do I have the entry before these, with that term? If so, everything before it is also the same, and the new entries belong after it. If not, it refuses.",
		"In `matches`, return false if `index` exceeds `uint64(len(s.Log))`. Otherwise, return whether `s.term(index)` equals `term`, which also works for index 0.\n" +
			"In `store`, `s.Log = append(s.Log[:previous], entries...)` is enough for this check.",
		"In `take`, answer exactly once.\n" +
			"If `m.Term` is below `s.Term`, do both: call `env.Send(from, Appended{Term: s.Term})`, and return.\n" +
			"If `s.matches(m.PrevIndex, m.PrevTerm)` is false, do both: call `env.Send(from, Appended{Term: s.Term, Index: m.PrevIndex})`, and return.\n" +
			"After these two tests, call `s.store(m.PrevIndex, m.Entries)`, and let `end` be `m.PrevIndex + uint64(len(m.Entries))`. Say yes with `env.Send(from, Appended{Term: s.Term, Success: true, Index: end})`.",
	},
	"conflict": {
		"Go through the entries one by one. As long as yours has the same term, leave it. At the first one that differs or is missing, truncate your log and append the rest. If there is no such entry, change nothing: the message may be old.",
		"In `store`, replace the body with a loop over `entries`. For the entry `e` at position `i`, let `index` be `previous + 1 + uint64(i)`. If `s.matches(index, e.Term)` is false, do both: set `s.Log = append(s.Log[:index-1], entries[i:]...)`, and return.\n" +
			"In `take`, the `Index` of a yes must be where the message ends, and not the length of your log.",
	},
	"apply": {
		"A follower knows two things: how far the leader has committed, and how far its own log matches the leader's, which is up to the last entry of this message. It applies entries up to the smaller of the two.",
		"In `take`, after replying yes, call `s.commit(env, min(m.Commit, end))`, where `end` is the `Index` of that reply.\n" +
			"In `commit`, set `s.Committed = max(s.Committed, index)`. Then loop for as long as `s.Applied` is below `s.Committed`. Each time, do both: add 1 to `s.Applied`, and call `env.Output(raftlog.Applied{Index: s.Applied, Command: s.Log[s.Applied-1].Command})`.",
	},
	"repair": {
		"A leader keeps two numbers for each follower: `Match`, up to which it knows that the logs agree, and `Next`, where it begins the next message. A success raises both, and a refusal lowers `Next`. `Next` always stays above `Match`, so that the leader does not keep resending entries that the follower has confirmed.",
		"In `replicate`, let `previous` be `s.Next[to] - 1`, and let `entries` be `slices.Clone(s.Log[previous:])`. Without the copy, a later change to the log could alter a message in flight. Call `env.Send(to, AppendEntries{Term: s.Term, PrevIndex: previous, PrevTerm: s.term(previous), Entries: entries, Commit: s.Committed})`. Send it even if `entries` is empty, because it is also the heartbeat.",
		"In `appended`, return unless both hold: `s.Role` is `leader`, and `m.Term` equals `s.Term`.\n" +
			"If `m.Success` is true, do both: set `s.Match[from] = max(s.Match[from], m.Index)`, and then set `s.Next[from]` to `s.Match[from] + 1`.\n" +
			"If it is false, do both: lower `s.Next[from]` to `max(s.Match[from]+1, min(s.Next[from], m.Index))`, and call `s.replicate(env, from)`.",
	},
	"commit": {
		"Look from the end of the log for an entry that three servers have. The leader has every entry, and a follower has those up to its `Match`. Committing that entry also commits all before it.",
		"In `replicate`, make sure that you send `s.Committed` as `Commit`.\n" +
			"In `appended`, call `s.advance(env)` after a success has updated `Match` and `Next`.\n" +
			"In `advance`, count `n` down from `uint64(len(s.Log))` while it is above `s.Committed`. For each `n`, count 1 for the leader, and 1 for each `id` in `env.Peers()` with `s.Match[id] >= n`. If that reaches `raftlog.Majority`, do both: call `s.commit(env, n)`, and return.",
	},
	"old-terms": {
		"If the last entry that three servers have is not from the current term, do nothing. Wait until three servers have an entry of the current term. Committing that one also commits the older entries before it.",
		"In `advance`, call `s.commit(env, n)` only if a majority has entry `n` and `s.term(n)` also equals `s.Term`. Leave `commit` as it is, because it must apply all entries up to `n`, whatever their terms.",
	},
	"together": {
		"This check needs no new code. The usual cause is a change of leader. The old leader must ignore late replies, and must let the new one overwrite its uncommitted entries without ever applying them.",
		"In the debugger, compare the servers' `Log` and `Committed` at the first wrong `Applied`. If a follower applied a leftover entry, check `store`, and the `min` in `take`. If a leader committed too early, check the tests of `Role` and `Term` in `appended`, and the count in `advance`. If a follower never catches up, watch whether its refusals lower the leader's `Next`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"A follower asks one question: do I have the entry before these, with that term? If so, everything before it is also the same. If not, it refuses, and the leader begins further back.",
	"Go through the entries one by one. As long as yours has the same term, leave it. At the first one that differs or is missing, truncate your log and append the rest. If there is no such entry, change nothing: the message may be old.",
	"A leader keeps two numbers for each follower: Match, up to which it knows that the logs agree, and Next, where it begins the next message. A success raises both, a refusal lowers Next.",
	"To commit, look from the end of the log for an entry that three servers have, the leader included. If its term is not the current one, do nothing: wait until three servers have an entry of the current term.",
	"A follower knows two things: how far the leader has committed, and how far its own log matches the leader's, which is up to the last entry of this message. It applies entries up to the smaller of the two.",
	"In replicate, let previous be s.Next[to]-1. Send it as PrevIndex, with s.term(previous), s.Log[previous:] and s.Committed.",
	"In appended, a success raises s.Match[from] to m.Index if that is higher, and s.Next[from] to one more. A refusal lowers s.Next[from] to m.Index if that is lower, but never below s.Match[from]+1.",
}
