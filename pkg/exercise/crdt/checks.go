package crdt

import (
	_ "embed"

	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms       = time.Millisecond
	replicas = 3
	parted   = 4700 * ms // until then each element is changed at one replica only
)

var things = []string{"bread", "eggs", "milk", "salt", "tea"}

//go:embed answers.json
var answers []byte

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: replicas, Names: []string{"Ann", "Ben", "Cleo"},
		Link: sim.Link{Latency: sim.Uniform(5*ms, 50*ms)}, Budget: sim.Budget{Events: 100_000},
	},
	Runs:  20,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "alone", Points: 10, Play: alone, Expect: "An isolated replica shows each of its own changes immediately."},
		{Name: "spread", Points: 20, Play: spread, Expect: "Changes are sent within half a second, and shown when they arrive. Two seconds after the last change, all three replicas show the correct list."},
		{Name: "partition", Points: 20, Play: partition, Expect: "All replicas show the correct list after a partition in which both sides changed the list. If an element is added and removed concurrently, the addition wins."},
		{Name: "storm", Points: 20, Play: storm, Expect: "All replicas eventually show the correct list, although messages are lost, duplicated, and delayed by up to 1.5 seconds."},
	},
}

var checks = append([]exercise.Check{
	exercise.Question[counterPair, Counter]{Function: "MergeCounters", Input: newCounters}.Check(answers, "counter", 15,
		"The merge of two counters includes every update that either has seen, and counts no update twice."),
	{Name: "list", Points: 15, Expect: "The merge of two lists contains every removal that is in either list, and every addition that neither has removed. It contains nothing twice.", Runs: 20, Run: judgeLists},
}, repertoire.Checks()...)

// change is an addition or a removal that a replica was told of.
type change struct {
	Replica sim.ID
	Element string
	Added   bool
}

// tell changes a random element at the replica that the function at chooses.
func tell(s *play.Stage, at func(element int) sim.ID) change {
	i := s.Rand.IntN(len(things))
	return request(s, at(i), things[i], s.Rand.IntN(5) < 3)
}

func request(s *play.Stage, id sim.ID, element string, added bool) change {
	c := change{id, element, added}
	if c.Added {
		s.Request(c.Replica, Add{c.Element})
	} else {
		s.Request(c.Replica, Remove{c.Element})
	}
	return c
}

// expected is what must be on the list after phases of changes. The replicas agree
// between phases. Within one, those that change the same element do not hear of
// each other, so one addition that came last at its replica is enough.
func expected(phases [][]change) []string {
	listed := map[string][replicas]bool{}
	for _, phase := range phases {
		last := map[string][replicas]bool{}
		for _, c := range phase {
			added := last[c.Element]
			added[c.Replica] = c.Added
			last[c.Element] = added
		}
		maps.Copy(listed, last)
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(listed)), func(e string) bool { return listed[e] == [replicas]bool{} })
}

// open starts the replicas at different moments, so that their timers are out of step.
func open(s *play.Stage) {
	s.Stagger(290 * ms)
	s.Open(nil, func(sim.ID) string { return "Replica" })
	s.Run(300 * ms)
}

func alone(s *play.Stage) *play.Problem {
	id := s.Student
	s.AddFaults(play.Cut(replicas, id))
	open(s)
	for range 20 {
		tell(s, func(int) sim.ID { return id })
		s.Run(s.Between(ms, 50*ms))
	}
	for range 3 { // similar names, and several changes at one moment
		for range 8 {
			request(s, id, []string{"tea", "Tea", "teapot"}[s.Rand.IntN(3)], s.Rand.Bool(.5))
		}
		s.Run(ms)
	}
	if largecase.In(s.Config.Seed, 20) { // the removal of many additions must affect no other element
		request(s, id, "oil", true)
		for range largecase.Size {
			request(s, id, "rice", true)
		}
		s.Run(ms)
		request(s, id, "rice", false)
		request(s, id, "nuts", true)
		s.Run(ms)
	}
	return nil
}

// firstChanges has each element changed at one replica only.
func firstChanges(s *play.Stage) (changes []change) {
	for end := s.Now() + 900*ms; s.Now() < end && !s.Failed(); {
		changes = append(changes, tell(s, func(element int) sim.ID { return s.Other(element) }))
		s.Run(s.Between(ms, 120*ms))
	}
	return changes
}

func spread(s *play.Stage) *play.Problem {
	open(s)
	changes := append(keepAdding(s), firstChanges(s)...)
	s.Run(2 * time.Second)
	return judge(s, changes)
}

// keepAdding has one replica add new elements for a while, which it must send in time.
func keepAdding(s *play.Stage) (changes []change) {
	additions, gap := 6, 100*ms
	switch s.Config.Seed % 20 {
	case 1: // long enough for two periods of a slow timer
		additions, gap = 28, 40*ms
	case 2: // often enough to postpone a short timer
		additions, gap = 115, 5*ms
	}
	changes = append(changes, request(s, s.Others()[0], "rice", true)) // a shorter list with news
	for i := range additions {
		changes = append(changes, request(s, s.Student, fmt.Sprint("spice ", i), true))
		s.Run(gap)
	}
	return changes
}

