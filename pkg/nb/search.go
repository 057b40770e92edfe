package nb

import (
	"fmt"
	"html"
	"slices"
	"strings"

	"github.com/janpfeifer/gonb/gonbui/protocol"

	"github.com/faultline-go/faultline/pkg/internal/library/claim"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/prints"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Search looks for a run that violates a simtest.Spec. If it finds one, it tells that run's
// story in the debugger, which opens at the violation. Otherwise it says what it has tried.
//
//	nb.Search(claim, nb.ClusterOptions{Picture: drawLogs})
//
// The options can be those of a [Cluster] of the same nodes. The ones that choose the opening
// moment, offer moves or judge properties do not apply. What the nodes print appears only in
// the debugger.
//
// In the web version, copies of the cell's program may make some of the runs, so do not count
// anything in a variable that outlives a run.
func Search(spec any, options ...ClusterOptions) {
	if live.Asked() {
		if claim.Help != nil {
			claim.Help(spec)
		}
		return
	}
	if err := search(spec, options); err != nil {
		fail(fmt.Errorf("nb.Search: %w", err))
	}
}

func search(spec any, options []ClusterOptions) error {
	if claim.Search == nil {
		return fmt.Errorf("its argument is a %T: give it a simtest.Spec", spec)
	}
	view, err := clusterSpec(sim.Config{Nodes: cluster.MaxProcesses}, nil, options)
	if err != nil {
		return err
	}
	outcome, err := searchQuietly(spec)
	if err != nil {
		return err
	}
	if outcome.Prepare == nil {
		send(outcomeCard(outcome))
		return nil
	}
	return showCounterexample(outcome, view)
}

// showCounterexample shows the story even if the run cannot be recorded.
func showCounterexample(outcome claim.Outcome, view cluster.Spec) error {
	view.Judge = nil // a property that still holds would seem to contradict the story
	view.Goal, view.Reached, view.Requests = "", nil, nil
	view.At, view.Hold, view.MaxEvents = 0, false, 600
	view.Title = "The search has found a counterexample"
	view.Story, view.Details = outcome.Story, outcome.Details
	outcome.Prepare(&view)
	recording, err := cluster.Record(view)
	if err != nil {
		story := cluster.Recording{Title: view.Title, Story: view.Story, Details: view.Details}
		send(cluster.Output[Output](story.StoryForms()))
		return err
	}
	send(cluster.Output[Output](recording.Forms()))
	return nil
}

// searchQuietly discards what the nodes print in the search's thousands of runs.
func searchQuietly(spec any) (claim.Outcome, error) {
	if capture, err := prints.Start(); err == nil {
		defer capture.Stop()
	}
	return claim.Search(spec)
}

// outcomeCard describes a search that has found no counterexample.
func outcomeCard(o claim.Outcome) Output {
	sign, colour := "?", "#e69f00"
	if o.Passed {
		sign, colour = "✓", "#009e73"
	}
	var card strings.Builder
	fmt.Fprintf(&card, `<div style="border-left:4px solid %s;padding:4px 10px;overflow-wrap:anywhere">`, colour)
	fmt.Fprintf(&card, `<b>%s %s</b>`, sign, html.EscapeString(o.Headline))
	for _, warning := range o.Warnings {
		fmt.Fprintf(&card, "<div>%s</div>", html.EscapeString(warning))
	}
	card.WriteString(`<details><summary style="cursor:pointer">What was tried</summary><ul style="margin:4px 0">`)
	for _, detail := range o.Details {
		fmt.Fprintf(&card, "<li>%s</li>", html.EscapeString(detail))
	}
	return Output{
		protocol.MIMETextHTML:  card.String() + "</ul></details></div>",
		protocol.MIMETextPlain: strings.Join(slices.Concat([]string{o.Headline}, o.Details, o.Warnings), "\n- "),
	}
}
