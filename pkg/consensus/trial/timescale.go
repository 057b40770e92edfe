package trial

import (
	"cmp"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// timescale lets package simtest test a slow service. The times in this package are written for
// faults that end at Calm, and are stretched in proportion. The zero value stretches nothing.
type timescale struct {
	faults time.Duration // takes the place of Calm
	waits  time.Duration // takes the place of Calm in the deadlines for progress, if it is longer
}

// Stretched returns the service with faults that end at another time than [Calm]. The deadlines for
// progress are stretched by the longer of the two times.
func (s Service) Stretched(faults, waits time.Duration) Service {
	s.scale = timescale{faults, waits}
	return s
}

func (t timescale) calm() time.Duration { return cmp.Or(t.faults, Calm) }

// stretch returns a time of the faults or the clients.
func (t timescale) stretch(d time.Duration) time.Duration { return inProportion(d, t.calm()) }

// timeout returns a client's timeout. It never shrinks, because latencies do not.
func (t timescale) timeout(d time.Duration) time.Duration { return max(d, t.stretch(d)) }

// deadline returns how long the servers may take to make progress.
func (t timescale) deadline(d time.Duration) time.Duration {
	return inProportion(d, max(t.waits, t.faults, Calm))
}

func inProportion(d, calm time.Duration) time.Duration {
	return time.Duration(float64(d) * (float64(calm) / float64(Calm)))
}

// stretchFaults moves the faults of a Weather's Config.
func (t timescale) stretchFaults(c *sim.Config) {
	for i, f := range c.Faults {
		if c.Faults[i].At = t.stretch(f.At); f.At == Calm {
			c.Faults[i].At = t.calm() // without a rounding error
		}
	}
}

func (t timescale) stretchVariant(v variant) variant {
	for _, d := range []*time.Duration{&v.Delay, &v.Length, &v.Rest, &v.holdBack, &v.least} {
		*d = t.stretch(*d)
	}
	return v
}

// settle gives the replicas time to catch up. Those of a slow service get more while they need it,
// and so does a liveness property of Service.Also.
func (j *judge) settle(advance func(time.Duration) sim.Stop) sim.Stop {
	stop := advance(settling)
	for passed := settling; stop.Err == nil && j.needsMoreThan(passed); passed *= 2 {
		stop = advance(min(passed, j.service.scale.deadline(longestWait)-passed))
	}
	return stop
}

func (j *judge) needsMoreThan(passed time.Duration) bool {
	j.follow()
	if passed < j.service.scale.deadline(settling) {
		return !j.settled() || unmet(j.also()) != nil
	}
	return passed < j.service.scale.deadline(longestWait) && violation(j.also(), check.Termination) != nil
}
