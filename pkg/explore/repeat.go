package explore

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
)

// The search runs an event once and then relies on the result, so it must notice nodes
// that are not deterministic. It runs some events many times, because a range over a
// map with two keys takes the unusual order only one time in eight. At the end it runs
// every event once more, because other events may have changed a package variable.

const notDeterministic = "it is not deterministic, or it keeps state outside the node; " +
	"look for a range over a map, a package variable, or a variable that several nodes share"

const (
	repeats    = 64     // of an event that is the first of its kind, or that may range over a map
	mapRepeats = 10_000 // the most that are spent on the latter in one search
)

// eventKind is what events that probably run the same code have in common.
type eventKind struct {
	process, sent, outputs, keys int
	cause                        causeKind
	message                      reflect.Type
}

// repetitions records which events have been run many times.
type repetitions struct {
	repeated   map[eventKind]bool
	mapRepeats int
}

// signature is a fingerprint of an outcome. It leaves out the order of the messages
// as far as the search does.
func (m *machine) signature(o outcome) uint64 {
	var d digest
	add := func(next *local, sent []letter) {
		sum := uint64(0)
		for i, l := range sent {
			ahead := 0
			for _, earlier := range sent[:i] {
				if m.fifo && earlier.to == l.to {
					ahead++
				}
			}
			sum += l.digest * weight(ahead)
		}
		d.add(next.digest)
		d.add(sum)
	}
	add(o.next, o.sent)
	d.add(uint64(len(o.next.picks)))
	for _, c := range o.cuts {
		add(c.next, c.sent)
	}
	return d.sum()
}

// repeatsOf returns how often the event of a pair that was just learned is run again.
func (m *machine) repeatsOf(pair uint64) int {
	l, c, s := m.locals[pair>>32], &m.causes[uint32(pair)], &m.steps[m.stepOf[pair]]
	next := m.locals[s.next]
	kind := eventKind{int(l.id), len(s.sent), len(next.outputs) - len(l.outputs), max(l.keys, next.keys, c.letter.keys), c.kind, reflect.TypeOf(c.letter.value)}
	switch {
	case !m.repeated[kind]:
		m.repeated[kind] = true
	case kind.keys > 1 && m.mapRepeats < mapRepeats:
		m.mapRepeats += repeats
	default:
		return 0
	}
	return repeats
}

// repeat runs the events of the pairs again, and returns an error if an outcome differs.
func (m *machine) repeat(ctx context.Context, pairs []uint64, times func(pair uint64) int) error {
	counts, errs := make([]int, len(pairs)), make([]error, len(pairs))
	for i, pair := range pairs {
		counts[i] = times(pair)
	}
	err := each(ctx, len(pairs), func(i int) { errs[i] = m.repeatOne(pairs[i], counts[i]) })
	return cmp.Or(err, cmp.Or(errs...))
}

// repeatAll runs every known event once more.
func (m *machine) repeatAll(ctx context.Context) error {
	return m.repeat(ctx, slices.Sorted(maps.Keys(m.stepOf)), func(uint64) int { return 1 })
}

// repeatOne goes through the outcomes of an event until it has run at least that many.
func (m *machine) repeatOne(pair uint64, times int) error {
	l, c := m.locals[pair>>32], &m.causes[uint32(pair)]
	for times > 0 && c.kind != crash {
		for at := m.stepOf[pair]; at != 0; at, times = m.steps[at].more, times-1 {
			o, err := m.try(l, uint32(pair), m.steps[at].picks, 1)
			if err != nil {
				return err
			}
			if m.signature(o) != m.steps[at].signature {
				return fmt.Errorf("%s did something else when %s was repeated in the same state: %s", m.name(l.id), m.describe(l, c), notDeterministic)
			}
		}
	}
	return nil
}
