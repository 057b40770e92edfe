package failureclasses

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// relay judges Relays: if one of the correct ones delivers a broadcast, all must.
func (c *company) relay() *play.Problem {
	c.perform("Relay", "Relay")
	c.judge(true)
	return c.Problem
}

// betrayed judges Brachas among traitors. all says whether a traitor's broadcast,
// too, has to be delivered by all or none.
func (c *company) betrayed(traitor func() sim.Node, all bool) *play.Problem {
	c.Nodes["Traitor"] = traitor
	c.perform("Bracha", "Traitor")
	confirmed := false
	for _, e := range c.Events() {
		if e.Kind != sim.EventSend || !slices.Contains(c.correct, e.Node) {
			continue
		}
		switch e.Value.(type) {
		case Data, Echo:
		case Ready:
			confirmed = true
		default: // the traitors could not forge a node's own message types
			c.Report(play.Wrong(e.At, "foreign", "%s sent a message that is not a Data, an Echo or a Ready.", c.name(e.Node)).Blame(e.Node, e.Step))
		}
	}
	c.judge(all)
	if c.Problem != nil && c.Problem.Kind == "some" && !confirmed {
		c.Problem.Kind = "unconfirmed"
	}
	return c.Problem
}

// perform assigns the roles and runs for ten seconds.
func (c *company) perform(correct, faulty string) {
	c.Open(nil, func(id sim.ID) string {
		if slices.Contains(c.faulty, id) {
			return faulty
		}
		return correct
	})
	c.Run(10 * time.Second)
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

// judge expects the correct processes to deliver each broadcast of a correct one
// once, with the same value. With all, that applies to whatever any of them delivers.
func (c *company) judge(all bool) {
	said, got := c.said(), []delivery(nil)
	for out, word := range play.Outputs[Delivered](c.Stage) {
		if slices.Contains(c.correct, out.Node) {
			got = append(got, delivery{out.At, out.Node, out.Step, Data(word)})
		}
	}
	for i, d := range got {
		if c.Problem != nil {
			return
		}
		what := fmt.Sprintf("broadcast %d of %s", d.Number, c.name(d.Origin))
		if slices.Contains(c.correct, d.Origin) && !slices.ContainsFunc(said, func(e delivery) bool { return e.Data == d.Data }) {
			c.Report(play.Wrong(d.at, "invented", "%s delivered %q as %s, who never broadcast that.", c.name(d.by), d.Value, what).Blame(c.firstToSay(d)))
		}
		for _, e := range got[:i] {
			if d.same(e) && e.by == d.by {
				c.Report(play.Wrong(d.at, "twice", "%s delivered %s twice.", c.name(d.by), what).Blame(d.by, d.step))
			}
			if d.same(e) && e.Value != d.Value {
				c.Report(play.Wrong(d.at, "split", "%s delivered %q and %s delivered %q as %s, although both are correct processes.",
					c.name(e.by), e.Value, c.name(d.by), d.Value, what).Blame(c.firstUnjustified(d)))
			}
		}
	}
	must := said
	if all {
		must = append(must, got...)
	}
	for i, d := range must {
		for _, id := range c.correct {
			if slices.ContainsFunc(got, func(e delivery) bool { return e.by == id && e.same(d) }) {
				continue
			}
			kind := "some"
			if len(got) == 0 {
				kind = "silent"
			} else if i < len(said) {
				kind = fmt.Sprintf("word %d", 1+i)
			}
			c.Report(c.undelivered(d, id, kind))
			return
		}
	}
}

func (c *company) name(id sim.ID) string { return c.Trace().Name(id) }
