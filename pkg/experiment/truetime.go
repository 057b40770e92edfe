package experiment

import (
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/clock"
	"github.com/faultline-go/faultline/pkg/sim"
)

var trueTime = &Experiment{
	Name: "truetime",
	About: "Servers whose clocks report their own uncertainty give each transaction a timestamp and wait until that time has passed; " +
		"a client runs one transaction after another (Spanner, Corbett et al. 2012).",
	Runs: 100,
	Params: []Param{
		{Name: "servers", Kind: Integer, Default: 3, Min: 2, Max: 100, About: "How many servers there are; two transactions in a row go to different ones."},
		{Name: "wait", Kind: Choice, Choices: []string{"yes", "no"}, About: "Whether a server waits until the timestamp that it chose has certainly passed."},
		{Name: "epsilon", Unit: "ms", Default: 1, Min: 0.001, Max: 1000, About: "The uncertainty right after a server was synchronised: the delay to the time master."},
		{Name: "poll", Unit: "s", Default: 30, Min: 1, Max: 1e5, About: "The time between two synchronisations of a server."},
		{Name: "assumed_ppm", Unit: "ppm", Default: 200, Max: 50_000, About: "The largest rate error that the servers assume."},
		{Name: "drift_ppm", Unit: "ppm", Default: 200, Max: 50_000, About: "The largest rate error that their clocks really have, fast or slow; if it exceeds assumed_ppm, the guarantee no longer holds."},
		{Name: "paxos", Unit: "ms", Max: 1e5, About: "How long the Paxos round takes; it runs at the same time as the wait."},
		{Name: "hop", Unit: "ms", Default: 0.1, Max: 1e5, About: "The one-way delay between client and server."},
		{Name: "pairs", Kind: Integer, Default: 100, Min: 1, Max: 100_000, About: "How many pairs of back-to-back transactions a run has."},
	},
	Metrics: []Metric{
		{Name: "wait", Unit: "ms", About: "The mean time from choosing a timestamp until it has certainly passed."},
		{Name: "latency", Unit: "ms", About: "The mean time from choosing a timestamp to the commit, measured by the server's oscillator."},
		{Name: "epsilon", Unit: "ms", About: "The mean uncertainty at the moment when a timestamp is chosen."},
		{Name: "violations", Unit: "pairs", About: "In how many pairs the second transaction began after the first had committed, yet did not get a later timestamp."},
		{Name: "misses", Unit: "times", About: "How many times the true time was outside the interval that a server's clock reported."},
	},
	Perform: performTrueTime,
}

type (
	begin     struct{ N int }
	committed struct{ N int }
	// chosen is a server's output when it gives a transaction its time.
	chosen struct {
		N   int
		Now clock.Interval
	}
	// certain is its output when that time has passed, for certain.
	certain struct{ N int }
	// commits is its output when it commits. After is the time since it chose the
	// timestamp, by its own oscillator.
	commits struct {
		N     int
		After time.Duration
	}
)

// spanner is a server: its time master is the process before the last.
type spanner struct {
	tt                 clock.TrueTime
	master             sim.ID
	first, poll, paxos time.Duration
	wait               bool

	client  sim.ID
	n       int // of the transaction under way
	time    time.Duration
	begun   time.Duration // Elapsed when it was chosen
	pending int           // what it still waits for
}

func (s *spanner) Start(env sim.Env) {
	s.Timer(env, "sync")
	env.SetTimer("sync", s.first)
}

func (s *spanner) Timer(env sim.Env, name string) {
	switch name {
	case "sync":
		env.Send(s.master, clock.Ask{T1: env.Now()})
		env.SetTimer("sync", s.poll)
	case "paxos":
		s.proceed(env)
	case "certain":
		s.await(env)
	}
}

func (s *spanner) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case clock.Tell:
		s.tt.Sync(env, clock.Exchange{T1: m.T1, T2: m.T2, T3: m.T3, T4: env.Now()})
	case begin:
		now := s.tt.Now(env)
		s.client, s.n, s.time, s.begun, s.pending = from, m.N, now.Latest, env.Elapsed(), 1
		env.Output(chosen{m.N, now})
		if s.wait {
			s.pending++
		}
		env.SetTimer("paxos", s.paxos)
		s.await(env)
	}
}

// await waits until the transaction's time has passed; it looks again, since a
// synchronisation in between may have changed the interval.
func (s *spanner) await(env sim.Env) {
	if wait := s.tt.Wait(env, s.time); wait > 0 {
		env.SetTimer("certain", wait)
		return
	}
	env.Output(certain{s.n})
	if s.wait {
		s.proceed(env)
	}
}

