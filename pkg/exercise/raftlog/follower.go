package raftlog

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	servers = 5
	ms      = time.Millisecond
)

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes:  servers,
		Names:  []string{"S1", "S2", "S3", "S4", "S5"},
		Link:   sim.Link{Latency: sim.Uniform(2*ms, 10*ms)},
		Disk:   sim.DiskLaw{Torn: 1},
		Budget: sim.Budget{Events: 50_000},
	},
	Runs:  12,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "match", Points: 15, Play: match, Expect: "A follower accepts entries if its log contains the preceding entry with the same term, and refuses them otherwise."},
		{Name: "conflict", Points: 15, Play: conflict, Expect: "A follower deletes its own entries only where they conflict with the leader's, so an old message deletes nothing."},
		{Name: "apply", Points: 10, Play: apply, Expect: "A follower applies the entries that are committed and known to match the current leader's log, in order and exactly once."},
		{Name: "repair", Points: 15, Play: repair, Expect: "A leader makes every follower's log match its own within 1.5 seconds, wherever the logs diverge, and then sends only new entries."},
		{Name: "commit", Points: 15, Play: commit, Expect: "A leader applies an entry of its own term when three of five servers have it, and no sooner, and tells the others in its next messages."},
		{Name: "old-terms", Points: 15, Play: oldTerms, Expect: "A leader does not commit entries of earlier terms just because three servers have them. It commits them only together with an entry of its own term."},
		{Name: "together", Points: 15, Play: together, Expect: "Five servers apply the same commands in the same order and keep making progress, even if any one of them is cut off or crashes."},
	},
}

// entries returns one entry for each of the terms, with commands that tell them apart.
func entries(first int, terms ...uint64) (list []Entry) {
	for i, term := range terms {
		list = append(list, Entry{Term: term, Command: first + i})
	}
	return list
}

// match sends entries that fit the follower's log and others that do not. In the first term, the
// follower has voted for a loser, so an answer that holds this against the leader fails there.
func match(s *play.Stage) *play.Problem {
	h := startFollower(s)
	h.term++
	t := h.term
	h.askVote(h.actor(t+1), t)
	h.tell(AppendEntries{t, 0, 0, entries(10, 1, 1, 2), 0})
	h.tell(AppendEntries{t, 4 + s.Rand.Uint64N(2), 2, entries(60, t), 0})
	h.tell(AppendEntries{t - 1, 3, 2, entries(50, t-1), 0})
	h.solicit()
	h.tell(AppendEntries{t, 3, 2, entries(13, t), 0})
	h.tell(AppendEntries{t, 4, t, nil, 0})
	h.nextTerm()
	h.tell(AppendEntries{t + 1, 3, 1, entries(40, t+1), 0})
	h.solicit()
	h.nextTerm()
	h.tell(AppendEntries{t + 2, 1, t + 2, nil, 0})
	h.solicit()
	return s.Problem
}

// conflict sends the follower again what it has, and then entries of another leader, which
// conflict with its own. Empty messages ask what is in its log.
func conflict(s *play.Stage) *play.Problem {
	h := startFollower(s)
	t, log := h.term, entries(10, 1, 1, 2, 2, 2)
	h.tell(message(t, log, 0, 5, 0))
	for _, previous := range []int{0, 3} {
		h.tell(message(t, log, previous, 4-s.Rand.IntN(4-previous), 0))
		h.tell(AppendEntries{t, 6, log[previous].Term, nil, 0})
		h.tell(message(t, log, 5, 5, 0))
	}
	h.nextTerm()
	h.log = slices.Concat(log[:2], entries(12+s.Rand.IntN(2), t+1)) // half of the time, only the term differs
	h.tell(message(t+1, h.log, 2, 3, 0))
	h.tell(message(t+1, h.log, 3, 3, 0))
	h.tell(message(t+1, log, 5, 5, 0))
	return h.improvise()
}

// apply tells the follower what is committed. The two leaders have different entries at index 4.
func apply(s *play.Stage) *play.Problem {
	h := startFollower(s)
	t, log := h.term, entries(10, 1, 1, 2, 2)
	h.tell(message(t, log, 0, 4, 0))
	h.tell(message(t, log, 4, 4, 2))
	h.tell(message(t, log, 4, 4, 2))
	h.nextTerm()
	h.log, h.committed = slices.Concat(log[:3], entries(20, 3, 3, 3)), 6
	h.tell(message(t+1, h.log, 4+s.Rand.IntN(2), 6, 4)) // this does not fit its log
	h.tell(message(t+1, h.log, 3, 3, 4))
	h.tell(message(t+1, h.log, 2, 3, 4))
	h.tell(message(t+1, h.log, 3, 4, 4))
	h.tell(message(t+1, h.log, 4, 6, 6))
	h.improvise()
	return thenLarge(s, longFollower)
}

// thenLarge plays a scene with a long log as a new run, for one seed in twelve.
func thenLarge(s *play.Stage, scene func(*play.Stage)) *play.Problem {
	if !largecase.In(s.Config.Seed, 12) {
		return s.Problem
	}
	if s.Passed() {
		scene(s)
	}
	return s.Problem
}

// longLog returns many entries of one term, with consecutive commands.
func longLog(first int, term uint64) []Entry {
	return entries(first, slices.Repeat([]uint64{term}, largecase.Size)...)
}

// longFollower has a new leader replace all but the first of the follower's many entries, and
// then commit them with one message.
func longFollower(s *play.Stage) {
	h := startFollower(s)
	t := h.term
	h.tell(AppendEntries{t, 0, 0, longLog(1000, t), 0})
	h.tell(AppendEntries{t, largecase.Size, t, nil, 0})
	h.nextTerm()
	h.tell(AppendEntries{t + 1, 1, t, longLog(2000, t+1), 0})
	h.tell(AppendEntries{t + 1, largecase.Size + 1, t + 1, nil, largecase.Size + 1})
}
