package crdt

import (
	_ "embed"

	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms       = time.Millisecond
	replicas = 3
	parted   = 4500 * ms // until then each element is changed at one replica only
	healed   = 7 * time.Second
)

var things = []string{"bread", "eggs", "milk", "salt", "tea"}

//go:embed answers.json
var answers []byte

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: replicas, Names: []string{"Ann", "Ben", "Cleo"},
		Link: sim.Link{Latency: sim.Uniform(5*ms, 50*ms)}, Budget: sim.Budget{Events: 100_000},
	},
	Runs: 20,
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

// difference is the symptom of a list that is not the right one.
func difference(got, right []string) string {
	lacks := func(list []string) func(string) bool {
		return func(element string) bool { return !slices.Contains(list, element) }
	}
	switch {
	case slices.Equal(got, right):
		return ""
	case slices.ContainsFunc(right, lacks(got)):
		return "lost"
	case slices.ContainsFunc(got, lacks(right)):
		return "back"
	}
	return "form"
}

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

func open(s *play.Stage) {
	s.Open(nil, func(sim.ID) string { return "Replica" })
	s.Run(100 * ms)
}

func alone(s *play.Stage) *play.Problem {
	s.Config.Faults = []sim.Fault{play.Cut(replicas, 0)}
	open(s)
	var changes []change
	for range 20 {
		changes = append(changes, tell(s, func(int) sim.ID { return 0 }))
		s.Run(ms / 2)
		judge(s, 1, changes)
		s.Run(s.Between(ms, 50*ms))
	}
	for range 3 { // similar names, and several changes at one moment
		for range 8 {
			changes = append(changes, request(s, 0, []string{"tea", "Tea", "teapot"}[s.Rand.IntN(3)], s.Rand.Bool(.5)))
		}
		s.Run(ms / 2)
		judge(s, 1, changes)
	}
	if largecase.In(s.Config.Seed, 20) && !s.Failed() {
		manyAdditions(s, changes)
	}
	return s.Problem
}

// manyAdditions has the isolated replica add one element many times and then remove it,
// which must affect no other element.
func manyAdditions(s *play.Stage, changes []change) {
	changes = append(changes, request(s, 0, "oil", true))
	for range largecase.Size {
		request(s, 0, "rice", true)
	}
	s.Run(ms)
	changes = append(changes, request(s, 0, "rice", false), request(s, 0, "nuts", true))
	s.Run(ms)
	if p := judge(s, 1, changes); p != nil {
		p.Kind, p.Message = "many additions", fmt.Sprintf("after %d additions of rice and its removal, %s", largecase.Size, p.Message)
	}
}

// firstChanges has each element changed at one replica only.
func firstChanges(s *play.Stage) (changes []change) {
	for end := s.Now() + 900*ms; s.Now() < end && !s.Failed(); {
		changes = append(changes, tell(s, func(element int) sim.ID { return sim.ID(element % replicas) }))
		s.Run(s.Between(ms, 120*ms))
	}
	return changes
}

func spread(s *play.Stage) *play.Problem {
	open(s)
	changes := append(keepAdding(s), firstChanges(s)...)
	s.Run(2 * time.Second)
	return judge(s, replicas, changes)
}

// keepAdding has one replica add new elements for a while, which it must send in
// time. Nothing is removed, so each replica must show all that has reached it.
func keepAdding(s *play.Stage) (changes []change) {
	const limit = 550 * ms // half a second, and the longest delay of a message
	id := sim.ID(s.Config.Seed % 20 % replicas)
	additions, gap := 6, 100*ms
	switch s.Config.Seed % 20 {
	case 1: // long enough for two periods of a slow timer
		additions, gap = 28, 40*ms
	case 2: // often enough to postpone a short timer
		additions, gap = 111, 5*ms
	}
	changes = append(changes, request(s, (id+1)%replicas, "rice", true)) // a shorter list with news
	var got, shown [replicas][]string
	for i := range additions {
		changes = append(changes, request(s, id, fmt.Sprint("spice ", i), true))
		s.Run(gap)
		for _, e := range s.News() {
			switch v := e.Value.(type) {
			case Shown:
				shown[e.Node] = v.Elements
			case List:
				if e.Kind == sim.EventDeliver {
					got[e.Node] = append(got[e.Node], v.Elements()...)
				}
			}
		}
		if difference(shown[id], expected([][]change{changes[1:]})) == "lost" {
			lost := firstAbsent(expected([][]change{changes[1:]}), shown[id])
			p := play.Wrong(s.Now(), "undone", "%s added %q, but does not show it.", s.Config.Names[id], lost)
			s.Report(p.Blame(mishandled(s, id, lost, true)))
		}
		for other := range replicas {
			if difference(shown[other], got[other]) == "lost" {
				lost := firstAbsent(got[other], shown[other])
				p := play.Wrong(s.Now(), "unshown", "%s received a list with %q, but does not show it.", s.Config.Names[other], lost)
				s.Report(p.Blame(mishandled(s, sim.ID(other), lost, true)))
			}
		}
		due := i - int(limit/gap)
		elsewhere := slices.Concat(shown[(id+1)%replicas], shown[(id+2)%replicas])
		if spice := fmt.Sprint("spice ", due); due >= 0 && !slices.Contains(elsewhere, spice) {
			p := play.Wrong(s.Now(), "slow", "%s added %q more than half a second ago, but no other replica shows it yet.", s.Config.Names[id], spice)
			s.Report(p.Blame(id, backtrack.Timer(s.Events(), id)))
		}
	}
	return changes
}

