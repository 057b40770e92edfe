package failureclasses

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Class is what a process has shown itself to be.
type Class string

// The classes, each a special case of the next: the verdict on a process is
// the first that explains all that it has sent.
const (
	Correct   Class = "correct"   // sent all that it should
	Crashed   Class = "crashed"   // stopped at some moment, maybe within a round, and sent nothing from then on
	Omitting  Class = "omitting"  // left something out, and went on
	Byzantine Class = "byzantine" // sent what no correct process sends
)

// Log is what was sent in some rounds. In each round, from 1, each process, from
// 0, should send one message to each other process: all with the same value,
// the number of sales that it has counted so far. That never gets smaller.
type Log struct {
	Processes, Rounds int
	// Sent are the messages, in no particular order.
	Sent []Sent
}

// Sent is one message that a process has sent.
type Sent struct{ Round, From, To, Value int }

var logChecks = []exercise.Check{
	{Name: "crashed", Points: 10, Expect: "Classify distinguishes correct processes from crashed ones.", Runs: 20, Run: classify(Correct, Crashed)},
	{Name: "omitting", Points: 10, Expect: "Classify distinguishes processes that omit messages from crashed ones.", Runs: 80, Run: classify(Correct, Crashed, Omitting)},
	{Name: "byzantine", Points: 15, Expect: "Classify distinguishes Byzantine processes from all the others.", Runs: 80, Run: classify(Correct, Crashed, Omitting, Byzantine)},
}

// classify judges the verdicts on a log in which as many of the classes occur as fit.
func classify(classes ...Class) func(exercise.Submission, uint64, bool) exercise.Outcome {
	return func(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
		r := sim.NewRand(seed<<8 | uint64(len(classes)))
		l := Log{Processes: 3 + r.IntN(5), Rounds: 2 + r.IntN(6)}
		truth := make([]Class, l.Processes)
		for i, id := range r.Perm(l.Processes) {
			if truth[id] = classes[r.IntN(len(classes))]; i < len(classes) {
				truth[id] = classes[i]
			}
			l.add(r, id, truth[id])
		}
		r.Shuffle(len(l.Sent), func(i, j int) { l.Sent[i], l.Sent[j] = l.Sent[j], l.Sent[i] })
		if seed%3 == 0 { // the zeros come first
			slices.SortStableFunc(l.Sent, func(a, b Sent) int { return min(a.Value, 1) - min(b.Value, 1) })
		}

		verdicts := exercise.Call[[]Class](s, "Classify", l)
		if len(verdicts) != l.Processes {
			return exercise.Outcome{Symptom: "length", Message: fmt.Sprintf("Classify does not return one verdict per process. Expected verdicts: %d. Yours: %d.", l.Processes, len(verdicts))}
		}
		for id, verdict := range verdicts {
			if verdict != truth[id] {
				return exercise.Outcome{Symptom: symptom(truth[id], verdict),
					Message: fmt.Sprintf("Classify is wrong about a process that sent, round by round, %s. Expected: %q. Yours: %q.",
						l.of(id, truth[id] == Byzantine || verdict == Byzantine), truth[id], verdict)}
			}
		}
		return exercise.Outcome{Passed: true}
	}
}

func symptom(truth, verdict Class) string {
	switch Byzantine {
	case truth:
		return "missed lie"
	case verdict:
		return "false charge"
	}
	return fmt.Sprintf("%s as %s", truth, verdict)
}

// add appends what a process of that class sends.
func (l *Log) add(r *sim.Rand, id int, class Class) {
	var sent []Sent
	value := r.IntN(2) * r.IntN(500)
	for round := 1; round <= l.Rounds; round++ {
		if value > 0 || r.IntN(4) == 0 { // a total often stays 0, which must not be taken for none
			value += r.IntN(3)
		}
		for _, to := range r.Perm(l.Processes) {
			if to != id {
				sent = append(sent, Sent{round, id, to, value})
			}
		}
	}
	switch class {
	case Crashed:
		sent = sent[:crash(r, len(sent), l.Processes-1)]
	case Omitting:
		sent = l.omit(r, sent)
	case Byzantine:
		sent = l.lie(r, sent)
	}
	l.Sent = append(l.Sent, sent...)
}

// crash returns how many of all its messages a crashing process sends, given the number
// per round: one in six sends none, and one in three stops between two rounds.
func crash(r *sim.Rand, all, round int) int {
	n := r.IntN(all)
	switch r.IntN(6) {
	case 0:
		return 0
	case 1, 2:
		return n - n%round
	}
	return n
}

// omit leaves out one message, and sends one of a later round.
func (l *Log) omit(r *sim.Rand, sent []Sent) []Sent {
	per, gap := l.Processes-1, r.IntN(l.Rounds-1)
	later := gap + 1 + r.IntN(l.Rounds-1-gap)
	lost, kept, kind := sent[gap*per+r.IntN(per)], sent[later*per+r.IntN(per)], r.IntN(4)
	return slices.DeleteFunc(thin(r, sent, kept, kept), func(m Sent) bool {
		return m != kept && (m == lost || kind == 0 && m.To == lost.To || kind == 1 && m.Round >= lost.Round && m.Round < kept.Round)
	})
}

// lie tells one receiver 1 more or less than the others, or all of them 1 less than
// before, maybe after silent rounds.
func (l *Log) lie(r *sim.Rand, sent []Sent) []Sent {
	per := l.Processes - 1
	if r.Bool(0.5) {
		i := r.IntN(l.Rounds) * per
		if sent[i].Value++; sent[i].Value > 1 && r.Bool(0.5) {
			sent[i].Value -= 2
		}
		return thin(r, sent, sent[i], sent[i+1])
	}
	round := 1 + r.IntN(l.Rounds-1)
	high, low := max(0, round-1-r.IntN(3))*per, sent[round*per]
	more := low.Value + 1 - sent[high].Value
	for i := range high + per {
		sent[i].Value += more
	}
	before := sent[high]
	return thin(r, slices.Delete(sent, high+per, round*per), before, low)
}

// thin leaves out none, half or all of the messages from some round on, and maybe
// all rounds after that of b. It keeps a and b, which prove the class.
func thin(r *sim.Rand, sent []Sent, a, b Sent) []Sent {
	loss, from, stops := []float64{0, 0, 0.5, 1}[r.IntN(4)], 1+r.IntN(b.Round), r.Bool(0.5)
	return slices.DeleteFunc(sent, func(m Sent) bool {
		return m != a && m != b && (m.Round >= from && r.Bool(loss) || stops && m.Round > b.Round)
	})
}

// of describes what a process sent in each round: either its different values, or how many messages.
func (l *Log) of(id int, byValue bool) string {
	rounds := make([][]int, l.Rounds)
	for _, m := range l.Sent {
		if m.From == id {
			rounds[m.Round-1] = append(rounds[m.Round-1], m.Value)
		}
	}
	var counts, values []string
	for _, sent := range rounds {
		slices.Sort(sent)
		counts, values = append(counts, fmt.Sprint(len(sent))), append(values, fmt.Sprint(slices.Compact(sent)))
	}
	if byValue {
		return "the values " + strings.Join(values, ", ")
	}
	return fmt.Sprintf("%s messages to its %d peers", strings.Join(counts, ", "), l.Processes-1)
}
