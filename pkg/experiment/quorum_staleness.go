package experiment

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/register"
	"github.com/faultline-go/faultline/pkg/sim"
)

var quorumStaleness = &Experiment{
	Name:  "quorum-staleness",
	About: "A key is written k times through a quorum of w of n servers, and then read through a quorum of r (PBS, Bailis et al. 2012).",
	Runs:  1000,
	Params: []Param{
		{Name: "n", Kind: Integer, Default: 3, Min: 1, Max: 100, About: "How many servers have a copy."},
		{Name: "r", Kind: Integer, Default: 1, Min: 1, Max: 100, About: "How many copies a read waits for."},
		{Name: "w", Kind: Integer, Default: 1, Min: 1, Max: 100, About: "How many copies a write waits for."},
		{Name: "k", Kind: Integer, Default: 1, Min: 1, Max: 1000, About: "How many versions are written, one after the other, before the read; the read should return one of them."},
		{Name: "t", Unit: "ms", Max: hour, About: "The time from the answer to the last write until the read begins."},
		{Name: "model", Kind: Choice, Choices: []string{"fixed", "wars"},
			About: "fixed: a request goes to just w or r random servers and arrives instantly; wars: it goes to all servers, with the delays below, and the first answers count."},
		{Name: "delays", Kind: Choice, Choices: []string{"ssd", "disk", "exponential"},
			About: "The distributions of the four delays: the paper's fits for LinkedIn's SSDs or disks, or exponential distributions with the means below."},
		{Name: "w_mean", Unit: "ms", Default: 5, Max: hour, About: "With delays=exponential: the mean delay of a write on its way to a server."},
		{Name: "a_mean", Unit: "ms", Default: 1, Max: hour, About: "With delays=exponential: the mean delay of a write's acknowledgement."},
		{Name: "r_mean", Unit: "ms", Default: 1, Max: hour, About: "With delays=exponential: the mean delay of a read on its way to a server."},
		{Name: "s_mean", Unit: "ms", Default: 1, Max: hour, About: "With delays=exponential: the mean delay of the answer to a read."},
		{Name: "trials", Kind: Integer, Default: 100, Min: 1, Max: 100_000, About: "How many keys are written and read in one run."},
	},
	Metrics: []Metric{
		{Name: "within_k", share: true, About: "The share of reads that return one of the k latest versions; with k = 1, the latest."},
		{Name: "behind", Unit: "versions", About: "How many versions a read is behind the latest, on average; at most k."},
		{Name: "write_latency", Unit: "ms", About: "The time that a write takes, on average."},
		{Name: "read_latency", Unit: "ms", About: "The time that a read takes, on average."},
	},
	Perform: performQuorumStaleness,
}

// version is what a trial's read returned, of its k versions, and how long its
// operations took.
type version struct {
	Seen          int
	Writing, Read time.Duration
}

func init() { sim.Messages(version{}) }

// staleReader writes k versions of a key, waits, reads it, and goes on with
// the next key.
type staleReader struct {
	writer, reader sim.ID
	trials, k      int
	t              time.Duration

	trial, written int
	op             uint64
	since          time.Duration
	now            version
}

func (s *staleReader) Start(env sim.Env) { s.next(env) }

func (s *staleReader) key() string { return sim.Numbered("key", uint64(s.trial)) }

func (s *staleReader) next(env sim.Env) {
	if s.trial++; s.trial <= s.trials {
		s.written, s.now = 0, version{}
		s.write(env)
	}
}

func (s *staleReader) write(env sim.Env) {
	s.written++
	s.op++
	s.since = env.Now()
	env.Send(s.writer, register.Put{Op: s.op, Key: s.key(), Value: s.written})
}

func (s *staleReader) Timer(env sim.Env, _ string) {
	s.op++
	s.since = env.Now()
	env.Send(s.reader, register.Get{Op: s.op, Key: s.key()})
}

func (s *staleReader) Receive(env sim.Env, from sim.ID, message any) {
	took := env.Now() - s.since
	switch {
	case from == s.reader:
		s.now.Seen, s.now.Read = message.(register.Reply).Value, took
		env.Output(s.now)
		s.next(env)
	case s.written < s.k:
		s.now.Writing += took
		s.write(env)
	default:
		s.now.Writing += took
		env.SetTimer("read", s.t)
	}
}

