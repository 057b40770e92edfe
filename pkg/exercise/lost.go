package exercise

import (
	"fmt"
	"maps"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// lostWrite returns a sentence about the crash that has caused a failure by losing a write of
// the submission, after a space. Correct code also loses writes, so it repeats the run with one
// process's disk losing nothing. If the failure remains for each process, the sentence is empty.
// Otherwise, it describes the latest crash from which that disk must lose nothing.
// The remark is that of sentFirst.
func (p *replay) lostWrite(c Check, s Submission, seed uint64, o Outcome) (sentence, remark string) {
	trial := p.failedTrial(o)
	if trial < 0 {
		return "", ""
	}
	remains := func(loss lines.Loss) bool {
		spared := sparing(trial, loss)
		spared.floodAt = p.floodAt
		other := spared.run(c, s, seed)
		isLater := spared.failedTrial(other) > trial || other.At > o.At
		return !other.Passed && (!isLater || other.Symptom == o.Symptom)
	}
	for _, id := range suspects(p.nodes[trial], o.Cause) {
		losses := slices.DeleteFunc(slices.Clone(p.logs[trial].Losses), func(l lines.Loss) bool {
			return l.At > o.At || sim.ID(l.Process) != id
		})
		if len(losses) == 0 || remains(losses[0]) {
			continue
		}
		loss := losses[sort.Search(len(losses)-1, func(i int) bool { return remains(losses[i+1]) })]
		sentence = fmt.Sprintf(" When %s crashed at %v, it %s.", o.Trace.Names[id], loss.At.Round(time.Microsecond), describeLoss(loss))
		return sentence, sentFirst(p.trials[trial].World.Trace(), loss)
	}
	return "", ""
}

// sentFirst returns a remark on the order of saving and sending, after a space, if the process
// sent a message before it wrote anything in the event of its crash. Otherwise, it returns "".
func sentFirst(trace *sim.Trace, loss lines.Loss) string {
	id := sim.ID(loss.Process)
	crash := slices.IndexFunc(trace.Events, func(e sim.Event) bool {
		return e.Kind == sim.EventCrash && e.Node == id && e.At == loss.At
	})
	for _, e := range trace.Events[:max(crash, 0)] {
		switch {
		case e.Node != id || e.Step != trace.Events[crash].Step:
		case e.Kind == sim.EventWrite:
			return ""
		case e.Kind == sim.EventSend:
			const remark = " %s had already sent a message when it crashed. Check the order: " +
				"a crash can come between any two actions, so save and sync before you send."
			return fmt.Sprintf(remark, trace.Name(id))
		}
	}
	return ""
}

// suspects returns the submission's processes, the one at fault first. Sparing another one
// changes the run too, and may end the failure by chance.
func suspects[N any](nodes map[sim.ID]N, cause *Cause) []sim.ID {
	ids := slices.Sorted(maps.Keys(nodes))
	for i, id := range ids {
		if cause != nil && cause.Process == id {
			return slices.Concat(ids[i:i+1], ids[:i], ids[i+1:])
		}
	}
	return ids
}

// sparing returns a replay in which the process of a loss in one trial loses no write from that
// crash on, and nobody does in later trials.
func sparing(trial int, loss lines.Loss) *replay {
	p := &replay{}
	p.onTrial = func(*Trial) {
		latest := len(p.logs) - 1
		p.logs[latest].Spared = func(process, number int) bool {
			return latest > trial || latest == trial && process == loss.Process && number >= loss.Number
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
