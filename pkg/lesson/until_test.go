package lesson

import (
	"maps"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

type Retry struct{}

// retrier sends a message every hour, and outputs what it receives.
type retrier struct{}

func (r retrier) Start(env sim.Env) { r.Timer(env, "") }
func (retrier) Timer(env sim.Env, _ string) {
	sim.Broadcast(env, Retry{})
	env.SetTimer("retry", time.Hour)
}
func (retrier) Receive(env sim.Env, _ sim.ID, m any) { env.Output(m) }

func newRetrier(sim.ID) sim.Node { return retrier{} }

func listen(t *testing.T) *[]string {
	var said []string
	before := say
	warned.Clear()
	say = func(sentence string) { said = append(said, sentence) }
	t.Cleanup(func() { say = before })
	return &said
}

func TestAnUndecidedRunIsNoResult(t *testing.T) {
	said := listen(t)
	arrived := func(w *sim.World) bool { return len(w.Outputs()) > 0 }
	arrives := func(loss float64, seed uint64) bool {
		c := sim.Config{Nodes: 2, Seed: seed, Link: sim.Link{Loss: loss}, Budget: sim.Budget{Events: 5000}}
		return arrived(RunUntil(c, arrived, newRetrier))
	}
	share := Share([]float64{0.99, 1}, 10, arrives)
	spread := Spread([]float64{1}, 10, func(x float64, seed uint64) float64 { return One(arrives(x, seed)) })
	if share.Y[0] != 1 || !math.IsNaN(share.Y[1]) || !math.IsNaN(spread.Y[0]) || len(*said) != 2 {
		t.Errorf("the shares are %v and the mean is %v, with the warnings %q", share.Y, spread.Y, *said)
	}
	if !strings.Contains(strings.Join(*said, " "), "Its number of nodes is 2.") {
		t.Errorf("the warnings %q do not give the number of nodes", *said)
	}
	defer func() {
		if _, is := recover().(undecided); !is {
			t.Error("a single undecided run has given a result")
		}
	}()
	arrives(1, 1)
}

func TestACellExplainsItsGapsOnce(t *testing.T) {
	said := listen(t)
	endless := func(float64, uint64) bool {
		RunUntil(sim.Config{Nodes: 2, Budget: sim.Budget{Events: 100}}, nil, newRetrier)
		return true
	}
	Share([]float64{0.1, 0.2}, 3, endless)
	Spread([]float64{0.2, 0.3}, 3, func(x float64, seed uint64) float64 { return One(endless(x, seed)) })
	warnings := strings.Join(*said, "\n")
	for _, want := range []string{"x = 0.1,", "x = 0.2,", "x = 0.3,", "A larger Budget"} {
		if strings.Count(warnings, want) != 1 {
			t.Errorf("want %q once in:\n%s", want, warnings)
		}
	}
}

func TestAnOverriddenSettingGetsOneWarning(t *testing.T) {
	said := listen(t)
	c := sim.Config{Nodes: 2, Link: sim.Link{Loss: 0.5}, Clock: sim.Drift(sim.PPM)}
	c.Links, c.Clocks = []sim.LinkRule{{From: 0, To: 1}}, []sim.ClockRule{{Node: 0}}
	if Run(c, 0, newRetrier); len(*said) > 0 {
		t.Errorf("settings with an effect get the warnings %q", *said)
	}
	c.Links, c.Clocks = append(c.Links, sim.LinkRule{From: sim.Any, To: 0}), append(c.Clocks, sim.ClockRule{Node: 1})
	Run(c, 0, newRetrier)
	Run(c, 0, newRetrier)
	if len(*said) != 2 || !strings.Contains((*said)[0], "Config.Links") || !strings.Contains((*said)[1], "Config.Clocks") {
		t.Errorf("the warnings are %q", *said)
	}
}

func TestHelpersSkipCrashedNodesAndOtherOutputs(t *testing.T) {
	c := sim.Config{Nodes: 4, Names: Names(4, "S", "Ann"), Requests: Requests(1, 7, IDs(0, 2)...)}
	c.Faults = []sim.Fault{CutOff(0, 4, 0), sim.Crash(0, 3)}
	w := Run(c, time.Second, newRetrier)
	var reached []string
	for out := range Outputs[Retry](w) {
		reached = append(reached, c.Names[out.Node])
	}
	slices.Sort(reached)
	running := slices.Sorted(maps.Keys(maps.Collect(Running[retrier](w, 4))))
	if !slices.Equal(reached, []string{"S2", "S3"}) || !slices.Equal(running, IDs(0, 3)) || len(w.Outputs()) != 4 {
		t.Errorf("messages have reached %v, %v are running, and the outputs are %v", reached, running, w.Outputs())
	}
}
