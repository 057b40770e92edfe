package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/clock"
	"github.com/faultline-go/faultline/pkg/sim"
)

// graphParams are the parameters of a random message graph: processes that
// send each other messages at random moments, each with its own clock.
var graphParams = append([]Param{
	{Name: "nodes", Kind: Integer, Default: 4, Min: 2, Max: 100, About: "How many processes there are."},
	{Name: "duration", Unit: "ms", Default: 500, Min: 1, Max: 1e5, About: "How long the run lasts; memory use grows with the square of the number of events."},
	{Name: "pause", Unit: "ms", Default: 20, Min: 0.01, Max: hour, About: "The mean pause between two events of a process; pauses are exponentially distributed."},
	{Name: "alone", Default: 0.3, Max: 1, About: "The share of these events that send no message."},
	{Name: "skew", Unit: "ms", Default: 50, Max: hour, About: "The largest difference between any two clocks, not counting drift."},
	{Name: "common", Unit: "s", Default: 10, Max: 1e6, About: "How far all clocks are ahead of true time; this should not affect the results."},
	{Name: "rate_ppm", Unit: "ppm", Max: 100_000, About: "The largest rate error of a clock, fast or slow."},
}, delayParams...)

// stamps are the timestamps of one event, from every kind of clock.
type stamps struct {
	Clock   time.Duration // the process's own
	Lamport clock.Timestamp
	Vector  clock.Vector
	Hybrid  clock.Hybrid
}

// scribe outputs the stamps of each of its events. Each message carries the
// stamps of its send event.
type scribe struct {
	pause   sim.Law
	alone   float64
	lamport clock.Lamport
	vector  clock.Vector
	hlc     clock.HLC
}

func (s *scribe) Start(env sim.Env) { env.SetTimer("next", env.Rand().Duration(s.pause)) }

func (s *scribe) Timer(env sim.Env, _ string) {
	stamp := stamps{env.Now(), clock.Timestamp{Time: s.lamport.Tick(), Process: env.ID()}, s.vector.Tick(env.ID()), s.hlc.Tick(env.Now())}
	env.Output(stamp)
	if peers := env.Peers(); !env.Rand().Bool(s.alone) {
		env.Send(peers[env.Rand().IntN(len(peers))], stamp)
	}
	s.Start(env)
}

func (s *scribe) Receive(env sim.Env, _ sim.ID, message any) {
	m := message.(stamps)
	env.Output(stamps{env.Now(), clock.Timestamp{Time: s.lamport.Receive(m.Lamport.Time), Process: env.ID()},
		s.vector.Receive(env.ID(), m.Vector), s.hlc.Receive(m.Hybrid, env.Now())})
}

// stamped is an event of a scribe.
type stamped struct {
	index int // in the trace
	stamps
}

// scribes makes the run, and returns its events and their true happened-before
// relation. apart is the largest difference between any two clocks.
func scribes(t *Trial) (events []stamped, past *clock.Past, apart time.Duration) {
	law := delayOf(t)
	n := t.Int("nodes")
	w := Must(t.World(sim.Config{
		Nodes: n, Link: sim.Link{Latency: law}, Record: sim.Everything,
		Clock: sim.Clock{Offset: t.Time("common"), OffsetUpTo: t.Time("skew") / 2, RateUpTo: sim.Rate(t.Number("rate_ppm") * float64(sim.PPM))},
	}, func(sim.ID) sim.Node {
		return &scribe{pause: sim.Exponential(t.Time("pause")), alone: t.Number("alone"), vector: clock.NewVector(n)}
	}))
	apart = skewOf(w, n)
	must(w.Run(t.Time("duration")).Err)
	// Drift is constant, so the clocks were furthest apart at the start or at the
	// end.
	apart = max(apart, skewOf(w, n))
	trace := w.Trace()
	for i, e := range trace.Events {
		if e.Kind == sim.EventOutput {
			events = append(events, stamped{i, e.Value.(stamps)})
		}
	}
	return events, Must(clock.PastOf(trace)), apart
}

// skewOf is how far the clocks are apart now.
func skewOf(w *sim.World, n int) time.Duration {
	first, last := w.ClockOf(0), w.ClockOf(0)
	for id := range sim.ID(n) {
		first, last = min(first, w.ClockOf(id)), max(last, w.ClockOf(id))
	}
	return last - first
}
