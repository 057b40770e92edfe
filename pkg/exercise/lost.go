package exercise

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// lostWrite returns a sentence about a crash that lost a write of the submission before a
// failure, after a space. It describes the latest such crash, and only of the process at
// fault if the check names one. It is empty if no write was lost, or if a later write
// has made up for it.
func (p *replay) lostWrite(o Outcome) string {
	trial := p.failedTrial(o)
	if trial < 0 {
		return ""
	}
	losses := slices.DeleteFunc(slices.Clone(p.logs[trial].Losses), func(l lines.Loss) bool {
		return l.At > o.At || p.nodes[trial][sim.ID(l.Process)] == nil || o.Cause != nil && o.Cause.Process != sim.ID(l.Process)
	})
	if len(losses) == 0 {
		return ""
	}
	loss := losses[len(losses)-1]
	if loss.Rewritten > 0 && loss.Rewritten <= o.At {
		return ""
	}
	return fmt.Sprintf(" When %s crashed at %v, it lost %s.", o.Trace.Names[loss.Process], loss.At.Round(time.Microsecond), describeWrites(loss.Writes))
}

func describeWrites(writes []lines.Write) string {
	const most = 3
	var names []string
	for _, w := range writes {
		if name := strconv.Quote(fmt.Sprintf("%.40s", w.Name)); len(names) <= most && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if len(names) > most {
		names[most] = "…"
	}
	if len(writes) == 1 {
		return "a write to " + names[0] + " that was not yet synced"
	}
	return fmt.Sprintf("%d writes to %s that were not yet synced", len(writes), strings.Join(names, ", "))
}
