package exercise

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/steps"
	"github.com/faultline-go/faultline/pkg/sim"
)

// placeholder is a panic with NotImplemented that has ended an event.
type placeholder struct {
	trial int
	at    time.Duration
	role  string
	calls []string // the function that has the placeholder, and then its callers
}

// forgiver is a node that survives placeholders: one from [Forgiving], or the sandbox's proxy.
type forgiver interface {
	// OnPlaceholder makes the node report the calls that lead to each placeholder, innermost first.
	OnPlaceholder(report func(calls []string))
}

// watchPlaceholders makes a node of the submission report to the replay.
func (p *replay) watchPlaceholders(node sim.Node, role string) {
	report := func(calls []string) {
		if trial := len(p.trials) - 1; trial >= 0 && len(calls) > 0 {
			p.placeholders = append(p.placeholders, placeholder{trial, p.trials[trial].World.Now(), role, calls})
		}
	}
	for ; node != nil; node = wrappedBy(node) {
		if f, ok := node.(forgiver); ok {
			f.OnPlaceholder(report)
		}
	}
}

// reachedPlaceholders returns a remark on the placeholders that may have caused the failure of a
// check, after a space, or "". A placeholder of a later step counts only if the student's own
// code has called it, and only if nothing is missing up to the check's step.
func (p *replay) reachedPlaceholders(o Outcome, roles Nodes, all steps.List, check string) string {
	current, blamed := all.OfCheck(check), p.blamedRole(o)
	var due []string
	calledEarly := ""
	for _, reached := range p.placeholdersBefore(o) {
		if roles[blamed] != nil && reached.role != blamed {
			continue // an event went wrong in a process that does not run this code
		}
		name := reached.calls[0]
		if len(roles) > 1 {
			name = reached.role + "'s " + name
		}
		if all.OfFunction(reached.role, reached.calls[0]) <= current || current < 0 {
			const most = 4
			if len(due) < most && !slices.Contains(due, name) {
				due = append(due, name)
			}
		} else if caller := reached.ownCaller(all); caller != "" && calledEarly == "" {
			const remark = " Your function %s calls %s, which belongs to a later step and is not written yet. If any code comes after that call, it is skipped."
			calledEarly = fmt.Sprintf(remark, caller, reached.calls[0])
		}
	}
	list := strings.Join(due, ", ")
	switch {
	case len(due) == 0:
		return calledEarly
	case current < 0: // the steps are unknown
		return " Not written yet: " + list + ". Write it now, unless it belongs to a later step."
	}
	return fmt.Sprintf(" The run reached panic(%q) in %s. This placeholder may be the cause, so replace it first.", NotImplemented, list)
}

// blamedRole returns the role of the process in whose event the run went wrong. It returns ""
// if the check names no such event: a process that has only stalled may be waiting for another.
func (p *replay) blamedRole(o Outcome) string {
	trial := p.failedTrial(o)
	if trial < 0 || o.Cause == nil || o.Cause.Step > p.trials[trial].World.Steps() {
		return ""
	}
	return p.trials[trial].Role(o.Cause.Process)
}

// placeholdersBefore returns those that the run reached before it failed. The latest
// comes first, since it is the likeliest cause.
func (p *replay) placeholdersBefore(o Outcome) (list []placeholder) {
	trial := p.failedTrial(o)
	for _, reached := range slices.Backward(p.placeholders) {
		if trial < 0 || reached.trial == trial && reached.at <= o.At {
			list = append(list, reached)
		}
	}
	return list
}

// ownCaller returns the nearest caller that the student has been asked to write, or "".
func (p placeholder) ownCaller(all steps.List) string {
	for _, caller := range p.calls[1:] {
		if all.OfFunction(p.role, caller) >= 0 {
			return caller
		}
	}
	return ""
}
