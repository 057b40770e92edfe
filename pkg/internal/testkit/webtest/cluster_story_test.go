//go:build browser

package webtest

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/library/claim"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// greeter outputs the sender of each message that it receives.
type greeter struct{}

func (greeter) Start(env sim.Env)                       { sim.Broadcast(env, Ping{}) }
func (greeter) Timer(sim.Env, string)                   {}
func (greeter) Receive(env sim.Env, from sim.ID, _ any) { env.Output(int(from)) }

// counterexample records the run that a search finds, as nb.Search does.
func counterexample(t *testing.T, spec simtest.Spec, view cluster.Spec) *cluster.Recording {
	t.Helper()
	spec.New = func(sim.ID) sim.Node { return greeter{} }
	outcome, err := claim.Search(spec)
	if err != nil || outcome.Prepare == nil {
		t.Fatalf("%+v, %v", outcome, err)
	}
	view.Title, view.Story, view.Details = "Greetings", outcome.Story, outcome.Details
	outcome.Prepare(&view)
	r, err := cluster.Record(view)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// threeGreetings fails at the third output.
var threeGreetings = simtest.Spec{
	Nodes: 3, Runs: 5,
	Invariant: func(s simtest.State) error {
		if len(s.Outputs()) == 3 {
			return errors.New(markup)
		}
		return nil
	},
}

func TestALineAboutALostMessageShowsTheLoss(t *testing.T) {
	r := counterexample(t, simtest.Spec{
		Nodes: 3, Runs: 20, Faults: simtest.Faults{Loss: 0.3},
		Eventually: func(s simtest.State) error {
			if len(s.Outputs()) < 6 {
				return errors.New("a greeting is missing")
			}
			return nil
		},
	}, cluster.Spec{})
	v := startViewer(t)
	v.play(r)
	v.press("the network loses")
	_, message, _ := strings.Cut(v.text(".fc-told[aria-current]"), " from ")
	v.says(".fc-sentence", "The network loses Ping from "+message)
	if lost := v.count(".fc-message[data-lost]"); lost != 1 {
		t.Errorf("the stage crosses out %d messages, want the lost one", lost)
	}
	v.shots("story-loss")
	v.resize(390, 844)
	if Value[bool](v.Browser, `(e => e.scrollWidth > e.clientWidth)(document.querySelector(".fc-sentence"))`) {
		t.Error("the caption is cut off on a phone")
	}
}

func TestTheCurrentLineFollowsTheSteps(t *testing.T) {
	r := counterexample(t, threeGreetings, cluster.Spec{})
	// Without the lines on the boots, the run has moments before the story's first line.
	r.Story = slices.DeleteFunc(r.Story, func(l cluster.StoryLine) bool { return strings.HasPrefix(l.Text, "At 0s,") })
	v := startViewer(t)
	v.play(r)
	v.clickOn(`document.querySelector("button.fc-told")`)
	v.Press("ArrowRight")
	v.idle()
	v.says(".fc-told[aria-current]:focus", r.Story[1].Text)
	v.Press("Home")
	v.idle()
	if v.count(".fc-told:is([aria-current], :focus)") > 0 {
		t.Error("a line is marked before the story has begun")
	}
	v.Press("End")
	v.idle()
	v.says(".fc-told[aria-current]:focus", markup)
	v.press("Previous event")
	v.says(".fc-told[aria-current]", r.Story[1].Text)
	if v.count(".fc-transport :focus") != 1 {
		t.Error("the story has taken the focus from the player's button")
	}
}

func TestALongStoryLeavesThePictureOnALaptopsScreen(t *testing.T) {
	r := counterexample(t, threeGreetings, cluster.Spec{Picture: func(*sim.World) (string, func() ([]byte, error)) {
		return "", func() ([]byte, error) {
			return []byte(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 30"><rect width="40" height="30"/></svg>`), nil
		}
	}})
	remark := cluster.StoryLine{Text: strings.Repeat("This sentence is long. ", 7)}
	r.Story = append(slices.Repeat([]cluster.StoryLine{remark}, 7), r.Story...)
	v := startViewer(t)
	v.resize(1366, 768)
	v.play(r)
	v.idle()
	v.shots("story-long")
	for _, part := range []string{".fc-story ol", ".fc-stage", ".fc-picture svg"} {
		if bottom := Value[float64](v.Browser, `document.querySelector(`+quoted(part)+`).getBoundingClientRect().bottom`); bottom > 768 {
			t.Errorf("%s ends at %.0f pixels, below the screen", part, bottom)
		}
	}
}

func TestAStoryLeadsThroughTheDebugger(t *testing.T) {
	r := counterexample(t, threeGreetings, cluster.Spec{})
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
	if strings.Count(shown, markup) != 1 || strings.Contains(shown, r.Details[0]) {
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

func TestALongStoryEndsInTheWindow(t *testing.T) {
	r := counterexample(t, threeGreetings, cluster.Spec{})
	first := r.Story[0]
	first.Text = strings.Repeat("This line takes two rows. ", 4)
	r.Story = append(slices.Repeat([]cluster.StoryLine{first}, 20), r.Story...)
	v := startViewer(t)
	v.resize(1100, 768)
	v.play(r)
	v.idle()
	v.shots("story-long")
	v.sees(".fc-told[data-violation]")
	v.sees(".fc-sentence")
	v.clickOn(`document.querySelector("button.fc-told")`)
	v.sees(".fc-told[aria-current]")
	v.Press("End")
	v.idle()
	v.sees(".fc-told[data-violation]")
}
