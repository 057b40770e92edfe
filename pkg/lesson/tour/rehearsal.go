package tour

import (
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// rehearsalSteps keeps a rehearsal short enough to be shown as a scene.
const rehearsalSteps = 2500

// rehearse runs a world off stage until done returns true, or for the given time at most.
// A node's panic only ends the rehearsal, because the run on the stage will report it.
func rehearse(
	c sim.Config, newNode func(sim.ID) sim.Node, limit time.Duration, done func(*sim.World) bool,
) *sim.World {
	c.Budget = sim.Budget{Events: rehearsalSteps, Time: limit}
	w, err := sim.New(c, newNode)
	if err != nil {
		panic(err)
	}
	w.RunUntil(done)
	return w
}

// never is the condition for a rehearsal that runs to its end.
func never(*sim.World) bool { return false }

// latestOutput returns the latest value of one type that a node has output.
func latestOutput[T any](w *sim.World, id sim.ID) (latest T, found bool) {
	for _, out := range w.Outputs() {
		if value, ok := out.Value.(T); ok && out.Node == id {
			latest, found = value, true
		}
	}
	return latest, found
}

// typeLabel names a message after its type, such as "proposal".
func typeLabel(message any) string {
	name := fmt.Sprintf("%T", message)
	return strings.ToLower(name[strings.LastIndex(name, ".")+1:])
}

// throughEnv is a node that acts on the world through another Env than its own.
type throughEnv struct {
	Node sim.Node
	wrap func(sim.Env) sim.Env
}

func (t throughEnv) Start(env sim.Env)              { t.Node.Start(t.wrap(env)) }
func (t throughEnv) Timer(env sim.Env, name string) { t.Node.Timer(t.wrap(env), name) }

func (t throughEnv) Receive(env sim.Env, from sim.ID, message any) {
	t.Node.Receive(t.wrap(env), from, message)
}