func partition(s *play.Stage) *play.Problem {
	switch s.Config.Seed % 20 {
	case 3, 7, 11:
		return shortPartitions(s)
	case 19:
		return longPartition(s)
	}
	return judgeBothSides(s, 3*time.Second)
}

// shortPartitions separates all replicas again and again. There are so few changes
// that lists are often empty, or look alike although their tags differ.
func shortPartitions(s *play.Stage) *play.Problem {
	open(s)
	a, b := sim.ID(s.Rand.IntN(replicas)), sim.ID(s.Rand.IntN(replicas-1))
	b = (a + 1 + b) % replicas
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
		judge(s, replicas, phases...)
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
	s.Cut(0)
	changes := []change{request(s, 0, "milk", true)}
	s.Run(30 * time.Second)
	s.Heal()
	s.Run(3 * time.Second)
	judge(s, replicas, changes)
	changes = append(changes, request(s, 1, "salt", true))
	for i := range 40 {
		changes = append(changes, request(s, 1, "tea", i < 39))
	}
	s.Run(2 * time.Second)
	return judge(s, replicas, changes)
}

func storm(s *play.Stage) *play.Problem {
	if s.Config.Seed%20 == 19 {
		s.Config.Link.Duplicate = .5
		return shortPartitions(s)
	}
	s.Config.Link = sim.Link{Latency: s.Config.Link.Latency, Loss: .2, Duplicate: .2, Reorder: .3, HoldBack: sim.Uniform(100*ms, 1500*ms)}
	return judgeBothSides(s, 6*time.Second)
}

// judgeBothSides cuts replica 0 off when all is quiet. On each side one replica
// changes an element, so that it is certain what a removal has seen. Afterwards the
// replicas have the time rest to agree.
func judgeBothSides(s *play.Stage, rest time.Duration) *play.Problem {
	open(s)
	request(s, 1, "rice", true)
	first := firstChanges(s)
	var changes []change
	s.Run(parted - time.Second - s.Now())
	request(s, 1, "rice", false) // while old lists with the rice are in flight
	s.Run(parted - s.Now())
	s.Cut(0)
	for s.Now() < healed-500*ms && s.Trial.Broken() == nil {
		s.Run(s.Between(ms, 300*ms))
		changes = append(changes, tell(s, func(element int) sim.ID { return sim.ID(s.Rand.IntN(2) * (1 + element%2)) }))
	}
	s.Run(healed - s.Now())
	s.Heal()
	s.Run(rest)
	judge(s, replicas, first, changes)
	if e := follow(s, 0, "rice", false).undone; e.Value != nil {
		p := play.Wrong(e.At, "returned", "%s showed \"rice\" again after it had shown its removal, although nobody added it again.", s.Config.Names[e.Node])
		s.Report(p.Blame(e.Node, e.Step))
	}
	return s.Problem
}

// judge checks that the first n replicas show the right list.
func judge(s *play.Stage, n int, phases ...[]change) *play.Problem {
	want, shown := expected(phases), make([][]string, n)
	for out, list := range play.Outputs[Shown](s) {
		if int(out.Node) < n {
			shown[out.Node] = list.Elements
		}
	}
	for id, got := range shown {
		symptom := difference(got, want)
		switch {
		case symptom == "" || s.Failed():
			continue
		case len(s.Outputs()) == 0:
			symptom = "silent"
		case slices.ContainsFunc(shown, func(other []string) bool { return !slices.Equal(other, got) }):
			symptom = "apart"
		}
		s.Report(wrongList(s, sim.ID(id), symptom, got, want))
	}
	return s.Problem
}
