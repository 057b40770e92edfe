package field

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type (
	Dot struct {
		Node sim.ID
		N    int
	}
	Set struct {
		Clock [3]int
		Items map[string]Dot
	}
	Removed struct{ Item string }
)

// Replica holds an observed-remove set without tombstones. It is correct if Bug is empty.
type Replica struct {
	Bug string
	Set
}

func (r *Replica) Start(env sim.Env) {
	env.Disk().Get("set", &r.Set)
	if r.Items == nil {
		r.Items = map[string]Dot{}
	}
	env.SetTimer("sync", 200*time.Millisecond)
	env.SetTimer("edit", time.Duration(env.Rand().IntN(500))*time.Millisecond)
}

func (r *Replica) save(env sim.Env) {
	env.Disk().Put("set", r.Set)
	env.Disk().Sync()
}

func (r *Replica) Timer(env sim.Env, name string) {
	if name == "sync" {
		sim.Broadcast(env, Set{r.Clock, maps.Clone(r.Items)})
		env.SetTimer("sync", 200*time.Millisecond)
		return
	}
	if r.Clock[env.ID()] >= 3 {
		return
	}
	if items := slices.Sorted(maps.Keys(r.Items)); len(items) > 0 && env.Choose(2) == 0 {
		item := items[env.Choose(len(items))]
		delete(r.Items, item)
		r.save(env)
		env.Output(Removed{item})
		env.Note("removes %s", item)
	} else {
		r.Clock[env.ID()]++
		item := fmt.Sprintf("%c%d", 'a'+rune(env.ID()), r.Clock[env.ID()])
		r.Items[item] = Dot{env.ID(), r.Clock[env.ID()]}
		r.save(env)
		env.Note("adds %s", item)
	}
	env.SetTimer("edit", time.Duration(env.Rand().IntN(500))*time.Millisecond)
}

func descends(a, b [3]int) bool { return a[0] >= b[0] && a[1] >= b[1] && a[2] >= b[2] }

func (r *Replica) Receive(env sim.Env, _ sim.ID, message any) {
	other := message.(Set)
	defer r.save(env)
	if r.Bug == "merge-shortcut" {
		if descends(r.Clock, other.Clock) {
			return
		}
		if descends(other.Clock, r.Clock) {
			r.Clock, r.Items = other.Clock, map[string]Dot{}
			maps.Copy(r.Items, other.Items)
			return
		}
	}
	maps.DeleteFunc(r.Items, func(item string, d Dot) bool {
		_, theirs := other.Items[item]
		return !theirs && other.Clock[d.Node] >= d.N
	})
	for item, d := range other.Items {
		if r.Clock[d.Node] < d.N {
			r.Items[item] = d
		}
	}
	for i := range r.Clock {
		r.Clock[i] = max(r.Clock[i], other.Clock[i])
	}
}

func setSpec(bug string) simtest.Spec {
	return simtest.Spec{Nodes: 3, New: func(sim.ID) sim.Node { return &Replica{Bug: bug} }, Faults: faults,
		Eventually: func(s simtest.State) error {
			for id := range sim.ID(3) {
				if !s.Up(id) {
					return fmt.Errorf("node %d is down", id)
				}
				if !maps.Equal(s.Node(0).(*Replica).Items, s.Node(id).(*Replica).Items) {
					return fmt.Errorf("nodes 0 and %d hold different sets", id)
				}
			}
			for _, out := range s.Outputs() {
				if _, back := s.Node(0).(*Replica).Items[out.Value.(Removed).Item]; back {
					return fmt.Errorf("%s was removed, but is in the set", out.Value.(Removed).Item)
				}
			}
			return nil
		}}
}
