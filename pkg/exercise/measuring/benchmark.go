package measuring

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Deadline is how many milliseconds the client of a Benchmark waits before it gives up on a request.
const Deadline = 300.0

const (
	servers        = 4
	requestsPerRun = 10
	leaderTimeout  = 150 * time.Millisecond
	clientTimeout  = 100 * time.Millisecond
	settlingTime   = 400 * time.Millisecond // before the first request, so that Raft can elect a leader
)

// Setup describes a measurement of latency.
type Setup struct {
	// Algorithm is "raft" or "pbft".
	Algorithm string
	// Loss is the probability that a message is lost, from 0 to 1.
	Loss float64
	// Runs is how many runs to measure, with the seeds 1 to Runs. Benchmark ignores it.
	Runs int
	// Percentile is the percentile to report, from 1 to 100. Benchmark ignores it.
	Percentile int
}

// Request is what happened to one request in a Benchmark.
type Request struct {
	// Finished reports whether the answer arrived before the Deadline.
	Finished bool
	// Millis is how many milliseconds the answer took. It is 0 if the request did not finish.
	Millis float64
}

// Benchmark simulates one run in which a client sends ten requests, one after another, to
// four servers. A message takes 2 to 10 ms, and the client retries every 100 ms.
// Benchmark panics if the algorithm is unknown or the loss is not a probability.
func Benchmark(setup Setup, seed int) []Request {
	newLog, answersNeeded := algorithm(setup.Algorithm)
	c := &client{answersNeeded: answersNeeded}
	link := sim.Link{Latency: sim.Uniform(2*time.Millisecond, 10*time.Millisecond), Loss: setup.Loss}
	config := sim.Config{Nodes: servers, Clients: 1, Seed: uint64(seed), Link: link}
	run(config, func(*sim.World) bool { return len(c.results) == requestsPerRun }, func(id sim.ID) sim.Node {
		if id == servers {
			return c
		}
		return consensus.NewServer(&consensus.Store{}, false, newLog)
	})
	return c.results
}

// algorithm returns the constructor of the named log, and how many servers must answer a request.
func algorithm(name string) (newLog func(consensus.ReadApplication) consensus.Log, answersNeeded int) {
	switch name {
	case "raft":
		return func(app consensus.ReadApplication) consensus.Log {
			return raft.New(raft.Config{ElectionMin: leaderTimeout}, app)
		}, 1
	case "pbft":
		return func(app consensus.ReadApplication) consensus.Log {
			return pbft.New(pbft.Config{Timeout: leaderTimeout, Batch: 1}, app)
		}, consensus.Tolerable(servers) + 1
	}
	panic(fmt.Sprintf(`there is no algorithm %q: choose "raft" or "pbft"`, name))
}

// client sends each request to all servers, and records how long it takes.
type client struct {
	answersNeeded int
	results       []Request

	began    time.Duration   // when the current request was first sent
	answered map[sim.ID]bool // the servers that have answered it
}

func (c *client) Start(env sim.Env) { env.SetTimer("begin", settlingTime) }

func (c *client) Timer(env sim.Env, name string) {
	switch name {
	case "begin":
		c.begin(env)
	case "retry":
		c.send(env)
	case "deadline":
		c.results = append(c.results, Request{})
		c.begin(env)
	}
}

func (c *client) Receive(env sim.Env, from sim.ID, message any) {
	if op, _, ok := consensus.Answered(message); !ok || op != c.operation() {
		return
	}
	c.answered[from] = true
	if len(c.answered) == c.answersNeeded {
		c.results = append(c.results, Request{Finished: true, Millis: float64((env.Now() - c.began).Microseconds()) / 1000})
		c.begin(env)
	}
}

// operation returns the number of the current request.
func (c *client) operation() uint64 { return uint64(len(c.results) + 1) }

func (c *client) begin(env sim.Env) {
	c.began, c.answered = env.Now(), map[sim.ID]bool{}
	env.SetTimer("deadline", Deadline*time.Millisecond)
	c.send(env)
}

func (c *client) send(env sim.Env) {
	op := c.operation()
	sim.Broadcast(env, consensus.Request{Op: op, Command: consensus.Put{Key: "x", Value: int64(op)}})
	env.SetTimer("retry", clientTimeout)
}
