// Package realnode runs a sim.Node outside the simulator. A [Host] gives it an Env with
// real timers, a file and Ed25519 keys, and a [Network] carries its messages over TCP.
package realnode

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Config describes one process and its place in a cluster.
type Config struct {
	ID        sim.ID
	Peers     []sim.ID
	Processes int       // messages may go to the IDs below this number
	Epoch     time.Time // the start of the run, from which the clocks count
	Disk      string    // the path of the disk's file; if it is empty, the disk is in memory
	Keys      Keys
}

// Peers returns what Env.Peers returns in a simulated world with that many servers.
func Peers(id sim.ID, servers int) (peers []sim.ID) {
	for i := range servers {
		if int(id) >= servers {
			peers = append(peers, sim.ID(i))
		} else if i > 0 {
			peers = append(peers, (id+sim.ID(i))%sim.ID(servers))
		}
	}
	return peers
}

// Kind is the kind of an Event.
type Kind string

// The kinds of events.
const (
	Output  Kind = "output"
	Status  Kind = "status"
	Note    Kind = "note"
	Problem Kind = "problem" // a panic, or a connection that was dropped
)

// Event is something that a process reports.
type Event struct {
	Node  sim.ID
	At    time.Duration // since the Epoch, at the moment of the report
	Kind  Kind
	Text  string
	Value any `json:"-"` // of an Output
}

// Host runs one node, one event at a time. Set the exported fields before calling Run.
type Host struct {
	Config
	NewNode func(sim.ID) sim.Node
	// Send passes a message to another process. It must not block.
	Send func(to sim.ID, message sim.Opaque)
	// Report receives the events, on the goroutine of Run.
	Report func(Event)

	inbox chan func() error
	done  chan struct{}
	clock clock
	disk  *disk
	node  sim.Node
	env   *env
}

const (
	inboxSize    = 256
	restartDelay = 100 * time.Millisecond // keeps a node that always panics from spinning
	// headStart is how long a node's own events without a delay go before other processes' messages.
	// In the simulator they always do, but a node that never pauses would hear nothing.
	headStart = 20 * time.Millisecond
)

// NewHost returns a host that accepts messages immediately, and handles them once it runs.
func NewHost(c Config, newNode func(sim.ID) sim.Node) *Host {
	return &Host{Config: c, NewNode: newNode, inbox: make(chan func() error, inboxSize), done: make(chan struct{})}
}

// Source is a connection on which messages arrive. If one of them makes the node panic, the
// host closes the connection, and discards its other messages.
type Source struct {
	io.Closer
	rejected bool
}

// Deliver queues a message for the node, and waits while the queue is full. The source may be nil.
func (h *Host) Deliver(from sim.ID, message any, source *Source) {
	select {
	case h.inbox <- func() error { return h.receive(from, message, source) }:
	case <-h.done:
	}
}

// Offer is like Deliver, but returns false instead of waiting.
func (h *Host) Offer(from sim.ID, message any) bool {
	select {
	case h.inbox <- func() error { return h.receive(from, message, nil) }:
		return true
	default:
		return false
	}
}

// OpenDisk loads the node's disk. Run calls it if that has not been done.
func (h *Host) OpenDisk() (err error) {
	h.clock = newClock(h.Epoch)
	if h.disk, err = openDisk(h.Disk); err != nil {
		return err
	}
	if j, ok := h.disk.journal.(*fileJournal); ok && j.dropped > 0 {
		h.report(Problem, fmt.Sprintf("dropped the last %d bytes of %s, which look like a write that was never synced", j.dropped, h.Disk), nil)
	}
	return nil
}

// Run boots the node and handles its events until the context ends. It returns an error
// if the disk fails, or if the node panics in Start or Timer.
func (h *Host) Run(ctx context.Context) (err error) {
	defer close(h.done)
	trust(h.Keys.Public)
	if h.disk == nil {
		if err := h.OpenDisk(); err != nil {
			return err
		}
	}
	defer h.disk.close()
	alarm, polled := time.NewTimer(0), time.Now()
	defer alarm.Stop()
	for err = h.boot(); err == nil; {
		own, waiting := h.env.next()
		if waiting && own.immediate && time.Since(polled) < headStart {
			err = h.handle(own)
			continue
		}
		if alarm.Stop(); waiting {
			alarm.Reset(own.due - h.clock.elapsed())
		}
		// When several cases are ready, select picks one at random, so none can starve.
		select {
		case <-ctx.Done():
			return nil
		case receive := <-h.inbox:
			polled, err = time.Now(), receive()
		case <-alarm.C:
			polled, err = time.Now(), h.handle(own)
		}
	}
	return err
}

// handle removes the first event from the node's own queue, and passes it to the node.
func (h *Host) handle(own ownEvent) error {
	if own.message != nil {
		h.env.toSelf = h.env.toSelf[1:]
		return h.receive(h.ID, own.message, nil)
	}
	delete(h.env.timers, own.timer)
	return h.event(fmt.Sprintf("Timer(%q)", own.timer), func() { h.node.Timer(h.env, own.timer) })
}

func (h *Host) boot() error {
	h.env = &env{host: h, rand: sim.NewRand(rand.Uint64()), timers: map[string]ownEvent{}}
	return h.event("Start", func() {
		h.node = h.NewNode(h.ID)
		h.node.Start(h.env)
	})
}

// receive treats a panic as a crash. The node's memory may be half updated, so the only
// safe way to continue is to restart the node from its disk.
func (h *Host) receive(from sim.ID, message any, source *Source) error {
	if source != nil && source.rejected {
		return nil
	}
	err := h.event("Receive", func() { h.node.Receive(h.env, from, message) })
	if err == nil || errors.As(err, new(diskError)) {
		return err
	}
	if source != nil {
		source.rejected = true
		source.Close()
	}
	h.report(Problem, fmt.Sprintf("%v. The message was %.200s from %s. The node restarts from its disk.", err, sim.Show(message), Name(from)), nil)
	time.Sleep(restartDelay)
	if err := h.disk.crash(); err != nil {
		return err
	}
	return h.boot()
}

// event makes one call to the node, and turns a panic into an error.
func (h *Host) event(method string, call func()) (err error) {
	h.env.elapsed, h.env.active = h.clock.elapsed(), true
	h.env.cursor = h.env.elapsed
	defer func() {
		h.env.active = false
		switch p := recover().(type) {
		case nil:
		case diskError:
			err = p
		default:
			err = fmt.Errorf("%s panicked%s: %v", method, panicSite(), p)
		}
	}()
	call()
	return nil
}

// panicSite returns the innermost line of the node's own code on a panicking stack.
func panicSite() string {
	callers := make([]uintptr, 32)
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers)])
	for frame, more := frames.Next(); more; frame, more = frames.Next() {
		if f := frame.Function; !strings.HasPrefix(f, "runtime.") && !strings.Contains(f, "/realnode.") && !strings.Contains(f, "/pkg/sim.") {
			return fmt.Sprintf(" at %s:%d", frame.File[strings.LastIndexByte(frame.File, '/')+1:], frame.Line)
		}
	}
	return ""
}

func (h *Host) report(kind Kind, text string, value any) {
	h.Report(Event{Node: h.ID, At: h.clock.elapsed(), Kind: kind, Text: text, Value: value})
}

// Name returns a process's name, such as "n2".
func Name(id sim.ID) string {
	if id == sim.Outside {
		return "outside"
	}
	return fmt.Sprint("n", id)
}
