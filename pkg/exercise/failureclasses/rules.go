package failureclasses

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// eventually is how long Relays may go on passing a broadcast on.
const eventually = 5 * time.Minute

var rules = []play.Rule{
	{From: "calm", Watch: watch((*company).integrity), Says: "A correct process delivers a broadcast only once, and nothing in the name of a correct origin that the origin has not broadcast."},
	{From: "calm", Watch: watch((*company).validity), Says: "Every correct process delivers each broadcast of a correct origin."},
	{From: "calm", Until: "silent", Watch: watch((*company).quiescence), Says: "The processes must eventually stop passing a broadcast on."},
	{From: "crash", Until: "silent", Watch: watch((*company).totality), Says: "If one correct process delivers a broadcast, all do."},
	{From: "silent", Watch: watch((*company).vocabulary), Says: "A Bracha may send only Data, Echo and Ready."},
	{From: "silent", Watch: watch((*company).agreement), Says: "No two correct processes deliver different values for one broadcast."},
	{From: "totality", Watch: watch((*company).totality), Says: "If one correct process delivers a broadcast, all do, even if its origin lies."},
}

// watch tells a rule which processes of the run are correct. It skips a conversation, which
// has no planned requests, and in which only one process runs the student's code.
func watch(rule func(*company) *play.Problem) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		if len(s.Config.Requests) == 0 {
			return nil
		}
		c := &company{Stage: s}
		for id := range sim.ID(s.Config.Nodes) {
			fails := slices.ContainsFunc(s.Config.Faults, func(f sim.Fault) bool { return f.Node == id })
			if fails || s.Trial.Role(id) == "Traitor" {
				c.faulty = append(c.faulty, id)
			} else {
				c.correct = append(c.correct, id)
			}
		}
		return rule(c)
	}
}

// delivery is what a process delivered, and when; or what it said.
type delivery struct {
	at   time.Duration
	by   sim.ID
	step uint64
	Data
}

// same says whether both are of one broadcast, whatever its value.
func (d delivery) same(e delivery) bool { return d.Origin == e.Origin && d.Number == e.Number }

// said is what correct processes were asked to broadcast.
func (c *company) said() (list []delivery) {
	count := map[sim.ID]uint64{}
	for _, r := range c.Config.Requests {
		if count[r.To]++; slices.Contains(c.correct, r.To) {
			list = append(list, delivery{r.At, r.To, play.LastStep, Data{Origin: r.To, Number: count[r.To], Value: r.Message.(Say).Value}})
		}
	}
	return list
}

// delivered is what correct processes have delivered.
func (c *company) delivered() (list []delivery) {
	for out, word := range play.Outputs[Delivered](c.Stage) {
		if slices.Contains(c.correct, out.Node) {
			list = append(list, delivery{out.At, out.Node, out.Step, Data(word)})
		}
	}
	return list
}

func (c *company) integrity() *play.Problem {
	said, got := c.said(), c.delivered()
	for i, d := range got {
		if slices.Contains(c.correct, d.Origin) && !slices.ContainsFunc(said, func(e delivery) bool { return e.Data == d.Data }) {
			p := play.Wrong(d.at, "invented", "%s delivered %q as %s, who never broadcast that.", c.name(d.by), d.Value, c.describe(d))
			return p.Blame(c.firstToSay(d))
		}
		if slices.ContainsFunc(got[:i], func(e delivery) bool { return e.by == d.by && e.same(d) }) {
			return play.Wrong(d.at, "twice", "%s delivered %s twice.", c.name(d.by), c.describe(d)).Blame(d.by, d.step)
		}
	}
	return nil
}

func (c *company) agreement() *play.Problem {
	got := c.delivered()
	for i, d := range got {
		for _, e := range got[:i] {
			if d.same(e) && e.Value != d.Value {
				p := play.Wrong(d.at, "split", "%s delivered %q and %s delivered %q as %s, although both are correct processes.",
					c.name(e.by), e.Value, c.name(d.by), d.Value, c.describe(d))
				return p.Blame(c.firstUnjustified(d))
			}
		}
	}
	return nil
}

func (c *company) validity() *play.Problem {
	got := c.delivered()
	for i, d := range c.said() {
		if id, ok := c.lacking(got, d); ok && len(got) == 0 {
			return c.undelivered(d, id, "silent")
		} else if ok {
			return c.undelivered(d, id, fmt.Sprintf("word %d", 1+i))
		}
	}
	return nil
}

// totality leaves the broadcasts of correct origins to validity.
func (c *company) totality() *play.Problem {
	got := c.delivered()
	for _, d := range got {
		if id, ok := c.lacking(got, d); ok && !slices.Contains(c.correct, d.Origin) {
			return c.undelivered(d, id, "some")
		}
	}
	return nil
}

// lacking returns a correct process that has not delivered the broadcast, or false.
func (c *company) lacking(got []delivery, d delivery) (sim.ID, bool) {
	for _, id := range c.correct {
		if !slices.ContainsFunc(got, func(e delivery) bool { return e.by == id && e.same(d) }) {
			return id, true
		}
	}
	return 0, false
}

func sendsData(e sim.Event) bool {
	_, ok := e.Value.(Data)
	return ok && e.Kind == sim.EventSend
}

func (c *company) quiescence() *play.Problem {
	if c.Now() <= eventually {
		return nil
	}
	for _, e := range c.Events() {
		if e.At > eventually && sendsData(e) {
			p := play.Wrong(e.At, "endless", "%s still sent %s after five minutes.", c.name(e.Node), c.describe(delivery{Data: e.Value.(Data)}))
			return p.Blame(e.Node, e.Step)
		}
	}
	return nil
}

// vocabulary forbids a node's own message types, because the traitors could not forge them.
func (c *company) vocabulary() *play.Problem {
	for _, e := range c.Events() {
		if foreign(e) && slices.Contains(c.correct, e.Node) {
			return play.Wrong(e.At, "foreign", "%s sent a message that is not a Data, an Echo or a Ready.", c.name(e.Node)).Blame(e.Node, e.Step)
		}
	}
	return nil
}
