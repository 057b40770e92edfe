// Package trial tests a replicated service with clients and faults, and says whether
// it kept its guarantees. In a Go test, use it through package simtest. The same clients,
// faults and checks serve every protocol: a [Service] says how to make its servers,
// [Search] tries long random runs, and [Story] shortens a run that fails.
// [Run] performs one seeded run, and its [Report] holds a verdict for each property.
//
// A server needs to know two messages. A client sends it a [consensus.Request], and
// it answers with a [consensus.Reply] that has the same Op:
//
//	func (s *Server) Receive(env sim.Env, from sim.ID, message any) {
//		switch m := message.(type) {
//		case consensus.Request: // of a client; a repeated one has the same Op
//			env.Send(from, consensus.Reply{Op: m.Op, Answer: s.apply(from, m)})
//		}
//	}
//
// The answer to a [consensus.Get] or a [consensus.Add] is a [consensus.Value]; the
// answer to a [consensus.Put] is ignored. The package's example is a whole program
// with its own commands and answers. [Service] explains what servers with a log must
// output so that agreement can be checked.
package trial

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Service describes the replicated service to test. Its servers must follow these rules:
//
//   - A client sends a [consensus.Request] to any server, and retries with the next
//     one after a timeout. Any server may answer with a [consensus.Reply] that has
//     the same Op.
//   - A server outputs a [consensus.Delivered] for every entry of its log, in
//     order from index 1. If a client requested the entry, its Command is a
//     [consensus.Proposal]. After a restart, the server either starts again at
//     index 1, or outputs a [consensus.Restored] and continues after that index.
//
// A [consensus.Server] does all this for any [consensus.Log]. If the servers output no
// Delivered, only the answers to clients are checked, and agreement, validity and
// integrity hold trivially.
type Service struct {
	// Servers is how many replicas there are.
	Servers int
	// New makes the node of a server; it is called for every boot.
	New func(id sim.ID) sim.Node
	// Others is the number of additional processes, such as a master, that serve no clients
	// and deliver nothing. Their IDs follow those of the servers. New also creates them, and
	// they suffer the same faults. A client also retries at them, so they should ignore requests.
	Others int
	// Clients is the number of clients, and Operations is how many operations each performs.
	// They default to 3 and 4.
	Clients, Operations int
	// Command returns the command for a client's operation. Clients are counted from 0 and
	// operations from 1. It is called again for a retry, and must then return the same
	// command. If Command is nil, Search uses [Mixed]. Run uses [Registers] instead, so that
	// existing seeds keep their runs. Only Mixed can reveal a command that is applied twice in
	// a row.
	Command func(client int, op uint64) any
	// Workload, if not nil, replaces Command with commands that also depend on the seed of the
	// run. A schedule remembers that seed for Replay and Story. An exhaustive search uses seed 1.
	Workload func(seed uint64, client int, op uint64) any
	// Model is the sequential specification of the state machine. Its inputs are commands, and
	// its outputs are the Answer of a Reply. If its Apply is nil, the model is a
	// consensus.Store, which supports Put, Get and Add.
	Model check.Model
	// Faulty lists the Byzantine servers. The checks require nothing of them, and ignore what
	// they deliver.
	Faulty sim.Group
	// Replies is how many servers must give the same answer before a client accepts it. If it
	// is not 0, clients send each request to all servers.
	Replies int
	// Weather is the fault model. The zero value means [Storm]: every fault that an
	// asynchronous protocol with stable storage must survive. For no faults at all, use Fair.
	Weather Weather
	// Tactics, if not empty, replace the tactics of an aimed Search. Its runs use them in
	// rotation, within the limits of the Weather, and with half of its rates of loss and
	// duplication.
	Tactics []explore.Tactic
	// Also, if not nil, judges further properties of a finished run. It should
	// return a verdict even if a property holds, so that Properties, Story and Moment
	// know its name.
	Also func(w *sim.World) []check.Verdict
	// Properties, if not empty, lists the only properties to check: "agreement", "validity",
	// "integrity", "termination", "linearizability", or those of Also. Leave out a property
	// that is known to fail, and Search will look for other failures.
	Properties []string
	// Adjust, if not nil, changes the world's Config before a run.
	Adjust func(c *sim.Config, seed uint64)
	// Once, if not nil, makes this a service that decides on a single value. Its faults come from
	// Once.Config. It uses no other fields except New and Properties, and refuses Also.
	Once *Once

	pace    pace // of the clients
	scale   timescale
	offered *[]string // in a Search, the properties of all verdicts so far

	longOutages bool // in a Search with explore.Rules.LongFaults
}

// Report is the result of one run.
type Report struct {
	Seed     uint64
	Verdicts []check.Verdict // for agreement, validity, integrity, termination, linearizability, and the properties of Also
	Decided  uint64          // the highest index that was delivered
	Ended    time.Duration   // the time by which all operations were answered
	World    *sim.World
}

// Violated returns the first verdict that is a violation, or nil if there is none.
func (r Report) Violated() *check.Verdict {
	for i := range r.Verdicts {
		if r.Verdicts[i].Outcome == check.Violated {
			return &r.Verdicts[i]
		}
	}
	return nil
}

