//go:build browser

package webtest

import (
	"errors"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/claim"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// greeter outputs the sender of each message that it receives.
type greeter struct{}

func (greeter) Start(env sim.Env)                       { sim.Broadcast(env, Ping{}) }
func (greeter) Timer(sim.Env, string)                   {}
func (greeter) Receive(env sim.Env, from sim.ID, _ any) { env.Output(int(from)) }

func TestAStoryLeadsThroughTheDebugger(t *testing.T) {
	outcome, err := claim.Search(simtest.Spec{
		Nodes: 3, Runs: 5, New: func(sim.ID) sim.Node { return greeter{} },
		Invariant: func(s simtest.State) error {
			if len(s.Outputs()) == 3 {
				return errors.New(markup)
			}
			return nil
		},
	})
	if err != nil || outcome.Prepare == nil {
		t.Fatalf("%+v, %v", outcome, err)
	}
	spec := cluster.Spec{Title: "Greetings", Story: outcome.Story, Details: outcome.Details}
	outcome.Prepare(&spec)
	r, err := cluster.Record(spec)
	if err != nil {
		t.Fatal(err)
	}
	v := startViewer(t)
	v.play(r)
	v.idle()
	isAt := func(line int) {
		t.Helper()
		v.idle()
		v.says(`.fc-told[aria-current]`, r.Story[line].Text)
		if got := Value[int](v.Browser, player+`.frame`); got != *r.Story[line].Frame {
			t.Errorf("line %d shows frame %d instead of %d", line+1, got, *r.Story[line].Frame)
		}
	}
	isAt(len(r.Story) - 1)
	shown := Value[string](v.Browser, root+`.innerText`)
	if strings.Count(shown, markup) != 1 || strings.Contains(shown, outcome.Details[0]) {
		t.Errorf("the violation must appear once, as text, and the details must be folded: %s", shown)
	}
	if flying := Value[int](v.Browser, player+`.run.flying(`+player+`.frame).length`); flying != 3 || v.count(".fc-message") != 1 {
		t.Errorf("the stage shows %d messages, of which one is received and %d never arrive", v.count(".fc-message"), flying)
	}
	v.clickOn(`document.querySelector("button.fc-told")`)
	isAt(0)
	v.Press("ArrowDown")
	isAt(1)
	v.Press("ArrowUp")
	isAt(0)
	v.Press("End")
	isAt(len(r.Story) - 1)
	v.shots("story")
	v.accessible()
	v.resize(390, 844)
	v.shots("story-phone")
	if Value[bool](v.Browser, `document.documentElement.scrollWidth > innerWidth`) {
		t.Error("the page is wider than a phone")
	}
}
