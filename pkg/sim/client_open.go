package sim

import (
	"fmt"
	"time"
)

// OpenClient is an open-loop client. It begins operations at random times, whether or not
// earlier ones have been answered, as many independent users would. Use it to study
// overload, which a closed-loop [Client] hides by slowing down with the servers.
//
// It outputs an Invoke and a Return for each operation, which [Operations] and [Measure]
// read. Its timers run on its own clock. Give each process its own OpenClient.
//
// A consensus.Server handles one operation of each client at a time. So an OpenClient stops
// the run with an error if a consensus.Request would overlap an earlier operation. To put load
// on those servers, use several [Client] processes.
type OpenClient struct {
	// Operations is how many requests to make, numbered from 1.
	Operations uint64
	// Arrivals is the distribution of the time before each operation. Exponential gives a
	// Poisson process.
	Arrivals Law
	// Request returns the message for an operation. A retry uses the same operation number, so
	// that a server can recognise it.
	Request func(op uint64) any
	// Answer reports whether a message is an answer and, if so, returns its operation number
	// and its result. Only the first answer to an operation counts.
	Answer func(message any) (op uint64, output any, ok bool)
	// To is the server to ask.
	To ID
	// Next makes each retry go to the next server instead.
	Next bool
	// Timeout is how long to wait before a retry. It is measured from the start of the event
	// that sends the request, so it includes a Durable client's wait for the disk. Zero means
	// forever.
	Timeout time.Duration
	// Attempts is how many times an operation is sent before the client gives up and leaves it
	// pending. Zero means no limit.
	Attempts int
	// Durable makes the client sync each operation's number to its disk before the operation
	// begins, so that numbering continues after a restart. Interrupted operations stay
	// pending. Without Durable, numbering restarts at 1, and servers mistake new operations
	// for old ones.
	Durable bool

	op    uint64
	tries map[uint64]int // of each outstanding operation
	due   []deadline     // of retries, in order of time, answered ones included
}

type deadline struct {
	op uint64
	at time.Duration // elapsed time
}

// Start sets the timer for the first operation.
func (c *OpenClient) Start(env Env) {
	usable(c.Operations == 0 || c.Request != nil && c.Answer != nil, c.tries == nil)
	c.tries = map[uint64]int{}
	if c.Durable {
		env.Disk().Get(lastOperation, &c.op)
	}
	c.wait(env)
}

func (c *OpenClient) wait(env Env) {
	if c.op < c.Operations {
		env.SetTimer("arrival", env.Rand().Duration(c.Arrivals))
	}
}

// Receive completes the operation that the message answers.
func (c *OpenClient) Receive(env Env, _ ID, message any) {
	op, output, ok := c.Answer(message)
	if _, outstanding := c.tries[op]; !ok || !outstanding {
		return
	}
	delete(c.tries, op)
	env.Output(Return{Op: op, Output: output})
	c.expect(env)
}

// Timer begins an operation, or retries those that have timed out.
func (c *OpenClient) Timer(env Env, name string) {
	if name == "arrival" {
		c.op++
		c.wait(env)
		if c.Durable {
			remember(env, c.op)
		}
		request := c.Request(c.op)
		c.refuseOverlap(request)
		env.Output(Invoke{Op: c.op, Input: request})
		c.try(env, c.op)
	}
	for len(c.due) > 0 && c.due[0].at <= env.Elapsed() {
		op := c.due[0].op
		c.due = c.due[1:]
		if _, outstanding := c.tries[op]; outstanding {
			c.try(env, op)
		}
	}
	c.expect(env)
}

// refuseOverlap stops the run if the servers would drop an outstanding operation for this request.
func (c *OpenClient) refuseOverlap(request any) {
	if _, exclusive := request.(interface{ OneAtATime() }); exclusive && len(c.tries) > 0 {
		panic(fmt.Sprintf("operation %d of an OpenClient begins before an earlier one is answered, "+
			"but servers handle only one %T of each client at a time: "+
			"use several sim.Client processes instead, and raise Config.Clients for more load", c.op, request))
	}
}

func (c *OpenClient) try(env Env, op uint64) {
	tries := c.tries[op]
	if c.Attempts > 0 && tries == c.Attempts {
		delete(c.tries, op)
		return
	}
	c.tries[op] = tries + 1
	to := c.To
	if c.Next {
		to = (c.To + ID(tries)) % ID(len(env.Peers()))
	}
	env.Send(to, c.Request(op))
	if c.Timeout > 0 {
		c.due = append(c.due, deadline{op, env.Elapsed() + c.Timeout})
	}
}

// expect arms the timer of the next retry: all have the same timeout, so that
// the first in line is due first.
func (c *OpenClient) expect(env Env) {
	for len(c.due) > 0 {
		if _, outstanding := c.tries[c.due[0].op]; outstanding {
			env.SetTimer("retry", max(0, c.due[0].at-env.Elapsed())) // it may be overdue: this event waited for the disk
			return
		}
		c.due = c.due[1:]
	}
	if c.Timeout > 0 {
		env.CancelTimer("retry")
	}
}

const lastOperation = "operation"

// remember makes the number of an operation survive a crash.
func remember(env Env, op uint64) {
	env.Disk().Put(lastOperation, op)
	env.Disk().Sync()
}
