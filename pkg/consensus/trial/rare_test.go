package trial_test

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// retiring stops serving at its third boot, which is known. It also loses writes to y.
type retiring struct{ boots int }

func (*retiring) Timer(sim.Env, string) {}

func (r *retiring) Start(env sim.Env) {
	env.Disk().Get("boots", &r.boots)
	r.boots++
	env.Disk().Put("boots", r.boots)
	env.Disk().Sync()
}

func (r *retiring) Receive(env sim.Env, client sim.ID, message any) {
	if r.boots > 2 {
		return
	}
	request, answer := message.(consensus.Request), consensus.Value{}
	put, writes := request.Command.(consensus.Put)
	if writes {
		env.Disk().Put(put.Key, put.Value)
	} else {
		env.Disk().Get(request.Command.(consensus.Get).Key, &answer.Value)
	}
	if put.Key != "y" {
		env.Disk().Sync()
	}
	env.Send(client, consensus.Reply{Op: request.Op, Answer: answer})
}

var retires = trial.Service{Servers: 1, Clients: 1, Operations: 8, Command: trial.Registers, New: func(sim.ID) sim.Node { return &retiring{} }}

func TestRareFindingIsKept(t *testing.T) {
	found, err := trial.Search(t.Context(), explore.Options{Runs: 500, Aim: true, All: true}, retires)
	if err != nil || len(found.Violations) != 2 {
		t.Fatal(found, err)
	}
	for _, v := range found.Violations {
		count := 0
		for _, f := range found.Failures {
			count += strings.Count(f.Err.Error(), v.Property+": violated")
		}
		if count != v.Runs || !strings.Contains(found.String(), fmt.Sprintf("\n%s failed in %d of them", v.Property, v.Runs)) {
			t.Errorf("%s failed in %d runs: %v", v.Property, count, found)
		}
		if r, err := trial.Replay(retires, v.Schedule); err != nil || !strings.Contains(fmt.Sprint(r.Err()), v.First.Err.Error()) {
			t.Errorf("found %v, replayed %v, %v", v.First.Err, r.Err(), err)
		}
	}
	known, rare := found.Violations[0], found.Violations[1]
	if r, err := trial.Story(retires, rare.Schedule, "linearizability"); err != nil || r.Violated() == nil || known.Runs < 10*rare.Runs {
		t.Error(r.Err(), err, found)
	}
	if !strings.Contains(known.First.Err.Error(), "Command:Get{") && !strings.Contains(known.First.Err.Error(), "Command:Put{") {
		t.Errorf("the command has no type: %v", known.First.Err)
	}
}

func TestProperties(t *testing.T) {
	s := retires
	s.Properties = []string{"linearizability"}
	found, err := trial.Search(t.Context(), explore.Options{Runs: 2000, Aim: true}, s)
	if err != nil || len(found.Violations) != 1 || found.Violations[0].Property != "linearizability" {
		t.Fatal(found, err)
	}
	if r, err := trial.Replay(s, found.Schedule); err != nil || len(r.Verdicts) != 1 || r.Violated() == nil {
		t.Error(r.Verdicts, err)
	}

	s.Properties = []string{"linearisability"}
	for _, s.Also = range []func(*sim.World) []check.Verdict{nil, func(*sim.World) []check.Verdict { return []check.Verdict{{Property: "mine", Outcome: check.Holds}} }} {
		_, searched := trial.Search(t.Context(), explore.Options{Runs: 10, Aim: true}, s)
		_, ran := trial.Run(s, 1)
		for _, err := range []error{searched, ran} {
			if !strings.Contains(fmt.Sprint(err), `"linearisability", by which no run is judged: choose from agreement`) {
				t.Error(err)
			}
		}
	}
	s.Properties = []string{"mine"}
	if found, err := trial.Search(t.Context(), explore.Options{Runs: 20, Aim: true}, s); err != nil || len(found.Failures) > 0 {
		t.Error(found, err)
	}
}

// safely returns a service of three copies of a server, judged by its safety properties.
func safely[T any, P interface {
	*T
	sim.Node
}](server T, command func(int, uint64) any) trial.Service {
	return trial.Service{Servers: 3, Command: command, Properties: []string{"agreement", "linearizability"}, New: func(sim.ID) sim.Node {
		fresh := server
		return P(&fresh)
	}}
}

var shapes = []struct {
	name    string
	service trial.Service
}{
	{"viewstamped/truncates", safely(viewstamped{truncates: true}, nil)},
	{"viewstamped/forgets", safely(viewstamped{forgets: true}, nil)},
	{"zab/early", safely(zab{early: true}, nil)},
	{"diskless/unstable", safely(diskless{unstable: true}, oneWriter)},
	{"diskless/wraps", safely(diskless{wraps: true}, oneWriter)},
	{"viewstamped/right", safely(viewstamped{}, nil)},
	{"zab/right", safely(zab{}, nil)},
	{"diskless/right", safely(diskless{}, oneWriter)},
}

