package exercise

import (
	"errors"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

type sends struct{ Idle }

func (sends) Start(env sim.Env) {
	for i := range 3 {
		env.Send(1-env.ID(), numbered{int(env.ID())*3 + i})
	}
}

func (sends) Receive(env sim.Env, _ sim.ID, m any) { env.Output(m) }

type numbered struct{ N int }

// scheduled is the order in which a function lets six messages arrive.
func scheduled(t *testing.T, next func([]int) int) (order []int, stop sim.Stop) {
	t.Helper()
	w, err := sim.New(sim.Config{Nodes: 2, Timing: sim.Timing{Model: sim.Asynchronous, Fair: 7}}, func(sim.ID) sim.Node { return sends{} })
	if err != nil {
		t.Fatal(err)
	}
	s := Submission{Codes: Codes{"Next": CodeOf("Next", next)}}
	err = w.Oppose(Scheduling(s, "Next", func(pending []sim.Pending) (list []int) {
		for _, p := range pending {
			list = append(list, p.Value.(numbered).N)
		}
		return list
	}))
	if err != nil {
		t.Fatal(err)
	}
	stop = w.RunUntil(nil)
	for _, o := range w.Outputs() {
		order = append(order, o.Value.(numbered).N)
	}
	return order, stop
}

func TestSchedulingAsksTheFunction(t *testing.T) {
	order, stop := scheduled(t, func(list []int) int { return len(list) - 1 })
	if want := []int{5, 4, 3, 2, 1, 0}; len(order) != 6 || order[0] != want[0] || order[5] != want[5] || errors.Is(stop.Err, sim.ErrUnfair) {
		t.Errorf("%v %v", order, stop)
	}
}

func TestSchedulingRefusesWhatIsNotThere(t *testing.T) {
	defer func() {
		if f, ok := recover().(Failure); !ok || !strings.Contains(f.Message, "Next returned 6, but 6 messages are in flight") {
			t.Errorf("%+v", f)
		}
	}()
	scheduled(t, func(list []int) int { return len(list) })
}
