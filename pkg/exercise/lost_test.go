package exercise_test

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// writer handles every message by calling write.
type writer struct {
	exercise.Idle
	write func(disk sim.Disk, n int)
}

func (w writer) Receive(env sim.Env, _ sim.ID, message any) { w.write(env.Disk(), message.(add).N) }

// crashWriter gives a writer the numbers 1 to 3, and crashes it with each: after so many
// effects, or after the event if that is 0. The check fails unless the disk is intact in the end.
func crashWriter(write func(sim.Disk, int), effects int, intact func(sim.Stored) bool) string {
	crashes := func(s *play.Stage) *play.Problem {
		s.Student = 0
		s.Talk("Writer", &play.Cast{})
		s.Run(time.Millisecond)
		for n := 1; n <= 3; n++ {
			if effects > 0 {
				s.Apply(sim.Fault{Kind: sim.FaultCrash, Effects: effects, Kept: new(effects)})
			}
			s.Request(0, add{n})
			s.Run(9 * time.Millisecond)
			s.Apply(sim.Fault{Kind: sim.FaultCrash, Kept: new(0)})
			s.Restart(0)
			s.Run(time.Millisecond)
		}
		if intact(s.Disk(0)) {
			return nil
		}
		return play.Wrong(s.Now(), "damaged", "It failed.")
	}
	c := play.Repertoire{Config: sim.Config{Nodes: 1}, Runs: 1, Scenarios: []play.Scenario{{Play: crashes}}}.Checks()[0]
	nodes := exercise.Nodes{"Writer": func() sim.Node { return writer{write: write} }}
	return c.Judge(exercise.Submission{Nodes: nodes}, exercise.Options{}).Happened
}

func TestALostWriteIsNamedOnlyIfItCausesTheFailure(t *testing.T) {
	unsynced := func(disk sim.Disk, n int) { disk.Put([]string{"a", "b", "c"}[n-1], n) }
	inTwoParts := func(disk sim.Disk, n int) {
		disk.Put("a", n)
		disk.Put("b", n)
		disk.Sync()
	}
	has := func(key string) func(sim.Stored) bool {
		return func(disk sim.Stored) bool { return disk.Get(key, new(int)) }
	}
	for name, c := range map[string]struct{ got, want string }{
		"the first loss":  {crashWriter(unsynced, 0, has("a")), ` When n0 crashed at 10ms, it lost a write to "a" that was not yet synced.`},
		"the second loss": {crashWriter(unsynced, 0, has("b")), ` When n0 crashed at 20ms, it lost a write to "b" that was not yet synced.`},
		"the last loss":   {crashWriter(unsynced, 0, has("c")), ` When n0 crashed at 30ms, it lost a write to "c" that was not yet synced.`},
		"another cause":   {crashWriter(unsynced, 0, has("d")), ""},
		"an interruption": {
			crashWriter(inTwoParts, 1, has("b")),
			` When n0 crashed at 21ms, it kept only a part of one event's writes: it stored "a", but lost a write to "b" that was not yet synced.`,
		},
	} {
		if want := "It failed." + c.want; c.got != want {
			t.Errorf("%s: got %q, want %q", name, c.got, want)
		}
	}
}

// Sparing the later crash, of another process, would also end this failure.
func TestTheProcessAtFaultIsTheFirstSuspect(t *testing.T) {
	crashes := func(s *play.Stage) *play.Problem {
		s.Open(nil, func(sim.ID) string { return "Writer" })
		s.Run(time.Millisecond)
		for _, id := range []sim.ID{1, 0} {
			s.Request(id, add{1})
			s.Run(9 * time.Millisecond)
			s.Apply(sim.Fault{Kind: sim.FaultCrash, Node: id, Kept: new(0)})
		}
		if s.Disk(0).Get("a", new(int)) || s.Disk(1).Get("a", new(int)) {
			return nil
		}
		return play.Wrong(s.Now(), "damaged", "It failed.").Blame(1, play.LastStep)
	}
	c := play.Repertoire{Config: sim.Config{Nodes: 2}, Runs: 1, Scenarios: []play.Scenario{{Play: crashes}}}.Checks()[0]
	nodes := exercise.Nodes{"Writer": func() sim.Node { return writer{write: func(disk sim.Disk, n int) { disk.Put("a", n) }} }}
	got := c.Judge(exercise.Submission{Nodes: nodes}, exercise.Options{}).Happened
	if want := `It failed. When n1 crashed at 10ms, it lost a write to "a" that was not yet synced.`; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// announcer saves a number and tells process 1 about it.
type announcer struct {
	exercise.Idle
	sendsFirst bool
}

func (a announcer) Receive(env sim.Env, from sim.ID, message any) {
	if from != sim.Outside {
		return
	}
	if a.sendsFirst {
		env.Send(1, message)
	}
	env.Disk().Put("a", 1)
	env.Disk().Sync()
	env.Send(1, message)
}

func TestALostWriteAfterASendPointsToTheirOrder(t *testing.T) {
	crashes := func(s *play.Stage) *play.Problem {
		s.Open(nil, func(sim.ID) string { return "Announcer" })
		s.Run(time.Millisecond)
		s.Apply(sim.Fault{Kind: sim.FaultCrash, Effects: 1, Kept: new(0)})
		s.Request(0, add{1})
		s.Run(9 * time.Millisecond)
		if s.Disk(0).Get("a", new(int)) {
			return nil
		}
		return play.Wrong(s.Now(), "damaged", "It failed.")
	}
	c := play.Repertoire{Config: sim.Config{Nodes: 2}, Runs: 1, Scenarios: []play.Scenario{{Play: crashes}}}.Checks()[0]
	for _, sendsFirst := range []bool{false, true} {
		nodes := exercise.Nodes{"Announcer": func() sim.Node { return announcer{sendsFirst: sendsFirst} }}
		got := c.Judge(exercise.Submission{Nodes: nodes}, exercise.Options{}).Message
		if !strings.Contains(got, "lost a write") || strings.Contains(got, "before you send") != sendsFirst {
			t.Errorf("sendsFirst is %v, and the message is %q", sendsFirst, got)
		}
	}
}