var shapeRuns = flag.Int("runs", 10_000, "of each search in BenchmarkRareShapes")

// BenchmarkRareShapes counts the failures that a search finds without and with the tactics
// for rare shapes, and shrinks the first of the latter.
func BenchmarkRareShapes(b *testing.B) {
	for _, c := range shapes {
		for _, tactics := range []string{"common", "all"} {
			b.Run(c.name+"/"+tactics, func(b *testing.B) {
				if tactics == "common" {
					trial.WithoutRareVariants(b)
				}
				found, err := trial.Search(b.Context(), explore.Options{First: 1e6, Runs: *shapeRuns, Aim: true, All: true}, c.service)
				if err != nil || len(found.Failures) > 0 && strings.HasSuffix(c.name, "/right") {
					b.Fatal(found, err)
				}
				b.ReportMetric(float64(len(found.Failures)), "failures")
				b.ReportMetric(float64(found.Reached.Stuck), "stuck")
				if len(found.Failures) > 0 && tactics == "all" {
					before, _ := trial.Replay(c.service, found.Schedule)
					story, _ := trial.Story(c.service, found.Schedule, "")
					b.ReportMetric(float64(found.Failures[0].Seed-1e6+1), "first-run")
					b.ReportMetric(float64(before.World.Stats().Events), "events")
					b.ReportMetric(float64(story.World.Stats().Events), "story-events")
				}
			})
		}
	}
}

// TestDisklessBugsAreReal shows the two bugs of the held-out register with written schedules.
func TestDisklessBugsAreReal(t *testing.T) {
	const ms = time.Millisecond
	fast := sim.Link{Latency: sim.Constant(ms)}
	slow := func(from, to time.Duration, a, b sim.Group, delay time.Duration) []sim.Fault {
		return []sim.Fault{sim.SetLink(from*ms, a, b, sim.Link{Latency: sim.Constant(delay * ms)}), sim.SetLink(to*ms, a, b, fast)}
	}
	reboot := func(at time.Duration) []sim.Fault { return []sim.Fault{sim.Crash(at*ms, 1), sim.Restart(at*ms+1, 1)} }
	start := []sim.Fault{sim.Pause(0, 3), sim.Resume(200*ms, 3), sim.Partition(600*ms, sim.Group{2}, sim.Group{0, 1})}
	for _, c := range []struct {
		bug    diskless
		faults []sim.Fault
	}{
		{diskless{unstable: true}, slices.Concat(start, slow(200, 205, sim.Group{0}, sim.Group{2}, 50), reboot(210))},
		{diskless{wraps: true}, slices.Concat(start, reboot(10), slow(10, 20, sim.Group{0, 2}, sim.Group{1}, 500), slow(490, 520, sim.Group{1}, sim.Group{0, 2}, 500), reboot(500), reboot(505))},
	} {
		for i, server := range []diskless{c.bug, {}} {
			s := safely(server, nil)
			w, err := sim.New(sim.Config{Nodes: 3, Clients: 1, Link: fast, Faults: c.faults}, func(id sim.ID) sim.Node {
				if id < 3 {
					return s.New(id)
				}
				return &sim.Client{Operations: 2, Think: sim.Constant(500 * ms), Answer: consensus.Answered, Request: func(op uint64) any {
					return consensus.Request{Op: op, Command: oneWriter(int(op-1), op)}
				}}
			})
			if err != nil {
				t.Fatal(err)
			}
			w.Run(time.Second)
			if r := (trial.Report{Verdicts: s.Now(w, sim.Show)}); (r.Violated() != nil) != (i == 0) {
				t.Errorf("%+v: %v", server, r.Verdicts)
			}
		}
	}
}

// TestRareShapesAreFound uses the protocol that the tactics were tuned on.
func TestRareShapesAreFound(t *testing.T) {
	sample.Slow(t)
	for _, c := range sample.Of(t, shapes[:2]) {
		found, err := trial.Search(t.Context(), explore.Options{First: 1e6, Runs: 5000, Aim: true}, c.service)
		if err != nil || len(found.Failures) == 0 {
			t.Fatal(c.name, found, err)
		}
		story, err := trial.Story(c.service, found.Schedule, "")
		if err != nil || story.Violated() == nil || story.World.Stats().Events > 120 {
			t.Error(c.name, story.Err(), err, story.World.Stats())
		}
	}
}
