package register

import (
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Plan is a client's choice of operations.
type Plan struct {
	// Server is whom it asks.
	Server sim.ID
	// Keys are the registers that it uses, in turn. Empty: "x".
	Keys []string
	// Writes is the share of operations that are writes, spread evenly: 0.5
	// makes every second one a write. Values is the first value that it writes;
	// the next is one higher. Give each client a range of its own, so that no
	// two writes write the same value.
	Writes float64
	Values int
	// Operations is how many there are.
	Operations uint64
	// Arrivals is the time before each operation.
	Arrivals sim.Law
	// Patience is how long it waits for an answer; then the operation stays
	// pending. Zero: for ever.
	Patience time.Duration
}

// NewClient is a client whose operations begin at moments of their own, whether
// earlier ones are answered or not.
func NewClient(p Plan) *sim.OpenClient {
	return &sim.OpenClient{
		Operations: p.Operations, Arrivals: p.Arrivals, Request: p.request, Answer: Answer,
		To: p.Server, Timeout: p.Patience, Attempts: 1,
	}
}

// NewLoop is a client whose operations follow each other, each after the
// answer to the one before and a pause of p.Arrivals.
func NewLoop(p Plan) *sim.Client {
	return &sim.Client{
		Operations: p.Operations, Think: p.Arrivals, Request: p.request, Answer: Answer,
		To: p.Server, Timeout: p.Patience, Attempts: 1,
	}
}

// request makes operation op; retries make the same one.
func (p Plan) request(op uint64) any {
	key := "x"
	if n := uint64(len(p.Keys)); n > 0 {
		key = p.Keys[op%n]
	}
	before, after := int(p.Writes*float64(op-1)), int(p.Writes*float64(op))
	if after > before {
		return Put{op, key, p.Values + before}
	}
	return Get{op, key}
}

// Answer reads a Reply, as sim.Client's Answer does.
func Answer(message any) (op uint64, output any, ok bool) {
	r, ok := message.(Reply)
	return r.Op, r.Value, ok
}

// History is what clients saw of the registers, as check.Read and check.Write.
func History(outs []sim.Out) []sim.Operation {
	var history []sim.Operation
	for _, o := range sim.Operations(outs) {
		switch m := o.Input.(type) {
		case Get:
			o.Input = check.Read{Key: m.Key}
		case Put:
			o.Input, o.Output = check.Write{Key: m.Key, Value: m.Value}, nil
		default:
			continue
		}
		history = append(history, o)
	}
	return history
}

// Readings are the values that the servers' copies of a key had, for
// check.Convergence; the servers need Tell. Every copy is 0 at first.
func Readings(outs []sim.Out, key string, servers []sim.ID) []check.Reading {
	var readings []check.Reading
	for _, id := range servers {
		readings = append(readings, check.Reading{Replica: id, Value: 0})
	}
	for _, o := range outs {
		if h, ok := o.Value.(Holding); ok && h.Key == key {
			readings = append(readings, check.Reading{At: o.At, Replica: o.Node, Value: h.Value})
		}
	}
	return readings
}

// Stale counts the reads that certainly violate linearizability by themselves:
// between the write whose value it returned and the read, another write began
// and was answered. Values must be written once only; the first value, 0, is
// older than any write.
func Stale(history []sim.Operation) (stale, reads int) {
	writes := map[check.Write]sim.Operation{}
	for _, o := range history {
		if w, ok := o.Input.(check.Write); ok {
			writes[w] = o
		}
	}
	for _, o := range history {
		r, ok := o.Input.(check.Read)
		if !ok || o.Pending {
			continue
		}
		reads++
		source, written := writes[check.Write{Key: r.Key, Value: o.Output}]
		for _, w := range history {
			input, ok := w.Input.(check.Write)
			after := !written || source.Precedes(w)
			if ok && input.Key == r.Key && after && w.Precedes(o) {
				stale++
				break
			}
		}
	}
	return stale, reads
}
