package task

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// counter outputs one more than it began with, and panics on any message.
type counter struct {
	exercise.Idle
	n int
}

func (c *counter) Start(env sim.Env) {
	c.n++
	env.Output(c.n)
}

func (c *counter) Receive(sim.Env, sim.ID, any) { panic("surprise") }

func double(n int) int { return 2 * n }

func TestTheChecksOwnNodesShareNoFields(t *testing.T) {
	report := Check{Name: "a", Points: 3, Run: func(t *T) error {
		outputs := t.Run(sim.Config{Nodes: 3}, time.Second, &counter{n: 1}, &counter{n: 3}).Outputs()
		for _, out := range outputs {
			if out.Value != Call(t, double, min(int(out.Node)+1, 2)) {
				return Wrong(out, "it is %v", out.Value)
			}
		}
		if len(outputs) != 3 {
			return errors.New("an output is missing")
		}
		return nil
	}}.Try(double)
	if report.Score() != 3 {
		t.Error(report.Results[0].Message)
	}
}

func TestANodesPanicFailsTheCheck(t *testing.T) {
	report := Check{Name: "a", Points: 3, Run: func(t *T) error {
		t.Run(sim.Config{Nodes: 1, Requests: []sim.Request{{Message: 1}}}, time.Second, new(counter))
		return nil
	}}.Try(new(counter))
	if r := report.Results[0]; r.Passed || !strings.Contains(r.Message, "surprise") {
		t.Error(r.Message)
	}
}
