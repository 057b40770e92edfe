package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// batch is what a batched log decides on at once.
type batch struct{ Commands []any }

func init() { sim.Messages(batch{}) }

// batched wraps a log so that several commands form one entry. The first command
// waits until there are size of them, or until wait has passed.
type batched struct {
	consensus.Log
	app     consensus.ReadApplication
	size    int
	wait    time.Duration
	waiting []any
	index   uint64
}

const batchTimer = "batch"

// batches adds batching to the log that newLog makes.
func batches(size int, wait time.Duration, newLog func(consensus.ReadApplication) consensus.Log) func(consensus.ReadApplication) consensus.Log {
	return func(app consensus.ReadApplication) consensus.Log {
		b := &batched{app: app, size: size, wait: wait}
		b.Log = newLog(unpacking{app, b})
		return b
	}
}

// Propose adds a command to the next batch, unless another server is known to be
// the leader.
func (b *batched) Propose(env sim.Env, command any) bool {
	if leader, known := b.Leader(); known && leader != env.ID() {
		return false
	}
	b.waiting = append(b.waiting, command)
	if len(b.waiting) == b.size {
		b.flush(env)
	} else if len(b.waiting) == 1 {
		env.SetTimer(batchTimer, b.wait)
	}
	return true
}

// Timer proposes a batch that is not full.
func (b *batched) Timer(env sim.Env, name string) {
	if name == batchTimer {
		b.flush(env)
	} else {
		b.Log.Timer(env, name)
	}
}

// flush proposes the waiting commands. If that fails, the clients will retry.
func (b *batched) flush(env sim.Env) {
	commands := b.waiting
	b.waiting = nil
	env.CancelTimer(batchTimer)
	b.Log.Propose(env, batch{commands})
}

// unpacking is the application as a batched log sees it.
type unpacking struct {
	consensus.ReadApplication
	b *batched
}

// Deliver passes on the commands of a batch one by one.
func (u unpacking) Deliver(env sim.Env, e consensus.Entry) {
	commands := []any{e.Command}
	if packed, ok := e.Command.(batch); ok {
		commands = packed.Commands
	}
	for _, command := range commands {
		u.b.index++
		u.ReadApplication.Deliver(env, consensus.Entry{Index: u.b.index, Command: command})
	}
}
