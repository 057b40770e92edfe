package raftlog

import (
	"fmt"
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
	Runs: 12,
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

// startFollower makes S1 a follower of actors, and chooses their term.
func startFollower(s *play.Stage) (actors []sim.ID, term uint64) {
	s.Talk("Server", &play.Cast{})
	return s.Others(), 5 + s.Rand.Uint64N(20)
}

// match sends S1 entries that fit its log and others that do not.
func match(s *play.Stage) *play.Problem {
	p, t := startFollower(s)
	expect(s, p[0], AppendEntries{t, 0, 0, entries(10, 1, 1, 2), 0}, Appended{t, true, 3}, "timid", "every log matches at index 0")
	expect(s, p[0], AppendEntries{t, 5, 2, entries(60, t), 0}, refusal(t, 5), "short", "it has only 3 entries")
	expect(s, p[1], AppendEntries{t - 1, 3, 2, entries(50, t-1), 0}, refusal(t, 0), "obsolete", "a later term has begun")
	expect(s, p[0], AppendEntries{t, 3, 2, entries(13, t), 0}, Appended{t, true, 4}, "lost", "it had confirmed entry 3, which is from term 2")
	expect(s, p[0], AppendEntries{t, 4, t, nil, 0}, Appended{t, true, 4}, "lost", "it has just confirmed that entry")
	expect(s, p[2], AppendEntries{t + 1, 3, 1, entries(40, t+1), 0}, refusal(t+1, 3), "unlike", "its entry 3 is from term 2")
	expect(s, p[3], AppendEntries{t + 2, 1, t + 2, nil, 0}, refusal(t+2, 1), "unlike", "its entry 1 is from term 1")
	return s.Problem
}

// conflict sends S1 again what it has, and then entries of another leader, which
// conflict with its own. Empty messages ask what is in its log.
func conflict(s *play.Stage) *play.Problem {
	p, t := startFollower(s)
	old := 1 + s.Rand.Uint64N(3)
	expect(s, p[0], AppendEntries{t, 0, 0, entries(10, 1, 1, 2, 2, 2), 0}, Appended{t, true, 5}, "timid", "every log matches at index 0")
	expect(s, p[0], AppendEntries{t, 0, 0, entries(10, 1, 1, 2)[:old], 0}, Appended{t, true, old}, "miscount", fmt.Sprintf("this message covers its log only up to entry %d", old))
	expect(s, p[0], AppendEntries{t, 6, 1, nil, 0}, refusal(t, 6), "twice", "it had received only 5 entries, some of them twice")
	expect(s, p[0], AppendEntries{t, 5, 2, nil, 0}, Appended{t, true, 5}, "eager", "it had confirmed that entry, and only an old message has arrived since")
	expect(s, p[0], AppendEntries{t, 3, 2, entries(13, 2), 0}, Appended{t, true, 4}, "timid", "its entry 3 is from term 2")
	expect(s, p[0], AppendEntries{t, 6, 2, nil, 0}, refusal(t, 6), "twice", "it had received only 5 entries, some of them twice")
	expect(s, p[0], AppendEntries{t, 5, 2, nil, 0}, Appended{t, true, 5}, "eager", "it had confirmed that entry, and only an old message has arrived since")
	expect(s, p[1], AppendEntries{t + 1, 2, 1, entries(20, t+1), 0}, Appended{t + 1, true, 3}, "timid", "its entry 2 is from term 1")
	expect(s, p[1], AppendEntries{t + 1, 3, t + 1, nil, 0}, Appended{t + 1, true, 3}, "stubborn", "it had confirmed the new leader's entry 3")
	expect(s, p[1], AppendEntries{t + 1, 5, 2, nil, 0}, refusal(t+1, 5), "leftover", "the new leader's entry 3 has replaced its own entry 3 and all later ones")
	followLeaders(s, t+1, append(entries(10, 1, 1), entries(20, t+1)...), 0)
	return s.Problem
}

// apply tells S1 what is committed. The two leaders have different entries at index 4.
func apply(s *play.Stage) *play.Problem {
	p, t := startFollower(s)
	s.Ask(p[0], AppendEntries{t, 0, 0, entries(10, 1, 1, 2, 2), 0})
	expectApplied(s, "hasty", "nothing is committed")
	for range 2 {
		s.Ask(p[0], AppendEntries{t, 4, 2, nil, 2})
		expectApplied(s, "hasty", "exactly 2 entries are committed", 10, 11)
	}
	s.Ask(p[1], AppendEntries{t + 1, 3, 2, nil, 4})
	s.Ask(p[1], AppendEntries{t + 1, 2, 1, entries(12, 2), 4})
	expectApplied(s, "unconfirmed", "exactly 3 of its entries are known to match the new leader's committed ones", 10, 11, 12)
	s.Ask(p[1], AppendEntries{t + 1, 3, 2, entries(20, 3), 4})
	expectApplied(s, "unconfirmed", "4 entries are committed, and the new leader has sent the last of them", 10, 11, 12, 20)
	s.Ask(p[1], AppendEntries{t + 1, 4, 3, entries(21, 3, 3), 6})
	expectApplied(s, "unconfirmed", "6 entries are committed, and the new leader has sent the last of them", 10, 11, 12, 20, 21, 22)
	followLeaders(s, t+1, append(entries(10, 1, 1, 2), entries(20, 3, 3, 3)...), 6)
	large(s, longFollower)
	return s.Problem
}

// large plays a scene with a long log as a new run, for one seed in twelve.
func large(s *play.Stage, scene func(*play.Stage)) {
	if !largecase.In(s.Config.Seed, 12) || s.Failed() {
		return
	}
	if scene(s); s.Problem != nil {
		s.Problem.Kind = "long log"
	}
}

// longLog returns many entries of one term, with consecutive commands.
func longLog(first int, term uint64) []Entry {
	return entries(first, slices.Repeat([]uint64{term}, largecase.Size)...)
}

// longFollower has a new leader replace all but the first of S1's many entries, and then
// commit them with one message.
func longFollower(s *play.Stage) {
	p, t := startFollower(s)
	old, replacement := longLog(1000, t), longLog(2000, t+1)
	s.Ask(p[0], AppendEntries{t, 0, 0, old, 0})
	expect(s, p[0], AppendEntries{t, largecase.Size, t, nil, 0}, Appended{t, true, largecase.Size}, "", fmt.Sprintf("it has received %d entries in one message", largecase.Size))
	s.Ask(p[1], AppendEntries{t + 1, 1, t, replacement, 0})
	expect(s, p[1], AppendEntries{t + 1, largecase.Size + 1, t + 1, nil, largecase.Size + 1}, Appended{t + 1, true, largecase.Size + 1}, "", fmt.Sprintf("the new leader has sent it %d entries to follow entry 1", largecase.Size))
	expectAllApplied(s, slices.Concat(old[:1], replacement))
}
