package sandbox

import (
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/export"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The size of a failing run's diagram.
const (
	shownRows  = 24
	shownWidth = 100
)

// diagramOf returns the lines that draw the end of a failing run.
func diagramOf(whole *sim.Trace, failure time.Duration) (lines []string) {
	trace := cluster.WithNamedFaults(*cluster.WithoutScript(*whole))
	postdateScripts(trace, cluster.Scripted(whole))
	dropEarlierInFlight(trace, failure)
	var diagram strings.Builder
	_ = export.Ladder(&diagram, trace, shownRows, shownWidth) // a run without events has no diagram
	for line := range strings.Lines(diagram.String()) {
		lines = append(lines, text([]byte(strings.TrimSuffix(line, "\n"))))
	}
	return lines
}

// postdateScripts lets a scripted process seem to answer what it has received. A check may
// send the answer as soon as the question is on its way, which a diagram would point out.
func postdateScripts(t *sim.Trace, isScripted map[sim.ID]bool) {
	for _, m := range t.Messages() {
		if !isScripted[m.From] || m.Send < 0 || m.End < 0 {
			continue
		}
		for _, e := range t.Events[m.Send:m.End] {
			if e.Kind == sim.EventDeliver && e.Node == m.From {
				t.Events[m.Send].Step = e.Step
			}
		}
	}
}

// dropEarlierInFlight removes the messages in flight that were sent before the failure. A check
// fails at the time of an offending message, and the others would crowd out the story.
func dropEarlierInFlight(t *sim.Trace, failure time.Duration) {
	hasEnded := map[sim.MessageName]bool{}
	for _, m := range t.Messages() {
		hasEnded[m.MessageName] = hasEnded[m.MessageName] || m.End >= 0
	}
	t.Events = slices.DeleteFunc(t.Events, func(e sim.Event) bool {
		return e.Kind == sim.EventSend && !hasEnded[e.Message] && e.At != failure
	})
}
