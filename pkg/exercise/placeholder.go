package exercise

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// placeholder is a panic with NotImplemented that has ended an event.
type placeholder struct {
	trial          int
	at             time.Duration
	role, function string
}

// forgiver is a node that survives placeholders: one from [Forgiving], or the sandbox's proxy.
type forgiver interface {
	// OnPlaceholder makes the node report the function of each placeholder that it reaches.
	OnPlaceholder(report func(function string))
}

// watchPlaceholders makes a node of the submission report to the replay.
func (p *replay) watchPlaceholders(node sim.Node, role string) {
	report := func(function string) {
		if trial := len(p.trials) - 1; trial >= 0 && function != "" {
			p.placeholders = append(p.placeholders, placeholder{trial, p.trials[trial].World.Now(), role, function})
		}
	}
	for ; node != nil; node = wrappedBy(node) {
		if f, ok := node.(forgiver); ok {
			f.OnPlaceholder(report)
		}
	}
}

// reachedPlaceholders returns a remark on the placeholders that the run reached before
// it failed, after a space, or "". The latest comes first, since it is the likeliest cause.
func (p *replay) reachedPlaceholders(o Outcome, roles int) string {
	trial := p.failedTrial(o)
	var names []string
	isLikelyCause := false // every run reaches Start and Timer, even if a later step asks for them
	for _, reached := range slices.Backward(p.placeholders) {
		if trial >= 0 && (reached.trial != trial || reached.at > o.At) {
			continue
		}
		name := reached.function
		isLikelyCause = isLikelyCause || name != "Start" && name != "Timer"
		if roles > 1 {
			name = reached.role + "'s " + name
		}
		const most = 4
		if len(names) < most && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	list := strings.Join(names, ", ")
	if !isLikelyCause {
		return wording.Unwritten + list + ". Write it now, unless it belongs to a later step."
	}
	const remark = " The run reached panic(%q) in %s. This placeholder cuts the event short, so replace it in every function up to this step."
	return fmt.Sprintf(remark, NotImplemented, list)
}
