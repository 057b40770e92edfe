package totalorder

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms        = time.Millisecond
	processes = 4
	speaking  = 400 * ms // how long there is something to say; letters take less than as long again
)

// customers are the names in the texts of each process.
var customers = [processes]string{"Ann", "Ben", "Cleo", "Dan"}

var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: processes, Names: []string{"S1", "S2", "S3", "S4"},
		Link: sim.Link{Latency: sim.Uniform(5*ms, 100*ms)}, Budget: sim.Budget{Events: 100_000},
	},
	Runs:  12,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "everybody", Points: 20, Play: everybody, Expect: "If one process broadcasts, every process delivers each of its texts exactly once."},
		{Name: "order", Points: 30, Play: order, Expect: "When all processes broadcast at the same time, they all deliver the texts in the same order."},
		{Name: "quiet", Points: 20, Play: quiet, Expect: "A process's texts are delivered even if no other process broadcasts anything."},
		{Name: "overtake", Points: 30, Play: overtake, Expect: "Although the network reorders messages, all deliver in one order, and no text comes before one that its sender knew."},
	},
}

// say plans a new text, and returns it. Once the stage is open, at must be the present.
func say(s *play.Stage, at time.Duration, by sim.ID) string {
	text := fmt.Sprintf("%s %d", customers[by], len(s.Config.Requests)+1)
	s.RequestAt(at, by, Say{text})
	if s.Trial != nil {
		s.Request(by, Say{text})
	}
	return text
}

// everybody gives each text time to be delivered before the next one.
func everybody(s *play.Stage) *play.Problem {
	for i := range time.Duration(3) {
		say(s, 10*ms+350*i*ms, s.AnyServer())
	}
	keepOrder(s)
	open(s)
	return nil
}

func order(s *play.Stage) *play.Problem {
	speakAtOnce(s)
	keepOrder(s)
	open(s)
	goOn(s, true)
	return s.Problem
}

// quiet has one process speak a few times in a row.
func quiet(s *play.Stage) *play.Problem {
	id := s.AnyServer()
	for i := range time.Duration(4) {
		say(s, 10*ms+i*s.Between(2*ms, 42*ms), id)
	}
	keepOrder(s)
	open(s)
	return nil
}

func overtake(s *play.Stage) *play.Problem {
	speakAtOnce(s)
	open(s)
	goOn(s, false)
	return s.Problem
}

// speakAtOnce has all processes speak before any letter can arrive, and all but
// Student once more before its letters do. When all is quiet, one has the last word.
func speakAtOnce(s *play.Stage) {
	for id := range sim.ID(processes) {
		say(s, s.Between(10*ms, 14*ms), id)
	}
	for _, id := range s.Others() {
		say(s, s.Between(30*ms, 40*ms), id)
	}
	for at := 50 * ms; at < speaking; at += s.Between(20*ms, 60*ms) {
		say(s, at, s.AnyServer())
	}
	say(s, 2*speaking, s.AnyServer())
}

// keepOrder gives each link a constant latency, so that its letters keep their
// order. Those of Student take long: the others know much before they hear from it.
func keepOrder(s *play.Stage) {
	for from := range sim.ID(processes) {
		for to := range sim.ID(processes) {
			latency := s.Between(5*ms, 15*ms)
			if from == s.Student {
				latency += 80 * ms
			}
			if from != to {
				s.Config.Links = append(s.Config.Links, sim.LinkRule{From: from, To: to, Link: sim.Link{Latency: sim.Constant(latency), FIFO: true}})
			}
		}
	}
}

// open starts the run, and leaves time to deliver the planned texts.
func open(s *play.Stage) {
	s.Open(nil, func(sim.ID) string { return "Process" })
	s.Run(5 * speaking)
}
