package nb

import (
	"errors"
	"strings"
	"testing"

	"github.com/janpfeifer/gonb/gonbui/protocol"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type Knock struct{}

// knocker outputs each message that it receives.
type knocker struct{}

func (knocker) Start(env sim.Env)                    { sim.Broadcast(env, Knock{}) }
func (knocker) Timer(sim.Env, string)                {}
func (knocker) Receive(env sim.Env, _ sim.ID, m any) { env.Output(m) }

func TestSearchShowsWhatItTriedOrTheCounterexample(t *testing.T) {
	var shown []map[protocol.MIMEType]any
	wasSend, wasIn := Send, inNotebook
	defer func() { Send, inNotebook = wasSend, wasIn }()
	inNotebook = true
	Send = func(d *protocol.DisplayData) error {
		if d != nil {
			shown = append(shown, d.Data)
		}
		return nil
	}
	spec := simtest.Spec{Nodes: 2, Runs: 20, Names: []string{"<Ann>", "<Ben>"}, New: func(sim.ID) sim.Node { return knocker{} }}
	spec.Invariant = func(s simtest.State) error {
		if len(s.Outputs()) > 2 {
			return errors.New("<twice>")
		}
		return nil
	}
	Search(spec)
	spec.Faults.Duplication = 0.5
	Search(spec, ClusterOptions{
		Caption:    func(*sim.World, sim.ID) string { return "my caption" },
		Properties: []Property{{Name: "still fine", Check: func(*sim.World) error { return nil }}},
	})
	if len(shown) != 2 {
		t.Fatalf("there are %d outputs instead of a card and a debugger", len(shown))
	}
	if recording, _ := shown[1][live.ClusterMIME].(string); strings.Contains(recording, "still fine") {
		t.Error("the counterexample shows a property that holds")
	}
	for _, c := range []struct {
		output int
		form   protocol.MIMEType
		want   string
	}{
		{0, protocol.MIMETextPlain, "No counterexample in 20 runs"},
		{0, protocol.MIMETextHTML, "not a proof.</b><details><summary"},
		{1, protocol.MIMETextHTML, "violated: &lt;twice&gt;"},
		{1, protocol.MIMETextHTML, "duplicates Knock{} from &lt;"},
		{1, protocol.MIMETextPlain, "violated: <twice>"},
		{1, live.ClusterMIME, `"story":[`},
		{1, live.ClusterMIME, "my caption"},
		{1, protocol.MIMEImageSVG, "&lt;Ann&gt;"},
	} {
		if got, _ := shown[c.output][c.form].(string); !strings.Contains(got, c.want) {
			t.Errorf("output %d lacks %q as %s: %.400s", c.output, c.want, c.form, got)
		}
	}
	if err := search(7, nil); err == nil {
		t.Error("a number counts as a Spec")
	}
}
