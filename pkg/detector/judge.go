package detector

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Verdict says how well a group's detectors did in one run, in the classes of
// Chandra and Toueg (1996). Their runs are infinite and ours are not, so a Verdict
// checks at the end of the run what they require eventually.
type Verdict struct {
	// Completeness is strong completeness: at the end, every live process suspects
	// every crashed one. Slowest is the longest that this took after a crash.
	Completeness bool
	Slowest      time.Duration
	// Mistakes counts how often a live process began to suspect a live one. Zero
	// means strong accuracy.
	Mistakes int
	// Eventually is eventual strong accuracy: at the end, no live process suspects a
	// live one. Last is when the last such suspicion ended.
	Eventually bool
	Last       time.Duration
	// Spared is weak accuracy: at least one live process was never suspected.
	Spared bool
}

// Judge looks at the outputs of processes 0 … len(crashed)−1, each of which
// watches all others and has trusted them from its first Trust on. crashed
// says when each one crashed for good; a negative time: never.
func Judge(outs []sim.Out, crashed []time.Duration) Verdict {
	v := Verdict{Completeness: true, Eventually: true}
	for of := range crashed {
		if crashed[of] >= 0 {
			v.crash(outs, sim.ID(of), crashed)
			continue
		}
		before := v.Mistakes
		v.live(outs, sim.ID(of), crashed)
		v.Spared = v.Spared || v.Mistakes == before
	}
	return v
}

// crash judges the opinions of a process that has crashed.
func (v *Verdict) crash(outs []sim.Out, of sim.ID, crashed []time.Duration) {
	for by := range crashed {
		if crashed[by] >= 0 {
			continue
		}
		took, detected := DetectionOf(outs, sim.ID(by), of, crashed[of])
		if v.Completeness = v.Completeness && detected; detected {
			v.Slowest = max(v.Slowest, took)
		}
	}
}

// live judges the opinions of a process that is up.
func (v *Verdict) live(outs []sim.Out, of sim.ID, crashed []time.Duration) {
	wrong := make([]bool, len(crashed))
	for _, out := range outs {
		trusts, about := opinion(out.Value)
		if about != of || crashed[out.Node] >= 0 {
			continue
		}
		if !trusts && !wrong[out.Node] {
			v.Mistakes++
		}
		if trusts && wrong[out.Node] {
			v.Last = max(v.Last, out.At)
		}
		wrong[out.Node] = !trusts
	}
	for _, w := range wrong {
		v.Eventually = v.Eventually && !w
	}
}

// String says the verdict in a line.
func (v Verdict) String() string {
	return fmt.Sprintf("completeness %v (slowest %v), %d mistakes, none in the end: %v", v.Completeness, v.Slowest, v.Mistakes, v.Eventually)
}
