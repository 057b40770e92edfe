package experiment

import (
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

var repair = &Experiment{
	Name:  "repair",
	About: "Copies of some data fail at random, and each failed copy is restored from another, until the last copy is lost.",
	Runs:  1000,
	Params: []Param{
		{Name: "copies", Kind: Integer, Default: 2, Min: 1, Max: 5, About: "How many copies there are."},
		{Name: "failure_rate", Unit: "per h", Default: .001, Min: 1e-6, Max: 1000, About: "How often a copy fails; the time to failure is exponentially distributed."},
		{Name: "repair_rate", Unit: "per h", Default: .1, Max: 1000, About: "How fast a failed copy is replaced: one divided by the mean repair time. 0: never."},
		{Name: "repair_law", Kind: Choice, Choices: []string{"exponential", "constant"}, About: "The distribution of the repair time."},
		{Name: "most_failures", Kind: Integer, Default: 1_000_000, Min: 1, Max: 100_000_000, About: "Limits the length of a run: it stops with an error if the data is not lost within 1000 + 20 × most_failures events."},
	},
	Metrics: []Metric{
		{Name: "time_to_loss", Unit: "h", About: "When the data is lost."},
		{Name: "failures", About: "How many copies failed, the last one included."},
	},
	Perform: performRepair,
}

type (
	copyWanted struct{}
	copyGiven  struct{}
	// copyHeld is the output of a keeper that has got or lost its copy.
	copyHeld struct{ Is bool }
)

func init() { sim.Messages(copyWanted{}, copyGiven{}, copyHeld{}) }

// keeper holds a copy. One hour of the experiment is one second of simulated
// time; otherwise the time to loss with fast repair would overflow a Duration.
type keeper struct {
	fails, repairs sim.Law
	mends          bool
	has            bool
}

func (k *keeper) Start(env sim.Env) { k.take(env) }

func (k *keeper) take(env sim.Env) {
	k.has = true
	env.SetTimer("fail", env.Rand().Duration(k.fails))
}

func (k *keeper) Timer(env sim.Env, name string) {
	if name == "replace" {
		sim.Broadcast(env, copyWanted{})
		return
	}
	k.has = false
	env.Output(copyHeld{false})
	if k.mends {
		env.SetTimer("replace", env.Rand().Duration(k.repairs))
	}
}

func (k *keeper) Receive(env sim.Env, from sim.ID, message any) {
	switch {
	case message == copyWanted{} && k.has:
		env.Send(from, copyGiven{})
	case message == copyGiven{} && !k.has:
		env.Output(copyHeld{true})
		k.take(env)
	}
}

func performRepair(t *Trial) error {
	copies := t.Int("copies")
	fails, repairs := sim.Exponential(hours(1/t.Number("failure_rate"))), sim.Law{}
	mends := t.Number("repair_rate") > 0
	if mean := hours(1 / max(t.Number("repair_rate"), 1e-9)); t.Choice("repair_law") == "constant" {
		repairs = sim.Constant(mean)
	} else if mends {
		repairs = sim.Exponential(mean)
	}
	w := Must(t.World(sim.Config{Nodes: copies, Budget: sim.Budget{Events: 1000 + 20*uint64(t.Int("most_failures"))}},
		func(sim.ID) sim.Node { return &keeper{fails: fails, repairs: repairs, mends: mends} }))
	held, failures, read := copies, 0, 0
	stop := w.RunUntil(func(w *sim.World) bool {
		for ; read < len(w.Outputs()); read++ {
			if w.Outputs()[read].Value == (copyHeld{true}) {
				held++
			} else {
				held, failures = held-1, failures+1
			}
		}
		return held == 0
	})
	if stop.Why != sim.Met {
		return stop.Err
	}
	t.Measure("time_to_loss", w.Now().Seconds())
	t.Measure("failures", float64(failures))
	return nil
}

// hours converts hours of the experiment to simulated time, in which each lasts
// a second.
func hours(h float64) time.Duration { return time.Duration(math.Round(h * float64(time.Second))) }
