package simtest_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/claim"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type (
	claimPen struct{}
	pen      struct{}
)

// lender has one pen, for which all other nodes ask.
type lender struct {
	lesson.Idle
	lesson.Without
	isLent bool
}

func (l *lender) Start(env sim.Env) {
	if env.ID() > 0 {
		env.Send(0, claimPen{})
	}
}

func (l *lender) Receive(env sim.Env, from sim.ID, message any) {
	if message == (pen{}) {
		env.Output(message)
		env.Note("writes")
	} else if l.Require(env, "lend it once", !l.isLent) {
		env.Note("lends the pen to n%d", from)
		l.isLent = true
		env.Send(from, pen{})
	}
}

func lending(without lesson.Without) simtest.Spec {
	return simtest.Spec{
		Nodes: 3, Runs: 20, New: func(sim.ID) sim.Node { return &lender{Without: without} },
		Invariant: func(s simtest.State) error {
			return lesson.If(len(s.Outputs()) > 1, errors.New("two nodes write"), nil)
		},
	}
}

func storyOf(t *testing.T, spec simtest.Spec) []cluster.StoryLine {
	t.Helper()
	outcome, err := claim.Search(spec)
	if err != nil || outcome.Story == nil {
		t.Fatalf("%+v, %v", outcome, err)
	}
	return outcome.Story
}

func TestTheStorySaysWhereARuleIsBroken(t *testing.T) {
	for _, bounds := range []*simtest.Bounds{nil, {}} {
		spec := lending("lend it once")
		spec.Exhaustive = bounds
		story := storyOf(t, spec)
		breaches := slices.DeleteFunc(slices.Clone(story), func(l cluster.StoryLine) bool { return !l.Breach })
		if len(breaches) != 1 || !strings.Contains(breaches[0].Text, "lend it once") || len(story) != 5 {
			t.Fatalf("the story is %+v", story)
		}
		result, _ := simtest.Search(t.Context(), spec)
		says(t, result, `n0 receives claimPen\{\} from n\d.*, and lends the pen to n\d\. This breaks the rule "lend it once"\.`)
		says(t, result, `writes\.\n 5\. The invariant is violated: two nodes write`)
		if bounds == nil {
			says(t, result, `from n\d \(sent at 0s\), and lends`)
		} else {
			says(t, result, `1\. n0 lends the pen to n1\.(?s:.*)4\. n1 receives pen\{\} from n0 \(sent before line 2\), and writes`)
		}
		for i, line := range story {
			if !strings.Contains(result.String(), fmt.Sprintf("%d. %s\n", i+1, line.Text)) {
				t.Errorf("a test does not print %q:\n%s", line.Text, result)
			}
		}
	}
}

func TestALineHasTheStepOfItsEvent(t *testing.T) {
	spec := lending("lend it once")
	result, _ := simtest.Search(t.Context(), spec)
	result.Schedule.Record = sim.Everything
	w, err := sim.New(result.Schedule, result.New)
	if err != nil {
		t.Fatal(err)
	}
	w.RunUntil(nil)
	var steps []uint64
	for _, e := range w.Trace().Events {
		if e.Kind == sim.EventDeliver {
			steps = append(steps, e.Step)
		}
	}
	for i, line := range storyOf(t, spec) {
		if want := steps[min(i, len(steps)-1)]; line.Step != want {
			t.Errorf("%q has step %d, want %d", line.Text, line.Step, want)
		}
	}
}

func TestARuleThatNoRunReachesIsAnError(t *testing.T) {
	expectOfBoth(t, lending(""), simtest.Bounds{}, "")
	expectOfBoth(t, lending("lend it onse"), simtest.Bounds{}, `leave out the rule "lend it onse", but no run reaches`)
	alone := lending("lend it once")
	alone.Nodes = 2 // the rule is reached, and always holds
	expectOfBoth(t, alone, simtest.Bounds{}, "")
}

// counter announces many numbers, and the third node also announces the end.
type counter struct {
	lesson.Idle
	count int
}

func (c *counter) Start(env sim.Env) { env.SetTimer("count", time.Millisecond) }

func (c *counter) Timer(env sim.Env, _ string) {
	c.count++
	env.Output(c.count)
	if c.count == 3 && env.ID() == 2 {
		env.Status("rare")
	}
	c.Start(env)
}