// Err returns nil if all properties hold. Otherwise it describes what is violated or
// unknown.
func (r Report) Err() error {
	err := unmet(r.Verdicts)
	if err == nil || r.World != nil && marked(r.World.Schedule()) { // no seed repeats a run of Search or Story
		return err
	}
	return fmt.Errorf("seed %d: %w", r.Seed, err)
}

const (
	grace       = 30 * time.Second // of calm, for the last operation to be answered
	settling    = 2 * time.Second  // after that, for every replica to catch up
	longestWait = 10 * Calm        // in its place, while a liveness property of Service.Also does not hold
	patience    = 250 * time.Millisecond
)

const usualOperations = 4 // of each client

// Run runs the service with the given seed. It returns an error if the service cannot be
// run, because a field is invalid or a node panics or misuses the simulator.
func Run(s Service, seed uint64) (Report, error) { return run(s, seed, 0) }

// Recorded is like Run, but also records the trace.
func Recorded(s Service, seed uint64) (Report, error) { return run(s, seed, sim.Everything) }

// Replay repeats an earlier run of the service from its World.Schedule. The run is the
// same even if the Weather has changed since. A schedule from Search or Story that ends at
// its violation gets no verdict on liveness properties.
//
// A schedule repeats a run only with the same code. After a change to the nodes, a pass may
// only mean that the run has taken another course. For regression tests, use simtest.Check,
// which compares the replay with a recording.
func Replay(s Service, c sim.Config) (Report, error) {
	if s.Once != nil { // the schedule replaces its Config, which may be nil
		once := *s.Once
		once.Config = func(uint64) sim.Config { return c }
		s.Once = &once
	}
	if err := s.validate(); err != nil {
		return Report{}, err
	}
	s = s.of(c)
	if c.Budget.Time > 0 && marked(c) {
		return s.cutShort(c)
	}
	return s.perform(c, s.scale.calm())
}

func run(s Service, seed uint64, record sim.Recording) (Report, error) {
	if err := s.validate(); err != nil {
		return Report{}, err
	}
	s = s.seeded(seed).filled()
	c, calm := s.config(seed)
	c.Record = record
	return s.perform(c, calm)
}

func (s Service) perform(c sim.Config, calm time.Duration) (Report, error) {
	if s.Once != nil {
		report, err := s.Once.perform(c, s.New)
		report.Verdicts = s.judged(report.Verdicts)
		return report, err
	}
	w, err := sim.New(c, s.node)
	if err != nil {
		return Report{}, err
	}
	report, err := newJudge(s, w).finish(calm)
	report.Seed = c.Seed
	if err == nil && len(s.Properties) > 0 && s.Also != nil {
		err = s.validateProperties(append(slices.Clone(builtIn), convert.All(s.Also(w), func(v check.Verdict) string { return v.Property })...))
	}
	return report, err
}

// finish runs the world to its end, and judges it.
func (j *judge) finish(calm time.Duration) (Report, error) {
	w := j.world
	report := Report{World: w}
	stop := w.RunUntil(func(*sim.World) bool { return j.waited(calm) })
	report.Ended = w.Now()
	if stop.Err == nil {
		stop = j.settle(w.Run)
	}
	if stop.Why == sim.Failed {
		return report, stop.Err
	}
	report.Verdicts = append(j.verdicts(calm), j.also()...)
	report.Decided = j.highest
	return report, nil
}

func (s Service) filled() Service {
	if s.Clients == 0 {
		s.Clients = 3
	}
	if s.Operations == 0 {
		s.Operations = usualOperations
	}
	if s.Command == nil {
		s = s.seeded(1)
	}
	if s.Command == nil {
		s.Command = Registers
	}
	if s.Weather == (Weather{}) {
		s.Weather = Storm
	}
	return s
}

// nodes is how many processes there are besides the clients.
func (s *Service) nodes() int { return s.Servers + s.Others }

// node makes servers, others and clients.
func (s *Service) node(id sim.ID) sim.Node {
	if int(id) < s.nodes() {
		return s.New(id)
	}
	client := int(id) - s.nodes()
	c := &sim.Client{
		Operations: uint64(s.Operations), Answer: consensus.Answered, To: sim.ID(client % s.Servers), Next: true,
		Timeout: s.scale.timeout(patience), Think: sim.Exponential(s.scale.stretch(200 * time.Millisecond)),
		Request: func(op uint64) any { return consensus.Request{Op: op, Command: s.Command(client, op)} },
	}
	var node sim.Node = c
	if s.Replies > 0 {
		node = &consensus.QuorumClient{Client: c, Need: s.Replies}
	}
	if s.pace == (pace{}) {
		return node
	}
	c.Timeout, c.Think = s.scale.timeout(s.pace.retry), sim.Exponential(s.scale.stretch(s.pace.think))
	return &paced{Node: node, client: c, scale: s.scale, retry: c.Timeout, steady: s.pace.steady, late: client >= s.pace.clients}
}
