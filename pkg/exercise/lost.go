package exercise

import (
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// lostWrite returns a sentence about the crash that has caused a failure by losing a write of
// the submission, after a space. Correct code also loses writes, so it repeats the run on disks
// that lose nothing. If the failure remains, the sentence is empty. Otherwise, it describes the
// latest crash from which the disks must lose nothing for the failure to go away.
func (p *replay) lostWrite(c Check, s Submission, seed uint64, o Outcome) string {
	trial := p.failedTrial(o)
	if trial < 0 {
		return ""
	}
	losses := slices.DeleteFunc(slices.Clone(p.logs[trial].Losses), func(l lines.Loss) bool {
		return l.At > o.At || p.nodes[trial][sim.ID(l.Process)] == nil
	})
	remains := func(loss lines.Loss) bool {
		spared := sparing(trial, loss.Number)
		spared.floodAt = p.floodAt
		other := spared.run(c, s, seed)
		isLater := spared.failedTrial(other) > trial || other.At > o.At
		return !other.Passed && (!isLater || other.Symptom == o.Symptom)
	}
	if len(losses) == 0 || remains(losses[0]) {
		return ""
	}
	loss := losses[sort.Search(len(losses)-1, func(i int) bool { return remains(losses[i+1]) })]
	return fmt.Sprintf(" When %s crashed at %v, it %s.", o.Trace.Names[loss.Process], loss.At.Round(time.Microsecond), describeLoss(loss))
}

// sparing returns a replay in which no write is lost from one crash of one trial on.
func sparing(trial, crash int) *replay {
	p := &replay{}
	p.onTrial = func(*Trial) {
		switch latest := len(p.logs) - 1; {
		case latest == trial:
			p.logs[latest].SpareFrom = &crash
		case latest > trial:
			p.logs[latest].SpareFrom = new(0)
		}
	}
	return p
}

// describeLoss returns the predicate of a sentence about what a process has lost in a crash.
func describeLoss(l lines.Loss) string {
	lost := "a write to " + quoteNames(l.Writes) + " that was not yet synced"
	if len(l.Writes) > 1 {
		lost = fmt.Sprintf("%d writes to %s that were not yet synced", len(l.Writes), quoteNames(l.Writes))
	}
	kept := slices.DeleteFunc(slices.Clone(l.Kept), func(k lines.Write) bool {
		return slices.ContainsFunc(l.Writes, func(w lines.Write) bool { return w.Name == k.Name })
	})
	if len(kept) == 0 {
		return "lost " + lost
	}
	return fmt.Sprintf("kept only a part of one event's writes: it stored %s, but lost %s", quoteNames(kept), lost)
}

// quoteNames lists the first few keys and logs that the writes change.
func quoteNames(writes []lines.Write) string {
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
	return strings.Join(names, ", ")
}
