package cluster

import (
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

func TestFaultsAreToldInWords(t *testing.T) {
	pair, all := sim.Group{1, 2}, sim.Group{0, 1, 2}
	for want, fault := range map[string]sim.Fault{
		"Messages between B, C now take 5ms":                      sim.SetLink(ms, pair, pair, sim.Link{Latency: sim.Constant(5 * ms)}),
		"Messages between all processes now arrive immediately":   sim.SetLink(ms, all, all, sim.Link{}),
		"Messages from A to B, C now are lost":                    sim.SetLink(ms, sim.Group{0}, pair, sim.Link{Loss: 1}),
		"Messages between B, C now take 1ms to 2ms, 10% are lost": sim.SetLink(ms, pair, pair, sim.Link{Latency: sim.Uniform(ms, 2*ms), Loss: 0.1}),
		"B slows down":                     sim.SlowDown(ms, 1, 3, 0),
		"B's disk now behaves differently": sim.SetDisk(ms, 1, sim.DiskLaw{}),
		"jumps back by 2ms":                {When: sim.When{At: ms}, Kind: sim.FaultClockStep, Node: 1, By: -2 * ms},
	} {
		spec := tickers(sim.Link{})
		spec.Config.Names, spec.Config.Faults = []string{"A", "B", "C"}, []sim.Fault{fault}
		r, err := Record(spec)
		if err != nil {
			t.Fatal(err)
		}
		var told []string
		for _, f := range r.Frames {
			if f.At != ms {
				continue
			}
			told = append(told, r.Texts[f.Text])
			for _, e := range f.Effects {
				told = append(told, r.Texts[e.Text])
			}
		}
		if !slices.Contains(told, want) {
			t.Errorf("%v is told as %q, want %q", fault, told, want)
		}
	}
}
