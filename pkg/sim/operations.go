package sim

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/stats"
)

// Operation is one operation of a client, reconstructed from a run's outputs.
type Operation struct {
	Client            ID
	Op                uint64
	Input, Output     any
	Invoked, Returned time.Duration // true times
	Pending           bool          // true if it has no Return; Output and Returned are then zero

	ranks ranks
}

type ranks struct{ Invoked, Returned int32 }

// Ranks returns the places of the invocation and the return among those of other operations
// at the same time. A higher rank is later. Both are 0 if no order is known or needed.
func (o Operation) Ranks() (invoked, returned int) {
	return int(o.ranks.Invoked), int(o.ranks.Returned)
}

// Precedes reports whether the operation returned before the later one was invoked. If
// both happened at the same time, the order of the world's outputs decides. Operations
// that did not come from a world have no such order, and overlap in that case.
func (o Operation) Precedes(later Operation) bool {
	return !o.Pending && (o.Returned < later.Invoked || o.Returned == later.Invoked && o.ranks.Returned < later.ranks.Invoked)
}

// Latency returns the time from Invoke to Return, or [Never] if the operation is pending.
func (o Operation) Latency() time.Duration {
	if o.Pending {
		return Never
	}
	return o.Returned - o.Invoked
}

// Operations returns the operations that the outputs invoke, in order of invocation. If a
// client reuses a number, as it may after a restart, the earlier operation with that
// number stays pending.
//
// The operations remember the order of outputs that have the same time; see
// [Operation.Precedes]. Copies keep that order, but JSON does not. Outputs whose Step is 0
// did not come from a world, and are ordered only by their times.
func Operations(outs []Out) []Operation {
	type name struct {
		client ID
		op     uint64
	}
	var list []Operation
	open := map[name]int{}
	var order ranking
	for _, out := range outs {
		switch v := out.Value.(type) {
		case Invoke:
			open[name{out.Node, v.Op}] = len(list)
			list = append(list, Operation{Client: out.Node, Op: v.Op, Input: v.Input, Invoked: out.At, Pending: true,
				ranks: ranks{Invoked: order.next(out, false)}})
		case Return:
			key := name{out.Node, v.Op}
			if i, known := open[key]; known {
				delete(open, key)
				list[i].Output, list[i].Returned, list[i].Pending = v.Output, out.At, false
				list[i].ranks.Returned = order.next(out, true)
			}
		}
	}
	return list
}

// ranking numbers the invocations and returns of one instant. The rank rises only where
// one kind follows the other, since no other order matters to an operation.
type ranking struct {
	at             time.Duration
	rank           int32
	begun, returns bool
}

func (r *ranking) next(out Out, returns bool) int32 {
	if !r.begun || out.At != r.at || out.Step == 0 {
		r.rank = 0
	} else if returns != r.returns {
		r.rank++
	}
	r.at, r.begun, r.returns = out.At, true, returns
	return r.rank
}

// Never is the time until something that did not happen, such as the answer to a pending
// operation. It is the largest Duration, so test for it before you add results. Charts show it
// as a missing value, in any unit from seconds to nanoseconds.
const Never time.Duration = math.MaxInt64

// Load summarises the clients' operations in a window of time.
type Load struct {
	Window     time.Duration
	Offered    int             // operations invoked in the window
	Returned   int             // how many of the Offered operations were eventually answered
	Pending    int             // how many of the Offered operations were never answered
	Throughput float64         // operations that returned in the window, per second
	Mean       time.Duration   // the mean latency of the Returned operations, or Never if there are none
	Latencies  []time.Duration // the latencies of the Returned operations, sorted
}

// Measure returns the load in a window of true time, which includes its start and excludes
// its end. Leave out the beginning of a run, when queues are still empty. Measure
// panics if the window ends before it starts.
func Measure(operations []Operation, from, to time.Duration) Load {
	if to < from {
		panic(fmt.Sprintf("sim.Measure: the window from %v to %v ends before it starts: give its end, not its length", from, to))
	}
	l := Load{Window: to - from, Mean: Never}
	inside := func(t time.Duration) bool { return from <= t && t < to }
	done, sum := 0, 0.0
	for _, o := range operations {
		if !o.Pending && inside(o.Returned) {
			done++
		}
		switch {
		case !inside(o.Invoked):
			continue
		case o.Pending:
			l.Pending++
		default:
			l.Latencies = append(l.Latencies, o.Latency())
			sum += float64(o.Latency())
		}
	}
	slices.Sort(l.Latencies)
	l.Returned = len(l.Latencies)
	l.Offered = l.Returned + l.Pending
	if l.Returned > 0 {
		l.Mean = time.Duration(sum / float64(l.Returned))
	}
	if l.Window > 0 {
		l.Throughput = float64(done) / l.Window.Seconds()
	}
	return l
}

// Quantile returns the p-quantile of the latencies of all Offered operations, by the
// nearest-rank method: 0.5 gives the median, and 1 the maximum. A pending operation counts as
// slower than any other. The result is [Never] if the quantile lies among those, or if no
// operation was offered. Quantile panics unless p is from 0 to 1.
func (l Load) Quantile(p float64) time.Duration {
	rank := stats.Rank(p, len(l.Latencies)+l.Pending)
	if rank > len(l.Latencies) {
		return Never
	}
	return l.Latencies[rank-1]
}

// Outstanding returns how many operations had begun but not completed at the given time.
func Outstanding(operations []Operation, at time.Duration) int {
	n := 0
	for _, o := range operations {
		if o.Invoked <= at && (o.Pending || o.Returned > at) {
			n++
		}
	}
	return n
}
