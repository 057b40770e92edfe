package explore

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// ever is the delay of a message that never arrives, and is not lost either.
const ever = 10_000 * time.Hour

var errReplay = errors.New("but this run behaves differently when a World replays it: " +
	"does a node read a clock, set a timer of 0 or one shorter than its work, or keep memory outside itself?")

// schedule is the run that leads to what is wrong, as a World repeats it, and the
// number of its events.
func (s *breadth) schedule() (sim.Config, int, error) {
	// A World delivers a message to oneself at once, unless its Timing says otherwise.
	for _, timing := range []sim.Timing{{}, {Model: sim.Asynchronous, ToSelf: true}} {
		// A timer that is shorter than the run would fire unasked.
		for gap := time.Millisecond; gap > 0; gap /= 10 {
			run := scribe{breadth: s, config: s.config, sent: map[[2]sim.ID]uint64{}, gap: gap, own: make([]ownQueue, s.processes())}
			run.config.Timing = timing
			if err := run.write(); err != nil {
				return sim.Config{}, 0, err
			}
			c := run.config
			w, err := sim.New(c, s.newNode)
			if err != nil {
				return c, 0, err
			}
			if stop := w.Run(c.Budget.Time); stop.Err != nil || s.breaks(w) {
				return c, run.events, nil
			}
		}
	}
	return sim.Config{}, 0, fmt.Errorf("%w: %w", s.wrong.err, errReplay)
}

// breaks says whether the run of a World is wrong, too.
func (s *breadth) breaks(w *sim.World) bool {
	property := s.space.Holds
	if s.wrong.owed {
		property = s.space.Owed
	}
	return property != nil && property(w) != nil
}

// path lists the states on the way to one, the first of all at the front.
func (s *breadth) path(state uint64) (list []uint64) {
	for ; state != 0; state = s.seen[state>>58].find(state).before {
		list = append(list, state)
	}
	slices.Reverse(list)
	return list
}

// write makes the Config.
func (w *scribe) write() error {
	w.config.Link, w.config.Requests = sim.Link{Latency: sim.Constant(ever)}, nil
	for _, l := range w.asked {
		w.flying = append(w.flying, flight{cause: l, name: sim.MessageName{From: sim.Outside}})
	}
	path := w.path(w.wrong.state)
	first := slices.Index(w.root.states, path[0])
	for id, step := range w.starts[first] {
		if err := w.happens(w.now, w.off[id], w.start, step); err != nil {
			return err
		}
	}
	row := w.root.row(first)
	for i, next := range path[1:] {
		b := &batch{rows: row, ends: []int{len(row)}, states: path[i:]}
		moves := w.movesFrom(b, 0, nil)
		m := moves[slices.IndexFunc(moves, func(m move) bool { return m.state == next })]
		if err := w.move(row, m); err != nil {
			return err
		}
		row = w.successor(b, nil, row, m)
	}
	// A run is stuck only after the messages that Reduce has left out have arrived.
	for _, f := range slices.Clone(w.flying) {
		if to := row[w.causes[f.cause].letter.to]; w.wrong.owed && w.locals[to].running() {
			if err := w.move(row, move{step: w.stepOf[pairOf(to, f.cause)]}); err != nil {
				return err
			}
		}
	}
	w.config.Budget.Time = w.now + w.gap
	return nil
}

// scribe writes down a run with its moments.
type scribe struct {
	*breadth
	config sim.Config
	gap    time.Duration // between two events
	events int
	now    time.Duration
	sent   map[[2]sim.ID]uint64
	flying []flight
	own    []ownQueue // by process
}

// ownQueue is what a process has sent to itself and not yet received.
type ownQueue struct {
	messages []flight
	free     time.Duration // when its latest event ended, and a World goes on with the queue
}

// flight is a message under way.
type flight struct {
	cause uint32
	name  sim.MessageName
	at    time.Duration
}

func (w *scribe) move(row []uint32, m move) error {
	w.now += w.gap
	w.events++
	if m.kind.vanishes() {
		w.arrive(m.step, m.kind)
		return nil
	}
	step := &w.steps[m.step]
	c, id := &w.causes[step.by], w.locals[step.next].id
	at := w.now
	switch c.kind {
	case queued:
		at = w.dequeue(w.locals[row[id]])
	case arrival:
		w.arrive(step.by, m.kind)
	case start:
		w.config.Faults = append(w.config.Faults, sim.Restart(w.now, id))
	case timer:
		w.config.Faults = append(w.config.Faults, sim.Fire(w.now, id, c.timer))
	case crash:
		f := sim.Crash(w.now, id)
		f.Kept, w.own[id].messages = &c.kept, nil
		w.config.Faults = append(w.config.Faults, f)
	}
	return w.happens(at, row[id], step.by, m.step)
}

// dequeue says when the first instant of a process happens in a World.
func (w *scribe) dequeue(l *local) time.Duration {
	own := &w.own[l.id]
	if l.soon[0].message == nil || !w.config.Timing.ToSelf {
		return own.free
	}
	f := own.messages[0]
	own.messages = own.messages[1:]
	w.config.Decisions = append(w.config.Decisions, sim.Decision{Message: f.name, Delays: []time.Duration{w.now - f.at}})
	return w.now
}

// arrive decides what becomes of a message: the oldest of those that are equal.
func (w *scribe) arrive(cause uint32, kind moveKind) {
	i := slices.IndexFunc(w.flying, func(f flight) bool { return f.cause == cause })
	f := w.flying[i]
	if kind != repeated {
		w.flying = slices.Delete(w.flying, i, i+1)
	}
	if f.name.From == sim.Outside {
		if l := w.causes[cause].letter; !kind.vanishes() {
			w.config.Requests = append(w.config.Requests, sim.Request{When: sim.When{At: w.now}, To: l.to, Message: l.value})
		}
		return
	}
	decided := slices.IndexFunc(w.config.Decisions, func(d sim.Decision) bool { return d.Message == f.name })
	if decided < 0 {
		decided, w.config.Decisions = len(w.config.Decisions), append(w.config.Decisions, sim.Decision{Message: f.name})
	}
	if d := &w.config.Decisions[decided]; !kind.vanishes() {
		d.Delays = append(d.Delays, w.now-f.at)
	}
}

// happens lets a process do what it does at a moment, and notes the names of its messages and
// what it chose.
func (w *scribe) happens(moment time.Duration, before, by, step uint32) error {
	list, err := w.perform(w.locals[before], by)
	if err != nil {
		return err
	}
	i := 0
	for at := w.stepOf[pairOf(before, by)]; at != step; at = w.steps[at].more {
		i++
	}
	id := list[i].next.id
	for _, p := range list[i].next.picks {
		w.config.Choices = append(w.config.Choices, sim.Choice{Node: id, Pick: p.chosen})
	}
	for _, l := range list[i].sent {
		w.flying = append(w.flying, flight{w.arrival(l), w.nextName(l.from, l.to), moment + l.late})
	}
	own := &w.own[id]
	for _, late := range list[i].posted {
		own.messages = append(own.messages, flight{name: w.nextName(id, id), at: moment + late})
	}
	own.free = moment + list[i].late
	w.now += list[i].late
	return nil
}

// nextName is what a World calls the next message on a link.
func (w *scribe) nextName(from, to sim.ID) sim.MessageName {
	link := [2]sim.ID{from, to}
	w.sent[link]++
	return sim.MessageName{From: from, To: to, N: w.sent[link]}
}
