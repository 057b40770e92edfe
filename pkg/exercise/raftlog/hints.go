package raftlog

var hints = []string{
	"A follower asks one question: do I have the entry before these, with that term? If so, everything before it is also the same. If not, it refuses, and the leader begins further back.",
	"Go through the entries one by one. As long as yours has the same term, leave it. At the first one that differs or is missing, truncate your log and append the rest. If there is no such entry, change nothing: the message may be old.",
	"A leader keeps two numbers for each follower: Match, up to which it knows that the logs agree, and Next, where it begins the next message. A success raises both, a refusal lowers Next.",
	"To commit, look from the end of the log for an entry that three servers have, the leader included. If its term is not the current one, do nothing: wait until three servers have an entry of the current term.",
	"A follower knows two things: how far the leader has committed, and how far its own log matches the leader's, which is up to the last entry of this message. It applies entries up to the smaller of the two.",
	"In replicate, let previous be s.Next[to]-1. Send it as PrevIndex, with s.term(previous), s.Log[previous:] and s.Committed.",
	"In appended, a success raises s.Match[from] to m.Index if that is higher, and s.Next[from] to one more. A refusal lowers s.Next[from] to m.Index if that is lower, but never below s.Match[from]+1.",
}

var checkHints = map[string]string{
	"match":     "Entries are indexed from 1, but Log is a slice. What should matches return for index 0, and for an index beyond the end of the log?",
	"conflict":  "A delayed message may contain only entries that you already have. At which entry, if any, does your log really disagree with the message?",
	"apply":     "The leader's Commit may reach beyond the entries that this message has confirmed. How far do you know that your log matches, and can an old message lower Committed?",
	"repair":    "What does a refusal tell you about where the next message should start? Use the Index in the reply, since a late or duplicated reply need not answer your latest message.",
	"commit":    "Match tells you how much of the log each follower has. Which is the last entry that three servers hold, if you include the leader?",
	"old-terms": "An entry from an earlier term can be overwritten even if a majority holds it. What must be true of an entry before the leader may commit it by counting copies?",
	"together":  "This check combines all the earlier rules, so fix any other failing check first. Then ask what a deposed leader does with late replies, and with its uncommitted entries.",
}