func performQuorumStaleness(t *Trial) error {
	n, r, w, k, trials := t.Int("n"), t.Int("r"), t.Int("w"), t.Int("k"), t.Int("trials")
	if r > n || w > n {
		return fmt.Errorf("r is %d and w is %d, but there are only %d servers: set both to at most n", r, w, n)
	}
	driver, writer, reader := sim.ID(n), sim.ID(n+1), sim.ID(n+2)
	c := sim.Config{Nodes: n, Clients: 3, Budget: sim.Budget{Events: 1000 + 10*uint64(trials)*uint64(k+1)*uint64(n+2)}}
	for i := range n + 3 {
		c.Names = append(c.Names, fmt.Sprintf("server %d", i))
	}
	copy(c.Names[n:], []string{"client", "writer", "reader"})
	fixed := t.Choice("model") == "fixed"
	if !fixed {
		c.Links = warsLinks(t, driver, writer, reader)
	}
	world := Must(t.World(c, func(id sim.ID) sim.Node {
		switch id {
		case driver:
			return &staleReader{writer: writer, reader: reader, trials: trials, k: k, t: t.Time("t")}
		case writer, reader:
			return &register.Quorum{Server: register.Server{Remote: true, Replica: register.Replica{Volatile: true}}, R: r, W: w, Fixed: fixed}
		}
		return &register.Replica{Volatile: true}
	}))
	if stop := world.RunUntil(func(w *sim.World) bool { return len(w.Outputs()) == trials }); stop.Why != sim.Met {
		return fmt.Errorf("only %d of %d reads were answered (%v)", len(world.Outputs()), trials, stop.Why)
	}
	measureStaleness(t, world.Outputs(), k)
	return nil
}

func measureStaleness(t *Trial, outs []sim.Out, k int) {
	var within, behind, writing, reading float64
	for _, out := range outs {
		v := out.Value.(version)
		if v.Seen > 0 {
			within++
		}
		behind += float64(k - v.Seen)
		writing, reading = writing+ms(v.Writing)/float64(k), reading+ms(v.Read)
	}
	n := float64(len(outs))
	t.Measure("within_k", within/n)
	t.Measure("behind", behind/n)
	t.Measure("write_latency", writing/n)
	t.Measure("read_latency", reading/n)
}

// warsLinks are the delays W, A, R and S between the coordinators and the
// servers; the client's own messages take no time.
func warsLinks(t *Trial, driver, writer, reader sim.ID) []sim.LinkRule {
	laws := map[string]sim.Law{}
	for _, name := range []string{"w", "a", "r", "s"} {
		switch t.Choice("delays") {
		case "exponential":
			laws[name] = sim.Exponential(t.Time(name + "_mean"))
		default:
			laws[name] = fitSSD
		}
	}
	if t.Choice("delays") == "disk" {
		laws["w"] = fitDisk
	}
	rule := func(from, to sim.ID, law sim.Law) sim.LinkRule {
		return sim.LinkRule{From: from, To: to, Link: sim.Link{Latency: law}}
	}
	return []sim.LinkRule{
		rule(writer, sim.Any, laws["w"]), rule(sim.Any, writer, laws["a"]), rule(reader, sim.Any, laws["r"]), rule(sim.Any, reader, laws["s"]),
		rule(driver, sim.Any, sim.Constant(0)), rule(sim.Any, driver, sim.Constant(0)),
	}
}

// The fits from Bailis et al. 2012, Table 3: LNKD-SSD, and the write delay of
// LNKD-DISK, whose other delays are the same as LNKD-SSD's.
var (
	fitSSD = sim.Mixture(
		sim.Part{Weight: .9122, Law: sim.Pareto(235*time.Microsecond, 10)},
		sim.Part{Weight: .0878, Law: sim.Exponential(perMs(1.66))})
	fitDisk = sim.Mixture(
		sim.Part{Weight: .38, Law: sim.Pareto(1050*time.Microsecond, 1.51)},
		sim.Part{Weight: .62, Law: sim.Exponential(perMs(.183))})
)

// perMs returns the mean of an exponential distribution with the given rate per
// millisecond.
func perMs(rate float64) time.Duration { return time.Duration(float64(time.Millisecond) / rate) }
