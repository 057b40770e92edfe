package raft_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
)

// place is an entry's index and term.
type place struct{ index, term uint64 }

// watcher looks at a server after each of its events, for the properties of
// Figure 3 that clients do not see.
type watcher struct {
	leaders   map[uint64]sim.ID // by term
	led       map[sim.ID]ledLog // by leader: its log, when it was last looked at
	made      map[place]any     // commands
	after     map[place]uint64  // terms of the entries before them
	committed map[uint64]place  // by index: the entry's term, and in index the term in which it was seen to be committed
	broken    error             // the first violation
}

type ledLog struct {
	term, base uint64
	terms      []uint64
}

func newWatcher() *watcher {
	return &watcher{map[uint64]sim.ID{}, map[sim.ID]ledLog{}, map[place]any{}, map[place]uint64{}, map[uint64]place{}, nil}
}

func (w *watcher) violated(format string, args ...any) {
	if w.broken == nil {
		w.broken = fmt.Errorf(format, args...)
	}
}

func (w *watcher) look(id sim.ID, r *raft.Replica) {
	base, terms := r.Terms()
	if r.State() == raft.Leader {
		w.leads(id, r, base, terms)
	} else {
		delete(w.led, id)
	}
	w.match(r, base)
	for i := range terms {
		if index := base + uint64(i) + 1; index <= r.CommitIndex() {
			if _, known := w.committed[index]; !known {
				w.committed[index] = place{r.Term(), terms[i]}
			}
		}
	}
}

// leads: Election Safety, Leader Append-Only and Leader Completeness.
func (w *watcher) leads(id sim.ID, r *raft.Replica, base uint64, terms []uint64) {
	if other, known := w.leaders[r.Term()]; known && other != id {
		w.violated("Election Safety: %d and %d lead term %d", other, id, r.Term())
	}
	w.leaders[r.Term()] = id
	at := func(index uint64) uint64 {
		if index <= base || index > base+uint64(len(terms)) {
			return 0
		}
		return terms[index-base-1]
	}
	if before, led := w.led[id]; led && before.term == r.Term() {
		for i, term := range before.terms {
			if index := before.base + uint64(i) + 1; index > base && at(index) != term {
				w.violated("Leader Append-Only: %d, leader of term %d, has changed entry %d", id, r.Term(), index)
			}
		}
	}
	w.led[id] = ledLog{r.Term(), base, terms}
	for index, c := range w.committed {
		if index > base && r.Term() > c.index && at(index) != c.term {
			w.violated("Leader Completeness: %d, leader of term %d, lacks entry %d, committed by term %d", id, r.Term(), index, c.index)
		}
	}
}

// match: Log Matching. Entries with the same index and term are the same, and
// so are those before them.
func (w *watcher) match(r *raft.Replica, base uint64) {
	before, known := uint64(0), base == 0
	for i, e := range r.Entries() {
		p := place{base + uint64(i) + 1, e.Term}
		if command, seen := w.made[p]; !seen {
			w.made[p] = e.Command
		} else if !reflect.DeepEqual(command, e.Command) {
			w.violated("Log Matching: entry %d of term %d is %v and %v", p.index, p.term, command, e.Command)
		}
		if term, seen := w.after[p]; known && seen && term != before {
			w.violated("Log Matching: before entry %d of term %d is one of term %d, and of %d", p.index, p.term, term, before)
		} else if known {
			w.after[p] = before
		}
		before, known = e.Term, true
	}
}

// seen is a server that a watcher looks at.
type seen struct {
	*consensus.Server
	replica *raft.Replica
	watcher *watcher
}

func (s seen) Start(env sim.Env) { s.Server.Start(env); s.watcher.look(env.ID(), s.replica) }

func (s seen) Timer(env sim.Env, name string) {
	s.Server.Timer(env, name)
	s.watcher.look(env.ID(), s.replica)
}

func (s seen) Receive(env sim.Env, from sim.ID, message any) {
	s.Server.Receive(env, from, message)
	s.watcher.look(env.ID(), s.replica)
}

// watch is the first property of Figure 3 that the run of a seed violates.
func watch(servers int, c raft.Config, adjust func(*sim.Config, uint64), seed uint64) error {
	w := newWatcher()
	_, err := trial.Run(trial.Service{Servers: servers, Adjust: adjust, New: func(sim.ID) sim.Node {
		s := seen{watcher: w}
		s.Server = consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
			s.replica = raft.New(c, app)
			return s.replica
		})
		return s
	}}, seed)
	if err != nil {
		return err
	}
	return w.broken
}

// TestFigure3 expects the properties of the figure of every state that a storm
// leads to; State Machine Safety is what trial calls agreement.
func TestFigure3(t *testing.T) {
	result, err := explore.Seeds(t.Context(), explore.Options{Runs: 600}, func(seed uint64) error {
		s := settings[seed%uint64(len(settings))]
		adjust := changing
		if s.config.Members == nil {
			adjust = nil
		}
		return watch(s.servers, s.config, adjust, seed)
	})
	if err != nil || len(result.Failures) > 0 {
		t.Error(result, err)
	}
}

// TestFigure3Sees: each property is violated by a mutant that is made for it.
func TestFigure3Sees(t *testing.T) {
	for property, mutant := range map[string]raft.Mutant{
		"Election Safety": raft.VotesTwice, "Log Matching": raft.SkipsCheck, "Leader Completeness": raft.LogNotCompared,
	} {
		result, err := explore.Seeds(t.Context(), explore.Options{Runs: 200}, func(seed uint64) error {
			err := watch(3, raft.Config{Mutant: mutant}, nil, seed)
			if err != nil && strings.HasPrefix(err.Error(), property) {
				return err
			}
			return nil
		})
		if err != nil || len(result.Failures) == 0 {
			t.Errorf("%s: %v %v", property, result, err)
		}
		t.Log(property, result)
	}
}
