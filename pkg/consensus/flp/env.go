package flp

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// env is what a process sees in a future that is tried out: the model of §2,
// where there are messages and nothing else.
type env struct {
	c      *Configuration
	id     sim.ID
	toSelf []any
}

func (e *env) ID() sim.ID          { return e.id }
func (e *env) Peers() []sim.ID     { return e.c.peers[e.id] }
func (e *env) Status(string)       {}
func (e *env) Note(string, ...any) {}

func (e *env) Send(to sim.ID, message any) {
	if to == e.id {
		e.toSelf = append(e.toSelf, message)
		return
	}
	n := &e.c.sent[int(e.id)*len(e.c.processes)+int(to)]
	*n++
	e.c.buffer = append(e.c.buffer, Message{sim.MessageName{From: e.id, To: to, N: *n}, message})
}

// Output is the write-once output register y_p: the first decision counts.
func (e *env) Output(value any) {
	if e.c.decision == nil {
		e.c.decision = value
	}
}

// Choose and Rand are coins that nobody has flipped yet: here they fall somehow.
func (e *env) Choose(n int) int { return e.Rand().IntN(n) }

func (e *env) Rand() *sim.Rand {
	if e.c.coins == nil {
		e.c.coins = sim.NewRand(0)
	}
	return e.c.coins
}

const timeless = "flp: the process uses a clock, a timer, a disk or a signature: the model of Fischer, Lynch and Paterson allows only messages"

func (e *env) Now() time.Duration             { panic(timeless) }
func (e *env) Elapsed() time.Duration         { panic(timeless) }
func (e *env) Adjust(_, _ time.Duration)      { panic(timeless) }
func (e *env) SetTimer(string, time.Duration) { panic(timeless) }
func (e *env) CancelTimer(string)             { panic(timeless) }
func (e *env) Busy(time.Duration)             { panic(timeless) }
func (e *env) Disk() sim.Disk                 { panic(timeless) }
func (e *env) Sign(any) sim.Signature         { panic(timeless) }
