package totalorder

import (
	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// slowTexts plays the run that opens the exercise on every link, because any process
// could be a sequencer.
func slowTexts(s *play.Stage) *play.Problem {
	for from := range sim.ID(processes) {
		for step := range sim.ID(processes - 1) {
			to := (from + 1 + step) % processes
			third := (from + 1 + (step+1)%(processes-1)) % processes
			if p := slowText(s, from, to, third); p != nil {
				return p
			}
		}
	}
	return nil
}

// slowText delays a text on one link. Meanwhile its sender speaks again, and so does a
// third process, whose text must come later if the first has reached it in a Letter.
func slowText(s *play.Stage, from, to, third sim.ID) *play.Problem {
	fast := sim.Link{Latency: sim.Constant(5 * ms)}
	s.SetLinks(fast)
	s.Run(100 * ms) // older letters arrive, so the third process has no gap to wait for
	setDelay(s, from, to, 100*ms, false)
	first := sayNow(s, from)
	s.Run(15 * ms)
	s.SetLinks(fast)
	heard := arrival(s, third, first) != backtrack.None
	sayNow(s, from)
	reply := sayNow(s, third)
	awaitDelivery(s)
	if p := findProblem(s, "stuck"); p != nil || !heard {
		return p
	}
	for out, d := range play.Outputs[Deliver](s) {
		switch Say(d) {
		case first.Message:
			return nil
		case reply.Message:
			return play.Wrong(out.At, "before its cause", "%s delivered %q before %q, which %s had already heard when it spoke.",
				s.Config.Names[out.Node], d.Text, first.Message.(Say).Text, s.Config.Names[third]).Blame(out.Node, out.Step)
		}
	}
	return nil
}

// sayNow gives a process a new text, and returns it.
func sayNow(s *play.Stage, by sim.ID) said {
	say(s, s.Now(), by)
	return said{Request: s.Config.Requests[len(s.Config.Requests)-1]}
}

// findOvertaken reports a text that was delivered before an earlier one of the same sender.
func findOvertaken(s *play.Stage) *play.Problem {
	texts := saidTexts(s)
	var latest [processes][processes]delivery // by process and sender
	for out, d := range play.Outputs[Deliver](s) {
		text := texts[d.Text]
		if early := latest[out.Node][text.To]; early.said.At > text.At {
			return play.Wrong(out.At, "overtaken", "%s delivered %q before %q, which %s was told to broadcast first.",
				s.Config.Names[out.Node], early.text, d.Text, s.Config.Names[text.To]).Blame(out.Node, early.out.Step)
		}
		latest[out.Node][text.To] = delivery{out, d.Text, text}
	}
	return nil
}
