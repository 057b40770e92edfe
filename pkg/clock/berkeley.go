package clock

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Correct tells a slave by how much to correct its clock.
type Correct struct{ By time.Duration }

// Master keeps the clocks of a group together, its own among them (Gusella and
// Zatti 1989): in each round it measures how far every slave's clock is from
// its own, takes the fault-tolerant average of these differences and its own
// 0, and tells everybody its correction. Nobody's clock is taken for the truth.
// It outputs a [Poll] for each round in which anybody answered.
type Master struct {
	// Every is the pause between rounds, longer than Wait.
	Every time.Duration
	// Wait is how long answers are awaited.
	Wait time.Duration
	// Samples is how often each slave is asked in a round; the quickest answer
	// counts. Zero: 1.
	Samples int
	// Gamma is the paper's γ: clocks further than this from the largest group
	// count for nothing.
	Gamma time.Duration
	// Slew is the most by which clocks are made faster or slower. Zero: they
	// are stepped.
	Slew sim.Rate

	filters []Filter        // by slave, in the order of Peers
	asked   []time.Duration // T1 of this round's questions
}

// Poll is what a Master found in a round: the average of the differences from
// its own clock that counted, its own 0 included, and the slaves whose clocks
// did not count.
type Poll struct {
	Average  time.Duration
	Answered int
	Outliers []sim.ID
}

// Start begins the first round. It stops the run unless Every, Wait and Gamma are set.
func (m *Master) Start(env sim.Env) {
	switch {
	case m.Wait <= 0 || m.Every < m.Wait:
		panic(fmt.Sprintf("clock: Master.Wait is %v and Every is %v: make Wait longer than a round trip, and Every longer than Wait", m.Wait, m.Every))
	case m.Gamma <= 0:
		panic(fmt.Sprintf("clock: Master.Gamma is %v, so only one clock would count: give the largest difference between correct clocks", m.Gamma))
	}
	m.Timer(env, "round")
}

// Timer asks everybody, or ends a round.
func (m *Master) Timer(env sim.Env, name string) {
	switch {
	case name == "correct":
		m.correct(env)
		env.SetTimer("round", m.Every-m.Wait)
		return
	case name == "round":
		m.filters, m.asked = make([]Filter, len(env.Peers())), nil
		env.SetTimer("correct", m.Wait)
	}
	sim.Broadcast(env, Ask{env.Now()})
	if m.asked = append(m.asked, env.Now()); len(m.asked) < m.Samples {
		env.SetTimer("again", m.Wait/time.Duration(2*m.Samples))
	}
}

// Receive measures a slave's difference.
func (m *Master) Receive(env sim.Env, from sim.ID, message any) {
	tell, ok := message.(Tell)
	if !ok || !slices.Contains(m.asked, tell.T1) {
		return
	}
	for i, peer := range env.Peers() {
		if peer == from {
			m.filters[i].Size = max(1, m.Samples)
			m.filters[i].Add(Exchange{tell.T1, tell.T2, tell.T3, env.Now()}, env.Elapsed())
		}
	}
}

func (m *Master) correct(env sim.Env) {
	differences, who := []time.Duration{0}, []sim.ID{env.ID()}
	for i, peer := range env.Peers() {
		if best, ok := m.filters[i].Best(); ok {
			differences, who = append(differences, best.Offset()), append(who, peer)
		}
	}
	if len(who) == 1 {
		return
	}
	average, counted := FaultTolerant(differences, m.Gamma)
	poll := Poll{Average: average, Answered: len(who) - 1}
	for i, id := range who {
		if id != env.ID() {
			env.Send(id, Correct{average - differences[i]})
		}
		if !counted[i] {
			poll.Outliers = append(poll.Outliers, id)
		}
	}
	Set(env, average, m.Slew)
	env.Output(poll)
}

// String writes a poll in words.
func (p Poll) String() string {
	return fmt.Sprintf("average %v of %d, without %v", p.Average, p.Answered+1, p.Outliers)
}

// Slave tells its time to whoever asks, and corrects its clock as its master
// says.
type Slave struct {
	// Slew is as the Master's.
	Slew sim.Rate
}

// Start does nothing.
func (Slave) Start(sim.Env) {}

// Timer does nothing.
func (Slave) Timer(sim.Env, string) {}

// Receive answers, or corrects the clock.
func (s Slave) Receive(env sim.Env, from sim.ID, message any) {
	if c, ok := message.(Correct); ok {
		Set(env, c.By, s.Slew)
		return
	}
	Server{}.Receive(env, from, message)
}

// FaultTolerant is the average of Gusella and Zatti (1989): it takes the
// largest group of values of which no two are further apart than gamma, and
// averages those, so that a clock that has gone mad counts for nothing. counted
// says which values those are. Of several groups of the same size it is the
// one with the smallest values; of no values the average is 0.
func FaultTolerant(values []time.Duration, gamma time.Duration) (mean time.Duration, counted []bool) {
	counted = make([]bool, len(values))
	sorted := slices.Sorted(slices.Values(values))
	first, end := 0, 0
	for i := range sorted {
		j := i
		for j < len(sorted) && sorted[j]-sorted[i] <= gamma {
			j++
		}
		if j-i > end-first {
			first, end = i, j
		}
	}
	if end == first {
		return 0, counted
	}
	low, high := sorted[first], sorted[end-1]
	for i, v := range values {
		counted[i] = low <= v && v <= high
	}
	return Average(sorted[first:end]), counted
}

// Average is the mean of some values, rounded down, without overflow; 0 of
// none.
func Average(values []time.Duration) time.Duration {
	if len(values) == 0 {
		return 0
	}
	base, sum, n := values[0], time.Duration(0), time.Duration(len(values))
	for _, v := range values {
		sum += v - base
	}
	quotient := sum / n
	if sum%n < 0 {
		quotient--
	}
	return base + quotient
}
