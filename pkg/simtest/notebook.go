package simtest

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/claim"
	"github.com/faultline-go/faultline/pkg/internal/library/twins"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/system/copies"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// OnWorld lets a cluster judge one of a Spec's properties, on the same states as a search:
//
//	nb.Property{Name: "Agreement", Check: simtest.OnWorld(agreement)}
func OnWorld(property func(State) error) func(*sim.World) error {
	return func(w *sim.World) error {
		if booting(w) {
			return nil
		}
		return property(started{w})
	}
}

func init() { claim.Search, claim.Help = searchForNotebook, helpSearch }

func searchForNotebook(argument any) (claim.Outcome, error) {
	spec, is := argument.(Spec)
	if !is {
		return claim.Outcome{}, fmt.Errorf("its argument is a %T: give it a simtest.Spec", argument)
	}
	spec.isInNotebook = true
	if key := live.Key(searchKind); copies.Beside() > 0 && spec.Exhaustive == nil {
		spec.pool = webPool{key, time.Now()}
	}
	r, err := spec.search(context.Background())
	if err != nil {
		return claim.Outcome{}, err
	}
	if r.run != nil {
		story, details := r.run.tell()
		details = append(details, convert.All(strings.Split(r.summary, "\n"), asSentence)...)
		return claim.Outcome{Headline: asSentence(r.Err.Error()), Story: story, Details: details, Prepare: r.run.prepareRun}, nil
	}
	headline, details := "no counterexample within the bounds", strings.Split(r.summary, "\n")
	if spec.Exhaustive == nil {
		headline = fmt.Sprintf("no counterexample in %d runs. That is evidence, but not a proof", r.runs)
		details = []string{"the runs had " + r.tried}
	}
	if r.Err != nil {
		headline = r.Err.Error()
	}
	details = slices.DeleteFunc(append(details, r.limits...), func(clause string) bool { return slices.Contains(spec.warnings, clause) })
	return claim.Outcome{
		Passed: r.Err == nil, Headline: asSentence(headline),
		Details: convert.All(details, asSentence), Warnings: convert.All(spec.warnings, asSentence),
	}, nil
}

// asSentence capitalises a clause, unless it begins with a name such as n0, and ends it with a full stop.
func asSentence(clause string) string {
	word, _, _ := strings.Cut(clause, " ")
	if word != "" && strings.Trim(word, "abcdefghijklmnopqrstuvwxyz:") == "" {
		clause = strings.ToUpper(clause[:1]) + clause[1:]
	}
	return withFullStop(clause)
}

func withFullStop(clause string) string {
	if strings.HasSuffix(clause, "!") || strings.HasSuffix(clause, "?") {
		return clause
	}
	return strings.TrimSuffix(clause, ".") + "."
}

// prepare makes a viewer show the run with its story.
func (r *run) prepare(view *cluster.Spec) {
	view.Story, view.Details = r.tell()
	r.prepareRun(view)
}

// prepareRun makes a viewer show the run. It opens at the violation, or where progress has stopped.
func (r *run) prepareRun(view *cluster.Spec) {
	trace := r.trace()
	failure := &cluster.Failure{At: r.end, Event: int(trace.Dropped) + len(trace.Events), Process: sim.Outside, Text: r.err.Error()}
	for _, e := range trace.Events { // the node that has acted last
		if e.Node >= 0 && int(e.Node) < r.schedule.Nodes && e.Kind != sim.EventDrop {
			failure.Process = e.Node
		}
	}
	if r.lacksProgress() {
		failure.At, failure.Event, failure.Process = r.stall(), 0, sim.Outside
		failure.Text = "Progress stops here. " + failure.Text
	}
	view.Config, view.NewNode, view.Failure, view.Duration = r.schedule, r.nodes, failure, max(r.end, 1)
	view.Kind, view.Label = unwrapping(view.Kind, kindOf), unwrapping(view.Label, sim.Show)
	if caption := view.Caption; caption != nil {
		view.Caption = func(w *sim.World, id sim.ID) string {
			if !Honest(w, id) {
				return "" // the viewer labels it
			}
			return caption(w, id)
		}
	}
}

// unwrapping returns a description of messages that hides the twins' own types from the user's one.
func unwrapping(users, fallback func(any) string) func(any) string {
	return func(message any) (text string) {
		if _, directs := message.(twins.Audiences); directs {
			return "the attacker's plan"
		}
		content := twins.Content(message)
		if users != nil {
			text = users(content)
		}
		if text == "" && reflect.TypeOf(content) != reflect.TypeOf(message) {
			return fallback(content)
		}
		return text
	}
}
