package stage

import (
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Glimpse selects, for chart.History, what clients of a key-value store saw around
// the operation that a verdict names: all operations on its key that began before
// it ended, but for those answered more than the given time before it began. The
// verdict that is returned names the operation's place in this selection.
//
// Deprecated: Pass the operations to chart.History.
func Glimpse(outputs []sim.Out, v check.Verdict, before time.Duration) ([]sim.Operation, check.Verdict) {
	all := sim.Operations(outputs)
	if v.Offending < 0 || v.Offending >= len(all) {
		return nil, v
	}
	named := plain(all[v.Offending])
	var seen []sim.Operation
	offending := -1
	for i, o := range all {
		o = plain(o)
		if key(o) != key(named) || o.Invoked > named.Returned || !o.Pending && o.Returned < named.Invoked-before {
			continue
		}
		if i == v.Offending {
			offending = len(seen)
		}
		seen = append(seen, o)
	}
	v.Offending, v.Order = offending, nil
	return seen, v
}

// plain turns an operation on the store into one on a register.
func plain(o sim.Operation) sim.Operation {
	request, _ := o.Input.(consensus.Request)
	switch c := request.Command.(type) {
	case consensus.Put:
		o.Input, o.Output = check.Write{Key: c.Key, Value: c.Value}, nil
	case consensus.Get:
		o.Input = check.Read{Key: c.Key}
		if v, ok := o.Output.(consensus.Value); ok {
			o.Output = v.Value
		}
	}
	return o
}

func key(o sim.Operation) string {
	switch input := o.Input.(type) {
	case check.Write:
		return input.Key
	case check.Read:
		return input.Key
	}
	return ""
}
