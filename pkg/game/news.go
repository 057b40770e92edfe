package game

import (
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// news says in a line each what has happened since an earlier position.
func (g *Game) news(before *position) (lines []string) {
	for _, e := range g.now.trace.Events {
		if text := g.event(e); text != "" && e.At > before.at() {
			lines = append(lines, text)
		}
	}
	return lines
}

// event is a line about what happened; empty: nothing to speak of.
func (g *Game) event(e sim.Event) string {
	who, other := g.Name(e.Node), g.Name(e.Peer)
	switch e.Kind {
	case sim.EventStart:
		return who + " restarts"
	case sim.EventCrash:
		return who + " crashes"
	case sim.EventDeliver:
		if e.Node != e.Peer {
			return fmt.Sprintf("%s hears from %s: %s", who, other, Say(e.Value))
		}
	case sim.EventDrop:
		return g.dropped(e)
	case sim.EventTimer:
		return fmt.Sprintf("%s's timer fires: %s", who, e.Text)
	case sim.EventStatus:
		return fmt.Sprintf("%s is now %s", who, e.Text)
	case sim.EventOutput:
		return who + " " + output(e.Value)
	}
	return ""
}

// dropped says why a message did not arrive.
func (g *Game) dropped(e sim.Event) string {
	why := "lost"
	switch e.Text {
	case sim.DropCut:
		why = "lost in the partition"
	case sim.DropDown:
		why = fmt.Sprintf("lost, since %s is down", g.Name(e.Peer))
	}
	for i := range g.now.messages {
		if m := &g.now.messages[i]; m.Name == e.Message {
			return fmt.Sprintf("message %d, %s to %s, is %s: %s", i+1, g.Name(e.Node), g.Name(e.Peer), why, Say(m.Value))
		}
	}
	return ""
}

func output(v any) string {
	switch v := v.(type) {
	case sim.Invoke, sim.Return:
		return Say(v)
	case consensus.Delivered:
		return "delivers " + Say(v)
	}
	return "says " + Say(v)
}

// Broken says which promise is broken and how; empty: none is.
func (g *Game) Broken() string {
	v := g.now.broken
	if v == nil {
		return ""
	}
	reason := v.Reason
	if rest, found := strings.CutPrefix(reason, "At "); found { // that is now
		_, reason, _ = strings.Cut(rest, " ")
	}
	var names []string
	for id := range g.now.trace.Names {
		for _, kind := range []string{"server", "client", "process", "Process"} {
			names = append(names, fmt.Sprintf("%s %d", kind, id), g.Name(sim.ID(id)))
		}
	}
	if g.Setup.Service.Once != nil {
		names = append(names, "{Value:", "", "}", "")
	}
	property := strings.ToUpper(v.Property[:1]) + v.Property[1:]
	return fmt.Sprintf("%s is broken: %s", property, strings.NewReplacer(names...).Replace(reason))
}
