// These questions are retired, and kept only to grade the quizzes of d25d40fa. Do not change them; see retired.go.

package quiz

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/clock"
	"github.com/faultline-go/faultline/pkg/sim"
)

// arrowheads is for diagrams in which a message may pass a node on its way to another.
const arrowheads = "Each arrow is a message. It is received only at its arrowhead, and not where it crosses another line."

var people = []string{"Ann", "Ben", "Cem"}

// event is the sending or the receipt of a message.
type event struct {
	node    sim.ID
	verb    string // "sends" or "receives"
	message string
	at      time.Duration
	stamp   clock.Vector
}

func (e event) String() string { return fmt.Sprintf("%s %s %s", people[e.node], e.verb, e.message) }

// conversation runs three nodes that exchange five messages, and returns the events in
// their order, and a question that has the run's picture. It returns false if the
// picture would be hard to read.
func conversation(r *sim.Rand) (events []event, q Question, ok bool) {
	const messages = 5
	clocks := []clock.Vector{clock.NewVector(3), clock.NewVector(3), clock.NewVector(3)}
	stamps := map[string]clock.Vector{}
	note := func(env sim.Env, verb, message string, stamp clock.Vector) {
		clocks[env.ID()] = stamp
		events = append(events, event{env.ID(), verb, message, env.Now(), slices.Clone(stamp)})
	}
	var senders [messages]sim.ID
	for i := range senders {
		senders[i] = sim.ID(r.IntN(3))
	}
	world := script{
		start: func(env sim.Env) {
			for i, sender := range senders {
				if sender == env.ID() {
					env.SetTimer(fmt.Sprintf("m%d", i+1), time.Duration(10+30*i)*ms)
				}
			}
		},
		timer: func(env sim.Env, name string) {
			note(env, "sends", name, clocks[env.ID()].Tick(env.ID()))
			stamps[name] = slices.Clone(clocks[env.ID()])
			env.Send(pick(r, env.Peers()...), label{name})
		},
		receive: func(env sim.Env, _ sim.ID, message any) {
			name := message.(label).Text
			note(env, "receives", name, clocks[env.ID()].Receive(env.ID(), stamps[name]))
		},
	}.run(sim.Config{Nodes: 3, Names: people, Seed: r.Uint64(), Record: sim.Everything, Link: sim.Link{Latency: sim.Uniform(15*ms, 50*ms)}}, 190*ms)
	var lines []string
	for id, name := range people {
		var times []time.Duration
		var acts []string
		for _, e := range events {
			if e.node == sim.ID(id) {
				times, acts = append(times, e.at), append(acts, e.verb+" "+e.message)
			}
		}
		if len(times) < 2 || !wellSpaced(times, 9*ms) {
			return nil, q, false
		}
		lines = append(lines, name+" "+strings.Join(acts, ", then ")+".")
	}
	return events, Question{Picture: diagram(world, "Three people exchange five messages"), Description: sentences(lines), Simulated: true}, true
}

// happenedBefore asks which event can have influenced a given one.
func happenedBefore(r *sim.Rand) (Question, bool) {
	events, q, ok := conversation(r)
	if !ok {
		return q, false
	}
	target := events[between(r, 6, len(events)-1)]
	var causes []event
	var concurrent []string
	for _, e := range events {
		switch order := e.stamp.Compare(target.stamp); {
		case e.node == target.node, e.message == target.message:
		case order == clock.Before:
			causes = append(causes, e)
		case order == clock.Concurrent && e.at < target.at:
			concurrent = append(concurrent, e.String())
		}
	}
	if len(causes) == 0 || len(concurrent) < 2 {
		return q, false
	}
	cause := pick(r, causes...)
	q.Text = fmt.Sprintf("Without a shared clock, we can be sure that one event happened before another only if information could flow from the first to the second. "+
		"For example, if Dora writes to Eli, and Eli reads her letter and then writes to Fay, Dora's writing happened before Fay's reading. "+
		"If Eli had written before reading her letter, Fay's letter could carry no news of Dora's, and we could not be sure.\n\n"+
		"In the diagram, look for a path that goes to the right, along people's lines and along arrows. %s\n\n"+
		"Which of these events happened before “%s” in this sense?", arrowheads, target)
	q.choose(r, cause.String(), concurrent[:min(3, len(concurrent))]...)
	q.Explanation = fmt.Sprintf("There is a path from “%s” to “%s”: %s. The other events are also drawn further to the left, but no path leads from them to it. "+
		"Such events are called concurrent, and the people in the run cannot tell which came first.", cause, target, strings.Join(path(events, cause, target), " → "))
	return q, true
}

// path returns a shortest chain of events from a cause to its effect, or nil if there is none.
func path(events []event, from, to event) (shortest []string) {
	if from.String() == to.String() {
		return []string{to.String()}
	}
	for _, next := range events {
		if next.at <= from.at || next.node != from.node && next.message != from.message {
			continue
		}
		if rest := path(events, next, to); rest != nil && (shortest == nil || len(rest)+1 < len(shortest)) {
			shortest = append([]string{from.String()}, rest...)
		}
	}
	return shortest
}

// vectorClock asks for the vector clock of a receipt.
func vectorClock(r *sim.Rand) (Question, bool) {
	events, q, ok := conversation(r)
	if !ok {
		return q, false
	}
	at := between(r, 5, len(events)-1)
	target := events[at]
	before, carried, everything := clock.NewVector(3), clock.NewVector(3), clock.NewVector(3)
	for _, e := range events[:at] {
		everything[e.node]++
		if e.node == target.node {
			before = e.stamp
		} else if e.message == target.message {
			carried = e.stamp
		}
	}
	everything[target.node]++
	noTick, noMerge := slices.Clone(target.stamp), slices.Clone(before)
	noTick[target.node]--
	noMerge[target.node]++
	options := []string{vector(target.stamp), vector(noTick), vector(noMerge), vector(everything)}
	if target.verb != "receives" || len(slices.Compact(slices.Sorted(slices.Values(options)))) < len(options) {
		return q, false
	}
	q.Text = fmt.Sprintf("Vector clocks let computers put events in order without knowing the time. Here, a vector clock is a list of three counters, one each for Ann, Ben and Cem. Everybody has their own list, which starts at (0, 0, 0).\n\n"+
		"To send a message, you add 1 to your own counter and attach your list. To receive one, you compare your list with the attached list, "+
		"keep the larger number in each position, and then add 1 to your own counter.\n\n"+
		"For example, suppose that in another conversation Ben has (0, 4, 0) and Cem has (2, 1, 5). Ben sends a message, so his list becomes (0, 5, 0), and he attaches it. "+
		"Cem receives it, keeps the larger numbers, (2, 5, 5), and adds 1 to the third counter, which gives (2, 5, 6).\n\n"+
		"Now follow the diagram from the left. %s What is %s's vector clock just after receiving %s?", arrowheads, people[target.node], target.message)
	q.choose(r, options[0], options[1:]...)
	q.Explanation = fmt.Sprintf("Just before, %s has %s, and %s carries %s. The larger numbers are %s, and adding 1 to %[1]s's own counter gives %[6]s. "+
		"Each counter says how many of that person's events can have influenced this one, which may be fewer than have taken place.",
		people[target.node], vector(before), target.message, vector(carried), vector(noTick), vector(target.stamp))
	return q, true
}

func vector(v clock.Vector) string { return fmt.Sprintf("(%d, %d, %d)", v[0], v[1], v[2]) }
