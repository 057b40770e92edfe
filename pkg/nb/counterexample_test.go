package nb

import (
	"errors"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/janpfeifer/gonb/gonbui/protocol"
)

// gullible outputs the first sender that it hears from.
type gullible struct{ Heard []sim.ID }

func (g *gullible) Start(env sim.Env)     { sim.Broadcast(env, "me") }
func (g *gullible) Timer(sim.Env, string) {}
func (g *gullible) Receive(env sim.Env, from sim.ID, _ any) {
	if g.Heard = append(g.Heard, from); len(g.Heard) == 1 {
		env.Output(int(from))
	}
}

// displayed returns the last output that show sends to a kernel.
func displayed(t *testing.T, show func()) (data map[protocol.MIMEType]any) {
	t.Helper()
	was, send := inNotebook, Send
	defer func() { inNotebook, Send = was, send }()
	inNotebook, Send = true, func(d *protocol.DisplayData) error {
		if d != nil {
			data = d.Data
		}
		return nil
	}
	show()
	return data
}

func TestCounterexample(t *testing.T) {
	newNode := func(sim.ID) sim.Node { return &gullible{} }
	v, err := explore.States(t.Context(), sim.Config{Nodes: 3}, newNode, explore.Space{Holds: func(s explore.State) error {
		if node, _ := s.Node(0).(*gullible); node != nil && len(node.Heard) > 1 && node.Heard[0] == 2 {
			return errors.New("n2 came first")
		}
		return nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	recording, _ := displayed(t, func() { Counterexample(v.Schedule, newNode, v.Err) })[live.ClusterMIME].(string)
	if !strings.Contains(recording, "[n2, n1]") || !strings.Contains(recording, "n2 came first") {
		t.Errorf("%v is shown as %s", v, recording)
	}
	if out, code := capture(t, func() { Counterexample(sim.Config{}, newNode, nil) }); code != -1 || !strings.Contains(out, "no counterexample") {
		t.Errorf("without a failure, it says %q", out)
	}
}

func TestStepsArePlayed(t *testing.T) {
	data := displayed(t, func() { Show(chart.Steps(run(9), chart.View{})) })
	if recording, _ := data[live.ClusterMIME].(string); !strings.Contains(recording, `"frames":[{`) || data[mimeChart] != nil || data[protocol.MIMEImageSVG] == nil {
		t.Errorf("the output is %.500v", data)
	}
}
