package simtest_test

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type Ask struct{}
type Grant struct{}

// voter has one vote. Unless it is careful, it does not write to its disk that it has given it.
type voter struct{ careful, voted bool }

func (v *voter) Start(env sim.Env)   { env.Disk().Get("voted", &v.voted) }
func (*voter) Timer(sim.Env, string) {}
func (v *voter) Receive(env sim.Env, from sim.ID, _ any) {
	if v.voted {
		return
	}
	v.voted = true
	if v.careful {
		env.Disk().Put("voted", true)
		env.Disk().Sync()
	}
	env.Send(from, Grant{})
}

// candidate asks for the vote once, and leads if it gets it.
type candidate struct{}

func (candidate) Start(env sim.Env)                    { env.SetTimer("ask", time.Second) }
func (candidate) Timer(env sim.Env, _ string)          { env.Send(0, Ask{}) }
func (candidate) Receive(env sim.Env, _ sim.ID, _ any) { env.Output("leader") }

func election(careful bool) simtest.Spec {
	return simtest.Spec{
		Nodes: 3,
		Names: []string{"voter", "Ann", "Ben"},
		New: func(id sim.ID) sim.Node {
			if id == 0 {
				return &voter{careful: careful}
			}
			return candidate{}
		},
		Faults: simtest.Faults{Crashes: 1, Exempt: sim.Group{1, 2}},
		Invariant: func(s simtest.State) error {
			if len(s.Outputs()) > 1 {
				return errors.New("there are two leaders")
			}
			return nil
		},
	}
}

// In a test, write simtest.Check(t, spec) instead.
func Example() {
	spec := election(false)
	spec.Exhaustive = &simtest.Bounds{}
	result, err := simtest.Search(context.Background(), spec)
	if err != nil {
		panic(err)
	}
	fmt.Println(result)
	// Output:
	// a shortest run that fails has 10 events, and was found among 64 states
	// the invariant is violated: there are two leaders
	//
	//  1. Ann handles its timer "ask", and sends Ask{}.
	//  2. voter receives Ask{} from Ann, and sends Grant{}.
	//  3. voter crashes, and later restarts.
	//  4. Ben handles its timer "ask", and sends Ask{}.
	//  5. voter receives Ask{} from Ben, and sends Grant{}.
	//  6. Ann receives Grant{} from voter, and outputs leader.
	//  7. Ben receives Grant{} from voter, and outputs leader.
	//  8. The invariant is violated: there are two leaders.
	//
	// Messages and timers may take any time in this run, so its times show only the order of events.
	//
	//                       voter                          Ann                           Ben
	//           0s            ▲ starts                      │                             │
	//           0s            │                             ▲ starts                      │
	//           0s            │                             │                             ▲ starts
	//          1ms            │                             ○ ask                         │
	//          2ms            │◀─Ask{}──────────────────────●                             │
	//          3ms            ✗ crashes                     │                             │
	//          4ms            ▲ starts                      │                             │
	//          5ms            │                             │                             ○ ask
	//          6ms            │◀─Ask{}────────────────────────────────────────────────────●
	//          7ms            ●─Grant{}────────────────────▶│ (sent before crash)         │
	//          7ms            │                             ◆ leader                      │
	//          8ms            ●─Grant{}──────────────────────────────────────────────────▶│
	//          8ms            │                             │                             ◆ leader
	// Signs: ○ timer, ◆ output
}
