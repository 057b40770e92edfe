package sim

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// scribe writes to a new key every time, and puts the line of each action into its value.
type scribe struct{ written *[]string }

func reach(line int) int {
	if lines.Current != nil {
		lines.Current.Enter(lines.Place{Cell: 1, Line: line})
	}
	return line
}

func (s scribe) Start(env Env)        { env.SetTimer("write", ms) }
func (s scribe) Receive(Env, ID, any) {}
func (s scribe) Timer(env Env, _ string) {
	for range 4 {
		switch line := reach(1 + env.Rand().IntN(1000)); line % 5 {
		case 0:
			env.Send(1-env.ID(), line)
		case 1:
			env.Output(line)
		case 2:
			env.Disk().Sync()
		default:
			key := fmt.Sprint(env.ID(), " ", len(*s.written))
			*s.written = append(*s.written, key)
			env.Disk().Put(key, line)
		}
	}
	env.SetTimer("write", ms)
}

// Slow disks postpone effects, and crashes come between and within events.
func TestALogKnowsLinesAndLostWritesAndChangesNothing(t *testing.T) {
	causes, losses := 0, 0
	for seed := range uint64(60) {
		r := NewRand(seed)
		c := Config{Nodes: 2, Seed: seed, Record: Everything, Link: Link{Latency: Uniform(0, ms), Loss: 0.2}}
		c.Disk = DiskLaw{Write: Constant(time.Duration(seed%2) * ms / 3), Sync: Constant(time.Duration(seed%3) * ms), Torn: 0.3, Lie: 0.2}
		crash := Crash(5*ms+r.Duration(Uniform(0, 9*ms)), 0)
		if seed%4 < 2 {
			crash = CrashAfter(crash.At, 0, 1+r.IntN(4))
		}
		c.Faults = []Fault{crash}
		var written, unused []string
		plain := newWorld(t, c, func(ID) Node { return scribe{&unused} })
		plain.Run(50 * ms)
		w := newWorld(t, c, func(ID) Node { return scribe{&written} })
		log := lines.NewLog(w)
		log.Track = true
		w.Run(50 * ms)
		if w.Checksum() != plain.Checksum() || !reflect.DeepEqual(w.Trace(), plain.Trace()) || lines.Current != nil {
			t.Fatalf("seed %d: the log has changed the run", seed)
		}
		for i, e := range w.Trace().Events {
			if e.Kind == EventSend || e.Kind == EventOutput || e.Kind == EventWrite {
				if causes++; log.Causes[i].Line != e.Value {
					t.Fatalf("seed %d: line %d has caused %v", seed, log.Causes[i].Line, e)
				}
			}
		}
		var lost []string
		for _, l := range log.Losses {
			for _, write := range l.Writes {
				lost, losses = append(lost, write.Name), losses+1
			}
		}
		missing := slices.DeleteFunc(written, func(key string) bool { return key[0] != '0' || w.Disk(0).Get(key, new(int)) })
		if !slices.Equal(lost, missing) {
			t.Fatalf("seed %d: the log has lost %v, and the disk lacks %v", seed, lost, missing)
		}
	}
	if causes < 1000 || losses < 30 {
		t.Errorf("only %d events and %d lost writes were compared", causes, losses)
	}
}
