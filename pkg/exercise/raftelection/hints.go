package raftelection

var hints = []string{
	"Everything depends on the term. If a message has a higher term than yours, adopt that term, clear your vote, and become a follower. Do that first for every message, in notice.",
	"A vote is granted if three things hold: the term is your current one, you have not voted for another server in it, and the candidate's log is at least as up to date as yours. Compare the terms of the last entries. Only if they are equal, compare the lengths.",
	"In save, call env.Disk().Put(\"hard\", s.Hard) and then env.Disk().Sync(). In load, call env.Disk().Get(\"hard\", &s.Hard). Save before you send a Vote, and before you send your own RequestVotes.",
	"Remember which servers have granted you their vote in this term, including yourself. Three votes out of five win the election. A leader has a heartbeat timer and no election timer. When it steps down, it is the other way round.",
	"In stand, become a candidate, add 1 to s.Term, and make your own ID both s.VotedFor and the only element of s.Votes. Then call wait, and sim.Broadcast a RequestVote with the results of s.last(). In hear, call notice; if the terms are then equal, become a follower and call wait.",
	`In lead, become the leader, cancel the timer "election", output Leader and call beat. In beat, sim.Broadcast a Heartbeat and call env.SetTimer("heartbeat", 50*ms). In notice, a leader cancels that timer and calls wait before it becomes a follower.`,
}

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
