package trial

import (
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// pace is how the clients behave in a run that aims. The zero pace is that of Run.
type pace struct {
	clients int           // that work during the faults; the others begin when it is calm
	think   time.Duration // the mean pause between two operations; a longer one than in Run could miss the deadline
	retry   time.Duration // the first timeout of an operation; later ones grow to patience

	steady     int // how many retries of an operation come before its timeout begins to grow
	operations int // of each client, unless the Service sets their number; zero: the default
}

// paceFormat ends a schedule's Workload, so that a replay has the same clients.
// paceExtras follows it unless its numbers are zero.
const paceFormat, paceExtras = "%d clients, think %d ms, retry %d ms", ", %d steady retries, %d operations"

func (p pace) mark(workload string) string {
	if p == (pace{}) {
		return workload
	}
	workload += fmt.Sprintf(": "+paceFormat, p.clients, p.think.Milliseconds(), p.retry.Milliseconds())
	if p.steady > 0 || p.operations > 0 {
		workload += fmt.Sprintf(paceExtras, p.steady, p.operations)
	}
	return workload
}

// paceOf reads what mark wrote; anything else is the zero pace.
func paceOf(workload string) pace {
	var clients, think, retry, steady, operations uint16
	_, text, _ := strings.Cut(workload, ": ")
	if _, err := fmt.Sscanf(text, paceFormat, &clients, &think, &retry); err != nil || min(clients, think, retry) == 0 {
		return pace{}
	}
	fmt.Sscanf(text, paceFormat+paceExtras, &clients, &think, &retry, &steady, &operations) // they may be absent
	return pace{int(clients), time.Duration(think) * ms, time.Duration(retry) * ms, int(steady), int(operations)}
}

// working is how many of the clients work during the faults.
func (p pace) working(clients int) int {
	if p == (pace{}) {
		return clients
	}
	return min(p.clients, clients)
}

// paced is a client's node at a pace.
type paced struct {
	sim.Node
	client  *sim.Client // within the Node
	retry   time.Duration
	steady  int
	scale   timescale
	late    bool
	retries int // of the present operation
}

func (p *paced) Start(env sim.Env) {
	if p.late {
		env.SetTimer("begin", p.scale.calm())
		return
	}
	p.Node.Start(env)
}

func (p *paced) Timer(env sim.Env, name string) {
	switch name {
	case "begin":
		p.Node.Start(env)
		return
	case "retry":
		p.client.Timeout = min(p.retry<<min(max(p.retries-p.steady, 0), 8), p.scale.timeout(patience))
		p.retries++
	default:
		p.client.Timeout, p.retries = p.retry, 0
	}
	p.Node.Timer(env, name)
}