func TestALongRunHasAShortStoryWithItsRareEvents(t *testing.T) {
	story := storyOf(t, simtest.Spec{
		Nodes: 3, Timed: true, New: func(sim.ID) sim.Node { return new(counter) },
		Invariant: func(s simtest.State) error { return lesson.If(len(s.Outputs()) >= 120, errors.New("enough"), nil) },
	})
	if text := fmt.Sprint(story); len(story) > 12 || !strings.Contains(text, `n2 handles its timer "count", and takes the status "rare"`) {
		t.Errorf("the story is %s", text)
	}
}

func TestAStoryClaimsNoStallWhileTheOutputsGoOn(t *testing.T) {
	story := storyOf(t, simtest.Spec{
		Nodes: 1, Duration: 10 * time.Millisecond, New: func(sim.ID) sim.Node { return new(counter) },
		Eventually: func(simtest.State) error { return errors.New("it never ends") },
	})
	if text := fmt.Sprint(story); strings.Contains(text, "Progress stops") || !strings.Contains(text, "it never ends") {
		t.Errorf("the story is %s", text)
	}
}

// fickle votes for red under twenty numbers, and then for blue under the first.
type fickle struct {
	lesson.Idle
	lesson.Without
	votes int
}

func (f *fickle) Start(env sim.Env) { env.SetTimer("vote", time.Millisecond) }

func (f *fickle) Timer(env sim.Env, _ string) {
	f.votes++
	if f.votes <= 20 {
		env.Note("votes for red as number %d", f.votes)
		f.Start(env)
	} else if f.Require(env, "vote once", false) {
		env.Note("votes for blue as number 1")
	}
}

// spinner begins one round after another, and never gets anywhere.
type spinner struct {
	lesson.Idle
	round int
}

func (s *spinner) Start(env sim.Env) { env.SetTimer("round", time.Second) }

func (s *spinner) Timer(env sim.Env, _ string) {
	s.round++
	env.Note("begins round %d", s.round)
	s.Start(env)
}

func TestAStorySaysThatALivelockGoesOn(t *testing.T) {
	spec := simtest.Spec{
		Nodes: 1, New: func(sim.ID) sim.Node { return new(spinner) },
		Eventually: func(simtest.State) error { return errors.New("nothing is decided") },
	}
	tells(t, told(t, spec), `Progress stops at 1s: the nodes go on in the same way`)
}

func TestAStoryWithoutProgressGoesOnUntilTheBreach(t *testing.T) {
	story := storyOf(t, simtest.Spec{
		Nodes: 1, New: func(sim.ID) sim.Node { return &fickle{Without: "vote once"} },
		Eventually: func(simtest.State) error { return errors.New("nothing is decided") },
	})
	if !slices.ContainsFunc(story, func(l cluster.StoryLine) bool { return l.Breach }) {
		t.Errorf("the story is %v", story)
	}
}

// writer has one operation, which returns nothing.
type writer struct{ lesson.Idle }

func (writer) Start(env sim.Env) {
	env.Output(sim.Invoke{Input: "write"})
	env.Output(sim.Return{})
}

func TestAnOperationWithoutAResultCompletes(t *testing.T) {
	story := storyOf(t, simtest.Spec{
		Nodes: 1, New: func(sim.ID) sim.Node { return writer{} },
		Invariant: func(s simtest.State) error { return lesson.If(len(s.Outputs()) > 1, errors.New("written"), nil) },
	})
	if text := fmt.Sprint(story); !strings.Contains(text, "completes write") {
		t.Errorf("the story is %s", text)
	}
}

// speller says another letter in each event.
type speller struct {
	lesson.Idle
	said rune
}

func (s *speller) Start(env sim.Env) { env.SetTimer("spell", time.Millisecond) }

func (s *speller) Timer(env sim.Env, _ string) {
	letter := 'a' + s.said
	s.said++
	env.Note("says %c", letter)
	s.Start(env)
}

func TestAStoryThatIsSlightlyTooLongStaysWhole(t *testing.T) {
	const letters = 14
	story := storyOf(t, simtest.Spec{
		Nodes: 1, New: func(sim.ID) sim.Node { return new(speller) },
		Invariant: func(s simtest.State) error {
			return lesson.If(s.Node(0).(*speller).said >= letters, errors.New("enough"), nil)
		},
	})
	if len(story) != letters+1 {
		t.Errorf("the story is %v", story)
	}
}
