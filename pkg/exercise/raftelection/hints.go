package raftelection

var checkHints = map[string]string{
	"votes":     "A server has one vote per term. When does that vote become available again, and which requests come too late for it?",
	"log":       "A longer log is not necessarily more up to date. What do you compare first, and what if the two logs end in exactly the same way?",
	"stand":     "An election may end without a winner. What makes the candidate try again, and which heartbeats should make it give up?",
	"majority":  "Not every Vote counts. Is it granted, is it for this term, is it from a new server, and are you still a candidate?",
	"memory":    "A server votes in two places, once for another server and once for itself. Are the term and the vote on disk before the message leaves, in both places?",
	"elect":     "When all five servers start an election together, nobody wins. What makes one of them try again first, and what keeps the others from starting another election once it has won?",
	"failover":  "Followers notice a crashed leader only through their election timeout. Is that timer running on every server that is not the leader?",
	"partition": "After the partition heals, the old leader sees a higher term. Which of its timers must stop, and which must start?",
}

var laterHints = map[string][]string{
	"votes": {
		"Everything depends on the term. If a request has a higher term than yours, first adopt that term, clear your vote, and become a follower. Then grant the vote if the request's term is your current one, and you have not voted for another server in it.",
		"In `notice`, return unless `term` is above `s.Term`. After that `if`, set `s.Term` to `term` and `s.VotedFor` to `raftelection.Nobody`, and call `s.become(env, follower)`.\n" +
			"In `vote`, first call `s.notice(env, m.Term)`. Let `granted` say whether both hold: `m.Term` equals `s.Term`, and `s.VotedFor` is either `raftelection.Nobody` or `from`. If `granted` is true, set `s.VotedFor` to `from`. In either case, call `env.Send(from, Vote{Term: s.Term, Granted: granted})`.",
	},
	"log": {
		"Compare the terms of the last entries. Only if they are equal, compare the lengths. A log that ends exactly like yours is good enough. A candidate that you refuse still raises your term, but does not use up your vote.",
		"In `vote`, add `&& s.upToDate(m)` to the conditions for granting. Keep the call of `notice` at the top.\n" +
			"In `upToDate`, begin with `index, term := s.last()`. If `m.LastTerm` differs from `term`, return `m.LastTerm > term`. Otherwise, return `m.LastIndex >= index`.",
	},
	"stand": {
		"The provided `wait` restarts the election timeout. A candidate calls it so that it tries again if nobody wins. A server also calls it when it grants a vote or hears the leader of its term, but not for a refused request or an old heartbeat. A higher term alone does not restart a follower's timeout.",
		"In `stand`, call `s.become(env, candidate)`, and add 1 to `s.Term`. Set `s.VotedFor` to `env.ID()`, and `s.Votes` to `[]sim.ID{env.ID()}`. Then call `s.wait(env)`. Get the end of your log with `index, term := s.last()`, and ask for votes with `sim.Broadcast(env, RequestVote{Term: s.Term, LastIndex: index, LastTerm: term})`.",
		"In `vote`, call `s.wait(env)`, but only when you grant the vote. Do not call it for a follower in `notice`, which also runs for requests that you refuse.\n" +
			"In `hear`, call `s.notice(env, m.Term)`. If `m.Term` then equals `s.Term`, do both: call `s.become(env, follower)`, and call `s.wait(env)`.",
	},
	"majority": {
		"Remember which servers have granted you their vote in this term, including yourself. Three votes out of five win the election. A leader has a heartbeat timer and no election timer. When it steps down, it is the other way round.",
		"In `stand`, make sure that you reset `s.Votes` to your own ID alone.\n" +
			"In `count`, first call `s.notice(env, m.Term)`. Return unless all three hold: `s.Role` is `candidate`, `m.Term` equals `s.Term`, and `m.Granted` is true. Also return if `slices.Contains(s.Votes, from)`. Record the vote with `s.Votes = append(s.Votes, from)`. If `len(s.Votes)` is now `raftelection.Majority`, call `s.lead(env)`.",
		"In `notice`, add a test just before the server becomes a follower. If `s.Role` is `leader`, do both: call `env.CancelTimer(\"heartbeat\")`, and call `s.wait(env)`.\n" +
			"In `lead`, call `s.become(env, leader)` and `env.CancelTimer(\"election\")`. Then announce the win with `env.Output(raftelection.Leader{Term: s.Term})`, and call `s.beat(env)`.\n" +
			"In `beat`, call `sim.Broadcast(env, Heartbeat{Term: s.Term})`, and then `env.SetTimer(\"heartbeat\", 50*ms)`.",
	},
	"memory": {
		"If a server sends its vote and crashes before saving it, it can vote again in that term. So change the fields first, then save, and send last. Save the term and the vote as one value, so that a crash cannot separate them.",
		"In `vote`, call `s.save(env)` just before you send the `Vote`.\n" +
			"In `stand`, call `s.save(env)` after setting `s.Term` and `s.VotedFor`, and before you send the `RequestVote`.\n" +
			"In `save`, call `env.Disk().Put(\"hard\", s.Hard)` and then `env.Disk().Sync()`.\n" +
			"In `load`, call `env.Disk().Get(\"hard\", &s.Hard)`.",
	},
	"elect": {
		"This check needs no new code, so fix any earlier failing check first. The usual cause is a timer. Candidates must try again after a random timeout, and the winner's heartbeats must keep restarting everybody else's timeout.",
		"In the debugger, watch each server's `Term` and `Role`. If elections stop without a winner, `stand` must call `wait`. If a follower stands against a live leader, check that `beat` sets its timer again, and that `hear` and a granted vote call `wait`. If the leader itself stands, `lead` must cancel `\"election\"`. If a term has two leaders, compare their `Votes`.",
	},
	"failover": {
		"This check needs no new code. A heartbeat must restart a follower's election timeout, and never just stop it. The next election needs votes that are free again, and the old leader must return as a follower.",
		"In the debugger, step forward from the crash. If nobody stands, check that `hear` calls `wait`, and that only `lead` cancels `\"election\"`. If every candidate is refused, check that `notice` resets `s.VotedFor` to `raftelection.Nobody`. After the restart, the old leader's `Term` must rise with the first heartbeat, so `hear` must call `notice`.",
	},
	"partition": {
		"This check needs no new code. The smaller side must never collect three votes, however often it tries. After the partition heals, a leader must step down at any higher term, even in a request that it refuses.",
		"If the smaller side elects a leader, look at its `Votes` in the debugger: `stand` must reset them, and `count` must skip duplicates and old terms. Otherwise, go to the first message that brings the old leader a higher term. Each of `vote`, `count` and `hear` must call `notice` first. There, a leader must cancel `\"heartbeat\"` and call `wait` before its `Role` changes.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Everything depends on the term. If a message has a higher term than yours, adopt that term, clear your vote, and become a follower. Do that first for every message, in notice.",
	"A vote is granted if three things hold: the term is your current one, you have not voted for another server in it, and the candidate's log is at least as up to date as yours. Compare the terms of the last entries. Only if they are equal, compare the lengths.",
	"In save, call env.Disk().Put(\"hard\", s.Hard) and then env.Disk().Sync(). In load, call env.Disk().Get(\"hard\", &s.Hard). Save before you send a Vote, and before you send your own RequestVotes.",
	"Remember which servers have granted you their vote in this term, including yourself. Three votes out of five win the election. A leader has a heartbeat timer and no election timer. When it steps down, it is the other way round.",
	"In stand, become a candidate, add 1 to s.Term, and make your own ID both s.VotedFor and the only element of s.Votes. Then call wait, and sim.Broadcast a RequestVote with the results of s.last(). In hear, call notice; if the terms are then equal, become a follower and call wait.",
	`In lead, become the leader, cancel the timer "election", output Leader and call beat. In beat, sim.Broadcast a Heartbeat and call env.SetTimer("heartbeat", 50*ms). In notice, a leader cancels that timer and calls wait before it becomes a follower.`,
}
