package check

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

const eventual = "eventual consistency"

// Eventual checks a history of Read and Write operations, assuming that the replicas
// have converged by the time calm. For each key, all reads that begin at calm or
// later must return the same value, which is either one that was written or the
// initial value (Vogels 2009). Earlier reads may return anything. If there are no
// such late reads, the outcome is Unknown.
func Eventual(initial any, history []sim.Operation, calm time.Duration) Verdict {
	if v, bad := malformed(eventual, history, true); bad {
		return v
	}
	written, all := map[any]bool{}, writes{}
	for _, o := range history {
		if w, ok := o.Input.(Write); ok {
			written[all.key(w)] = true
		}
	}
	first := map[string]int{}
	for i, o := range history {
		read, ok := o.Input.(Read)
		if !ok || o.Pending || o.Invoked < calm {
			continue
		}
		before, known := first[read.Key]
		switch {
		case !written[all.key(Write{read.Key, o.Output})] && !same(o.Output, initial):
			return violated(eventual, i, "%s", unwritten(initial, history, o))
		case known && !same(history[before].Output, o.Output):
			return violated(eventual, i, "%s, disagrees with %s. From %v on, all reads should agree.", capital(Say(o)), Say(history[before]), calm)
		case !known:
			first[read.Key] = i
		}
	}
	if len(first) == 0 {
		return unknown(eventual, "No read begins at %v or later: read every key once the writes are over.", calm)
	}
	return holds(eventual, nil)
}
