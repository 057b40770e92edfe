package experiment

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// differ says whether any two outputs have different values.
func differ(outputs []sim.Out) bool {
	return slices.ContainsFunc(outputs, func(o sim.Out) bool { return o.Value != outputs[0].Value })
}

// untilAnswered runs a world until its clients have had want answers, or until
// no answer has come for longer than patience.
func untilAnswered(w *sim.World, want int, patience time.Duration) (answered bool) {
	read, returned, last := 0, 0, time.Duration(0)
	must(w.RunUntil(func(w *sim.World) bool {
		for ; read < len(w.Outputs()); read++ {
			if _, ok := w.Outputs()[read].Value.(sim.Return); ok {
				returned, last = returned+1, w.Now()
			}
		}
		return returned == want || w.Now() > last+patience
	}).Err)
	return returned == want
}

// measureLatency measures latency and delays: how long answers took on average,
// not counting each client's first.
func measureLatency(t *Trial, w *sim.World) {
	sum, answers := time.Duration(0), 0
	for _, o := range sim.Operations(w.Outputs()) {
		if o.Op > 1 && !o.Pending {
			sum, answers = sum+o.Latency(), answers+1
		}
	}
	if answers > 0 {
		t.Measure("latency", ms(sum)/float64(answers))
		t.Measure("delays", float64(sum)/float64(answers)/float64(t.Time("delay")))
	}
}

// group returns the processes with IDs from from up to, but not including, to.
func group(from, to int) (list sim.Group) {
	for id := from; id < to; id++ {
		list = append(list, sim.ID(id))
	}
	return list
}
