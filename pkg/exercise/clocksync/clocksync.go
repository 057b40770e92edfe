// Package clocksync is the exercise 04a-clock-sync: estimate from a few
// exchanges with a time server how wrong a clock is, and how wrong the estimate
// may be; then keep a drifting clock right without ever setting it at once.
//
// An [Exchange] is a question and its answer as four readings of clocks. The
// function Estimate makes an [Offset] of some of them. A Keeper sends [Ask] to
// the process [Server] and gets [Tell]; it corrects its clock with Env.Adjust.
// [Check] judges both.
package clocksync

import (
	_ "embed"

	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Server is the ID of the time server, whose clock is right.
const Server sim.ID = 0

// Least is how long a message takes at least, one way.
const Least = time.Millisecond

// Close is how far a Keeper's clock may be off.
const Close = 5 * time.Millisecond

// Exchange is a question and its answer: asked at T1 and answered at T4 by the
// asker's clock; the question came at T2 and the answer left at T3 by the
// server's.
type Exchange struct{ T1, T2, T3, T4 time.Duration }

// Samples are what Estimate is given: at least one exchange, and the smallest
// delay of one way.
type Samples struct {
	Exchanges []Exchange
	Least     time.Duration
}

// Offset is what Estimate returns: add By to the asker's clock, and it is at
// most Bound off.
type Offset struct{ By, Bound time.Duration }

// String is By ± Bound.
func (o Offset) String() string { return fmt.Sprintf("%v ± %v", o.By, o.Bound) }

// Ask goes from a Keeper to the Server.
type Ask struct{ T1 time.Duration }

// Tell is the Server's answer: T1 as it was in the Ask.
type Tell struct{ T1, T2, T3 time.Duration }

// Idle does nothing. Embed it, and write the methods one by one.
type Idle = exercise.Idle

func init() { sim.Messages(Ask{}, Tell{}) }

//go:embed mistakes.json
var mistakes []byte

// Exercise is the exercise as data.
var Exercise = &exercise.Exercise{
	Name:      "04a-clock-sync",
	Title:     "Setting a clock right",
	Package:   "github.com/faultline-go/faultline/pkg/exercise/clocksync",
	Roles:     []string{"Keeper"},
	Functions: []exercise.Function{exercise.Declare[Samples, Offset]("Estimate")},
	Checks:    checks,
	Mistakes:  exercise.Known(mistakes),
	Hints: []string{
		"Draw two lines, the asker's and the server's, and the two messages between them. Which differences of the four readings contain the offset, and with which sign?",
		"T2−T1 is the offset plus the delay of the question. T3−T4 is the offset minus the delay of the answer. Half of their sum is By. Both delays together are (T4−T1)−(T3−T2), and each is at least Least.",
		"The error of one exchange is at most half of both delays together, minus Least. So believe the exchange with the smallest delay.",
		"A Keeper asks a few times a second, even if no answer came, and collects exchanges until Estimate's Bound is small. Then it adjusts the clock by By, slowly. It forgets the exchanges, since they measured the clock before the correction, and asks again when the correction is over.",
	},
}

// Check judges the type of keeper, such as new(Keeper), and the function.
// Without names it runs all checks, else those named.
func Check(keeper sim.Node, estimate func(Samples) Offset, names ...string) check.Report {
	return Exercise.Try(exercise.Submission{
		Nodes: Exercise.Nodes(keeper),
		Codes: exercise.Codes{"Estimate": exercise.CodeOf("Estimate", estimate)},
	}, exercise.Options{Only: names})
}

// Run is the first minute of one run of the check of that name, "close" or "storm",
// and how far Ann's clock was ahead every 10 ms.
func Run(name string, seed uint64, keeper sim.Node) (trace *sim.Trace, ahead []time.Duration) {
	link := calm
	if name == "storm" {
		link = storm
	}
	watched := play.Repertoire{Config: repertoire.Config, Scenarios: []play.Scenario{{Name: name, Play: func(s *play.Stage) *play.Problem {
		return watch(s, link, time.Minute, func() *play.Problem {
			ahead = append(ahead, s.ClockOf(1)-s.Now())
			return nil
		})
	}}}}
	return watched.Trace(name, seed, Exercise.Nodes(keeper)), ahead
}