func partition(s *play.Stage) *play.Problem {
	switch s.Config.Seed % 20 {
	case 3, 7, 11:
		return shortPartitions(s)
	case 19:
		return longPartition(s)
	case 0, 4, 8, 12, 16: // long enough for a wait that doubles
		return bothSides(s, s.Between(6*time.Second, 9*time.Second), 3*time.Second)
	}
	return bothSides(s, s.Between(0, 500*ms), 3*time.Second)
}

// shortPartitions separates all replicas again and again. There are so few changes
// that lists are often empty, or look alike although their tags differ.
func shortPartitions(s *play.Stage) *play.Problem {
	open(s)
	a, b := s.Student, s.Others()[0]
	var phases [][]change
	isolated := func(changes ...change) {
		s.Cut(0)
		s.Cut(1)
		s.Run(60 * ms)
		for i, c := range changes {
			changes[i] = request(s, c.Replica, c.Element, c.Added)
		}
		s.Run(ms)
		s.Heal()
		s.Run(3 * time.Second)
		phases = append(phases, changes)
		judge(s, phases...)
	}
	add := func(id sim.ID, element string) change { return change{id, element, true} }
	remove := func(id sim.ID, element string) change { return change{id, element, false} }
	isolated(add(a, "milk"), remove(b, "milk"))
	isolated(add(a, "milk"), remove(b, "milk"))
	isolated(add(a, "milk"))
	isolated(remove(b, "milk"))
	isolated(add(a, "milk"), add(a, "tea"), add(b, "tea")) // as at first, no addition is left, but the tag must be new
	isolated(remove(a, "tea"), add(a, "eggs"))
	for range 2 {
		changes := make([]change, 4)
		for i := range changes {
			changes[i] = change{sim.ID(s.Rand.IntN(replicas)), things[1+s.Rand.IntN(2)], s.Rand.Bool(.5)}
		}
		isolated(changes...)
	}
	return s.Problem
}

// longPartition has a change wait for half a minute. Then the list gets long.
func longPartition(s *play.Stage) *play.Problem {
	open(s)
	s.Cut(s.Student)
	changes := []change{request(s, s.Student, "milk", true)}
	s.Run(30 * time.Second)
	s.Heal()
	s.Run(3 * time.Second)
	judge(s, changes)
	changes = append(changes, request(s, s.Other(1), "salt", true))
	for i := range 40 {
		changes = append(changes, request(s, s.Other(1), "tea", i < 39))
	}
	s.Run(2 * time.Second)
	return judge(s, changes)
}

func storm(s *play.Stage) *play.Problem {
	if s.Config.Seed%20 == 19 {
		s.Config.Link.Duplicate = .5
		return shortPartitions(s)
	}
	s.Config.Link = sim.Link{Latency: s.Config.Link.Latency, Loss: .2, Duplicate: .2, Reorder: .3, HoldBack: sim.Uniform(100*ms, 1500*ms)}
	return bothSides(s, s.Between(0, 500*ms), 6*time.Second)
}

// bothSides cuts Student off when all is quiet. On each side one replica changes an element, so
// that it is certain what a removal has seen. The partition outlasts the changes by lull, and
// then the replicas have the time rest to agree.
func bothSides(s *play.Stage, lull, rest time.Duration) *play.Problem {
	open(s)
	request(s, s.Other(1), "rice", true)
	first := firstChanges(s)
	var changes []change
	s.Run(parted - time.Second - s.Now())
	request(s, s.Other(1), "rice", false) // while old lists with the rice are in flight
	s.Run(parted - s.Now())
	s.Cut(s.Student)
	for end := parted + s.Between(time.Second, 2*time.Second); s.Now() < end && !s.Failed(); {
		s.Run(s.Between(ms, 300*ms))
		changes = append(changes, tell(s, func(element int) sim.ID { return s.Other(s.Rand.IntN(2) * (1 + element%2)) }))
	}
	s.Run(ms + lull)
	s.Heal()
	s.Run(rest)
	return judge(s, first, changes)
}

// judge checks that all replicas show the right list. Only a scene knows which additions each
// removal has seen, so this is no rule.
func judge(s *play.Stage, phases ...[]change) *play.Problem {
	var shown [replicas][]string
	for out, list := range play.Outputs[Shown](s) {
		shown[out.Node] = list.Elements
	}
	want := expected(phases)
	for id, got := range shown {
		if !slices.Equal(got, want) && !s.Failed() {
			s.Report(wrongList(s, s.Now(), sim.ID(id), got, want))
		}
	}
	return s.Problem
}
