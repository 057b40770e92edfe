package nb

import (
	"encoding/xml"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/janpfeifer/gonb/gonbui/protocol"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// sentBy returns the outputs that a cell sends to a notebook.
func sentBy(cell func()) (outputs []map[protocol.MIMEType]any) {
	was, send := inNotebook, Send
	defer func() { inNotebook, Send = was, send }()
	controlAdvised.Store(false)
	defer func() { clear(controls); resolved = nil }()
	inNotebook, Send = true, func(d *protocol.DisplayData) error {
		if d != nil {
			outputs = append(outputs, d.Data)
		}
		return nil
	}
	cell()
	return outputs
}

func TestEveryStaticFormSaysWhatIsMissing(t *testing.T) {
	config, node := sim.Config{Nodes: 2, Budget: sim.Budget{Time: time.Second}}, func(sim.ID) sim.Node { return rally(3) }
	for missing, cell := range map[string]func(){
		"Controls do not work":   func() { Slider("advised", 0, 9, 1) },
		"cannot run the cluster": func() { Cluster(config, node) },
		"has no debugger":        func() { Counterexample(config, node, errors.New("wrong")) },
		"cannot play the scene": func() {
			Guess(GuessOptions{Question: "How many?", Y: chart.Axis{Max: 9}}, chart.Series{X: []float64{0, 1}, Y: []float64{1, 2}})
		},
	} {
		for mime, content := range sentBy(cell)[0] {
			form := content.(string)
			if strings.HasSuffix(string(mime), "+json") {
				continue
			}
			if !strings.Contains(form, missing) || !strings.Contains(form, "faultline lab") {
				t.Errorf("%s does not say %q and where to go: %s", mime, missing, form)
			}
			if mime != protocol.MIMETextHTML && strings.Contains(live.WithoutAdvice(form), "faultline lab") {
				t.Errorf("our own pages would show the advice in %s: %s", mime, live.WithoutAdvice(form))
			}
			if mime == protocol.MIMEImageSVG {
				if err := xml.Unmarshal([]byte(form), new(struct{})); err != nil {
					t.Errorf("the picture that says %q is damaged: %v", missing, err)
				}
			}
		}
	}
}

func TestAdviceIsGivenOnlyWhereItHelps(t *testing.T) {
	outputs := sentBy(func() { Slider("first", 0, 9, 1); Slider("second", 0, 9, 1); Show(line()) })
	for _, o := range outputs[1:] {
		if text := o[protocol.MIMETextPlain].(string); strings.Contains(text, "viewer") {
			t.Errorf("a second control or a plain picture has advice: %s", text)
		}
	}
}
