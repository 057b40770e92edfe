package check

import (
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Outcome is the result of checking a property. Only Holds is a pass.
type Outcome int

// The outcomes. The zero value is Unknown.
const (
	Unknown  Outcome = iota // the search gave up, or the check does not apply to this history
	Holds                   // the property holds
	Violated                // the property is violated
)

// String returns the outcome as one word.
func (o Outcome) String() string { return [...]string{"unknown", "holds", "violated"}[o] }

// Verdict is the outcome of checking one property of a history.
type Verdict struct {
	// Property is the name of the checked property, such as "linearizability".
	Property string
	Outcome  Outcome
	// Reason explains which operation violates the property and why, or why the outcome is
	// unknown. It is empty if the property holds.
	Reason string
	// Offending is the index in the history of the operation that violates the property, or -1
	// if there is none.
	Offending int
	// Order lists the indices of the operations in an order that explains the history. It is
	// set only if the property holds and the check finds such an order. Linearizable groups
	// the operations by key. Order may include pending operations that need not have taken
	// effect.
	Order []int
}

// Passed reports whether the property holds.
func (v Verdict) Passed() bool { return v.Outcome == Holds }

// String formats the verdict as one line.
func (v Verdict) String() string {
	if v.Reason == "" {
		return fmt.Sprintf("%s: %v", v.Property, v.Outcome)
	}
	return fmt.Sprintf("%s: %v. %s", v.Property, v.Outcome, v.Reason)
}

func holds(property string, order []int) Verdict {
	return Verdict{Property: property, Outcome: Holds, Offending: -1, Order: order}
}

func unknown(property, format string, args ...any) Verdict {
	return Verdict{Property: property, Reason: fmt.Sprintf(format, args...), Offending: -1}
}

func violated(property string, offending int, format string, args ...any) Verdict {
	return Verdict{Property: property, Outcome: Violated, Reason: fmt.Sprintf(format, args...), Offending: offending}
}

// Say describes an operation in words: "client 3's read of x (it returned 0), begun
// at 1.2s, answered at 1.3s".
func Say(o sim.Operation) string {
	what := fmt.Sprintf("%+v", o.Input)
	switch input := o.Input.(type) {
	case Read:
		what = "read of " + input.Key
	case Write:
		what = fmt.Sprintf("write of %v to %s", input.Value, input.Key)
	default:
		if strings.HasPrefix(what, "{") {
			what = show.Named(input)
		}
	}
	if _, write := o.Input.(Write); !write && !o.Pending {
		what += fmt.Sprintf(" (it returned %v)", o.Output)
	}
	until := "and never answered"
	if !o.Pending {
		until = fmt.Sprintf("answered at %v", o.Returned.Round(time.Microsecond))
	}
	return fmt.Sprintf("client %d's %s, begun at %v, %s", o.Client, what, o.Invoked.Round(time.Microsecond), until)
}
