package explore_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/export"
	"github.com/faultline-go/faultline/pkg/sim"
)

type Ask struct{}
type Grant struct{}

// voter has one vote, and does not write to its disk that it has given it.
type voter struct{ voted bool }

func (*voter) Start(sim.Env)         {}
func (*voter) Timer(sim.Env, string) {}
func (v *voter) Receive(env sim.Env, from sim.ID, _ any) {
	if !v.voted {
		v.voted = true
		env.Status("voted")
		env.Send(from, Grant{})
	}
}

// rival asks for the vote once, and leads if it gets it.
type rival struct{}

func (rival) Start(env sim.Env)                    { env.SetTimer("ask", time.Second) }
func (rival) Timer(env sim.Env, _ string)          { env.Send(0, Ask{}) }
func (rival) Receive(env sim.Env, _ sim.ID, _ any) { env.Status("leader") }

func oneLeader(w *sim.World) error {
	if w.Status(1) == "leader" && w.Status(2) == "leader" {
		return errors.New("ann and bob both lead")
	}
	return nil
}

var contest = explore.System{
	Config: func(seed uint64) sim.Config {
		return sim.Config{Nodes: 3, Seed: seed, Names: []string{"voter", "ann", "bob"},
			Link: sim.Link{Latency: sim.Exponential(10 * time.Millisecond), Loss: 0.1}}
	},
	New: func(id sim.ID) sim.Node {
		if id == 0 {
			return &voter{}
		}
		return rival{}
	},
	Run:     func(w *sim.World) error { return errors.Join(w.Run(5*time.Second).Err, oneLeader(w)) },
	Crashes: 2, Calm: 3 * time.Second,
}

// Find the crash that must come between two requests, and tell that run.
func ExampleSearch() {
	found, err := explore.Search(context.Background(), explore.Options{Runs: 1000, Aim: true}, contest)
	if err != nil {
		panic(err)
	}
	fmt.Println(found)

	story, err := explore.Story(found.Schedule, contest.New, oneLeader)
	if err != nil {
		panic(err)
	}
	story.Record = sim.Everything
	w, _ := sim.New(story, contest.New)
	w.Run(story.Budget.Time)
	export.Ladder(os.Stdout, w.Trace(), 30, 70)
	// Output:
	// 1 of 2 runs failed, the first with: ann and bob both lead
	// abstract states: 9, crashes: 4, operations answered: 0 of 0, runs stuck: 0
	// faults: crashes 4
	// requested, but in no run: lost messages
	// status leader: entered 3, taken over 1, final 3
	// status voted: entered 3, taken over 0, final 2
	//                   voter              ann               bob
	//           0s        ▲ starts          │                 │
	//           0s        │                 ▲ starts          │
	//           0s        │                 │                 ▲ starts
	//           1s        │                 ○ ask             │
	//           1s        │                 │                 ○ ask
	//      1.0106s        │◀─Ask{}────────────────────────────●
	//      1.0106s        ✗ crashes         │                 │
	//      1.0108s        ●─(sent before crash) Grant{}──────▶│
	//      1.0134s        ▲ starts          │                 │
	//      1.0247s        │◀─Ask{}──────────●                 │
	//      1.0345s        ●─Grant{}────────▶│                 │
	// Signs: ○ timer
}
