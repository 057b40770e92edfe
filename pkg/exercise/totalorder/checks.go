package totalorder

import (
	"fmt"
	"slices"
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
	Runs: 12,
	Scenarios: []play.Scenario{
		{Name: "everybody", Points: 20, Play: everybody, Expect: "If one process broadcasts, every process delivers each of its texts exactly once."},
		{Name: "order", Points: 30, Play: order, Expect: "When all processes broadcast at the same time, they all deliver the texts in the same order."},
		{Name: "quiet", Points: 20, Play: quiet, Expect: "A process's texts are delivered even if no other process broadcasts anything."},
		{Name: "overtake", Points: 30, Play: overtake, Expect: "Although the network reorders messages, all deliver in one order, and no text comes before one that its sender knew."},
	},
}

// say plans a text. Once the stage is open, at must be the present.
func say(s *play.Stage, at time.Duration, by sim.ID) {
	s.RequestAt(at, by, Say{fmt.Sprintf("%s %d", customers[by], len(s.Config.Requests)+1)})
	if s.Trial != nil {
		s.Request(by, s.Config.Requests[len(s.Config.Requests)-1].Message)
	}
}

func anyProcess(s *play.Stage) sim.ID { return sim.ID(s.Rand.IntN(processes)) }

// everybody gives each text time to be delivered before the next one.
func everybody(s *play.Stage) *play.Problem {
	for i := range time.Duration(3) {
		say(s, 10*ms+350*i*ms, anyProcess(s))
	}
	return inOrder(s)
}

func order(s *play.Stage) *play.Problem {
	speakAtOnce(s)
	if p := inOrder(s); p != nil {
		return p
	}
	return goOn(s, true)
}

// quiet has one process speak a few times in a row.
func quiet(s *play.Stage) *play.Problem {
	id := anyProcess(s)
	for i := range time.Duration(4) {
		say(s, 10*ms+i*s.Between(2*ms, 42*ms), id)
	}
	return inOrder(s)
}

func overtake(s *play.Stage) *play.Problem {
	speakAtOnce(s)
	if p := judged(s); p != nil {
		return p
	}
	if p := goOn(s, false); p != nil {
		return p
	}
	return findOvertaken(s)
}

// speakAtOnce has all processes speak before any letter can arrive, and all but
// S1 once more before its letters do. When all is quiet, S4 has the last word.
func speakAtOnce(s *play.Stage) {
	for id := range sim.ID(processes) {
		say(s, s.Between(10*ms, 14*ms), id)
	}
	for id := range sim.ID(processes - 1) {
		say(s, s.Between(30*ms, 40*ms), id+1)
	}
	for at := 50 * ms; at < speaking; at += s.Between(20*ms, 60*ms) {
		say(s, at, anyProcess(s))
	}
	say(s, 2*speaking, processes-1)
}

// inOrder gives each link a constant latency, so that its letters keep their
// order. S1's take long: the others know much before they hear from it.
func inOrder(s *play.Stage) *play.Problem {
	for from := range sim.ID(processes) {
		for to := range sim.ID(processes) {
			latency := s.Between(5*ms, 15*ms)
			if from == 0 {
				latency += 80 * ms
			}
			if from != to {
				s.Config.Links = append(s.Config.Links, sim.LinkRule{From: from, To: to, Link: sim.Link{Latency: sim.Constant(latency), FIFO: true}})
			}
		}
	}
	return judged(s)
}

// said is a text that was said, and with what time it was sent, if it was in a
// Letter.
type said struct {
	sim.Request
	time uint64
}

// judged opens the stage, and judges how the planned texts are delivered.
func judged(s *play.Stage) *play.Problem {
	s.Open(nil, func(sim.ID) string { return "Process" })
	s.Run(5 * speaking)
	return findProblem(s, "missing")
}

// saidTexts returns all texts that were planned so far.
func saidTexts(s *play.Stage) map[string]said {
	texts := map[string]said{}
	for _, r := range s.Config.Requests {
		texts[r.Message.(Say).Text] = said{Request: r}
	}
	for _, e := range s.Events() {
		l, _ := e.Value.(Letter)
		if text, ok := texts[l.Text]; ok && e.Kind == sim.EventSend && e.Node == text.To {
			texts[l.Text] = said{text.Request, l.Time}
		}
	}
	return texts
}

// findProblem looks for what should not have been delivered, then for what is
// missing, which has the given symptom, and then at the order.
func findProblem(s *play.Stage, missing string) *play.Problem {
	texts := saidTexts(s)
	var delivered [processes][]string
	atOnce := false
	for _, out := range s.Outputs() {
		d, _ := out.Value.(Deliver)
		text, ok := texts[d.Text]
		switch {
		case !ok || out.At < text.At:
			return play.Wrong(out.At, "invented", "%s output %s, which no process had broadcast.", s.Config.Names[out.Node], sim.Show(out.Value)).Blame(out.Node, out.Step)
		case slices.Contains(delivered[out.Node], d.Text):
			return play.Wrong(out.At, "twice", "%s delivered %q twice.", s.Config.Names[out.Node], d.Text).Blame(out.Node, out.Step)
		}
		delivered[out.Node] = append(delivered[out.Node], d.Text)
		atOnce = atOnce || out.At == text.At
	}
	if p := findMissing(s, texts, delivered, missing); p != nil {
		return p
	}
	for id, list := range delivered {
		for i, x := range delivered[0] {
			if y := list[i]; x != y {
				symptom := "order"
				switch {
				case atOnce:
					symptom = "at once"
				case texts[x].time == texts[y].time && knew(s, 0, y, x) && knew(s, sim.ID(id), x, y):
					symptom = "tie"
				}
				return misordered(s, symptom, texts, deliveryOf(s, 0, texts[x]), deliveryOf(s, sim.ID(id), texts[y]))
			}
		}
	}
	return nil
}

// knew says whether a text had reached a process when it delivered another one.
func knew(s *play.Stage, id sim.ID, text, delivered string) bool {
	for _, e := range s.Events() {
		l, _ := e.Value.(Letter)
		if e.Node == id && (l.Text == text || e.Value == Deliver{delivered}) {
			return l.Text == text
		}
	}
	return false
}

// findMissing reports a text that some process has not delivered.
func findMissing(s *play.Stage, texts map[string]said, delivered [processes][]string, symptom string) *play.Problem {
	for _, r := range s.Config.Requests {
		var without []sim.ID
		for id, list := range delivered {
			if !slices.Contains(list, r.Message.(Say).Text) {
				without = append(without, sim.ID(id))
			}
		}
		switch {
		case len(without) == 0:
			continue
		case s.Stats().Sent == 0:
			symptom = "silent"
		case symptom == "missing" && slices.Equal(without, []sim.ID{r.To}):
			symptom = "own"
		}
		return undelivered(s, symptom, texts[r.Message.(Say).Text], without[0])
	}
	return nil
}