func (s *spanner) proceed(env sim.Env) {
	if s.pending--; s.pending == 0 {
		env.Output(commits{s.n, env.Elapsed() - s.begun})
		env.Send(s.client, committed{s.n})
	}
}

// shopper begins the second transaction of a pair as soon as the first is
// committed, and the next pair some time later.
type shopper struct {
	servers, left int
	pause         sim.Law
	n             int
	server        int
}

func (s *shopper) Start(env sim.Env) { env.SetTimer("next", env.Rand().Duration(s.pause)) }

func (s *shopper) Timer(env sim.Env, _ string) { s.begin(env) }

// begin sends a transaction to a different server from the previous one.
func (s *shopper) begin(env sim.Env) {
	s.server = (s.server + 1 + env.Rand().IntN(s.servers-1)) % s.servers
	s.n++
	env.Send(sim.ID(s.server), begin{s.n})
}

func (s *shopper) Receive(env sim.Env, _ sim.ID, _ any) {
	if s.n%2 == 1 {
		s.begin(env)
		return
	}
	if s.left--; s.left > 0 {
		env.SetTimer("next", env.Rand().Duration(s.pause))
	} else {
		env.Status("finished")
	}
}

func performTrueTime(t *Trial) error {
	n, poll := t.Int("servers"), t.Time("poll")
	ppm := func(name string) sim.Rate { return sim.Rate(math.Round(t.Number(name) * float64(sim.PPM))) }
	random, master, client := t.Rand(), sim.ID(n), sim.ID(n+1)
	c := sim.Config{
		Nodes: n + 1, Clients: 1,
		Link:   sim.Link{Latency: sim.Constant(t.Time("hop"))},
		Clock:  sim.Clock{OffsetUpTo: time.Second, RateUpTo: ppm("drift_ppm")},
		Clocks: []sim.ClockRule{{Node: master}, {Node: client}},
		Budget: sim.Budget{Events: 10_000_000},
	}
	// The delays to and from the master are split at random for each server.
	// Together they take 2ε, so the server's clock is wrong by up to ε.
	phase, epsilon := make([]time.Duration, n), t.Time("epsilon")
	for id := range sim.ID(n) {
		out := random.Duration(sim.Uniform(0, 2*epsilon))
		phase[id] = 2*epsilon + random.Duration(sim.Uniform(0, poll))
		c.Links = append(c.Links, sim.LinkRule{From: id, To: master, Link: sim.Link{Latency: sim.Constant(out)}},
			sim.LinkRule{From: master, To: id, Link: sim.Link{Latency: sim.Constant(2*epsilon - out)}})
	}
	w := Must(t.World(c, func(id sim.ID) sim.Node {
		switch id {
		case master:
			return clock.Server{}
		case client:
			return &shopper{servers: n, left: t.Int("pairs"), pause: sim.Uniform(poll/2, 3*poll/2)}
		}
		return &spanner{tt: clock.TrueTime{Drift: ppm("assumed_ppm")}, master: master, first: phase[id], poll: poll,
			paxos: t.Time("paxos"), wait: t.Choice("wait") == "yes"}
	}))
	stop := w.RunUntil(func(w *sim.World) bool { return w.Status(client) == "finished" })
	if stop.Err != nil {
		return stop.Err
	}
	measureTrueTime(t, w.Outputs())
	return nil
}

func measureTrueTime(t *Trial, outputs []sim.Out) {
	var wait, latency, epsilon, violations, misses, waits, n float64
	began := map[int]sim.Out{}
	for _, out := range outputs {
		switch v := out.Value.(type) {
		case chosen:
			began[v.N] = out
			n, epsilon = n+1, epsilon+ms(v.Now.Radius())
			if !v.Now.Contains(out.At) {
				misses++
			}
			if first, ok := began[v.N-1]; ok && v.N%2 == 0 && v.Now.Latest <= first.Value.(chosen).Now.Latest {
				violations++
			}
		case certain:
			waits, wait = waits+1, wait+ms(out.At-began[v.N].At)
		case commits:
			latency += ms(v.After)
		}
	}
	t.Measure("wait", wait/waits)
	t.Measure("latency", latency/n)
	t.Measure("epsilon", epsilon/n)
	t.Measure("violations", violations)
	t.Measure("misses", misses)
}
