package chart

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// reporter takes its statuses one after the other, every 10 ms.
type reporter struct{ statuses []string }

func (r *reporter) Start(env sim.Env)          { r.Timer(env, "") }
func (*reporter) Receive(sim.Env, sim.ID, any) {}

func (r *reporter) Timer(env sim.Env, _ string) {
	if len(r.statuses) > 0 {
		env.Status(r.statuses[0])
		r.statuses = r.statuses[1:]
	}
	if len(r.statuses) > 0 {
		env.SetTimer("next", 10*ms)
	}
}

func reported(t *testing.T, statuses ...[]string) []StateSpan {
	t.Helper()
	w, err := sim.New(sim.Config{Nodes: len(statuses), Record: sim.Everything}, func(id sim.ID) sim.Node { return &reporter{statuses[id]} })
	if err != nil {
		t.Fatal(err)
	}
	w.Run(time.Second)
	return StatesOf(w.Trace(), nil)
}

func TestVotesAndLocksAreDrawnAsState(t *testing.T) {
	spans := reported(t,
		nil,
		[]string{"promised 1", "locked red in round 1", "locked red in round 2", "decided red"},
		[]string{"leader", "promised 2", "prevoted blue", "locked blue in round 2"},
	)
	l := newTimeline(Spec{}, spans, nil)
	if err := l.check(); err != nil {
		t.Fatal(err)
	}
	l.gather()
	if !slices.Equal(l.names, []string{"n0", "n1", "n2"}) {
		t.Errorf("the rows are %v", l.names)
	}
	labels := convert.All(l.legend(l.states), func(e entry) string { return e.label })
	want := []string{"leader", "promised …", "locked red in round …", "decided red", "prevoted blue", "locked blue in round 2", "no status"}
	if !slices.Equal(labels, want) {
		t.Errorf("the legend is %q", labels)
	}
	for state, look := range l.looks {
		value, isValue := hues.Mentioned(state)
		if isGrey := look.colour.R == look.colour.G && look.colour.G == look.colour.B; isValue && look.colour != value.Color || !isValue && !isGrey {
			t.Errorf("%q has the colour %v", state, look.colour)
		}
		if look.full != strings.HasPrefix(state, "decided") || look.held != strings.HasPrefix(state, "locked") {
			t.Errorf("%q has the look %+v", state, look)
		}
	}
}

func TestANegatedStateDoesNotLookFinal(t *testing.T) {
	for state, want := range map[string]bool{"decide=red": true, "not decided red": false} {
		if look, _ := new(timeline).fixedLook(state); look.full != want {
			t.Errorf("%q has the look %+v", state, look)
		}
	}
}

func TestATraceWithoutStatusesHasNoStates(t *testing.T) {
	if spans := reported(t, nil, nil); spans != nil {
		t.Errorf("got %v", spans)
	}
}
