package game

import (
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	width = 100 // letters of a line
	few   = 12  // lines of messages
	late  = 5   // entries of a log
)

// report says what came of a move.
func (t *Talk) report(before *position) {
	lines := t.Game.news(before)
	if more := len(lines) - 3*few; more > 0 {
		t.say("  … %d earlier events, and then:", more)
		lines = lines[more:]
	}
	for _, line := range lines {
		t.say("  %s", shortened(line))
	}
	if before.broken == nil && t.Game.now.broken != nil {
		t.say("\n%s\nThat took you %d moves. draw game.html shows how it happened; save game.json saves the game.\n", t.Game.Broken(), t.Game.Moves())
	}
	t.Show()
}

// Show writes the situation: the servers, the messages under way, the next
// timer.
func (t *Talk) Show() {
	g := t.Game
	t.say("%.3f s", g.now.at().Seconds())
	for id, s := range g.now.servers {
		status := s.Status
		switch {
		case !s.Up:
			status = "down"
		case g.Setup.Service.Once == nil && id >= g.Setup.Service.Servers:
			status = "master"
		case status == "":
			status = "up"
		}
		log := s.Log
		if len(log) > late {
			log = append([]string{"…"}, log[len(log)-late:]...)
		}
		t.say("%s", strings.TrimRight(fmt.Sprintf("  %-4s%-10s%s", g.now.trace.Names[id], status, strings.Join(log, "  ")), " "))
	}
	for _, f := range g.cuts() {
		t.say("  a partition separates %s from the other servers until you type heal", g.names(f.A))
	}
	t.messages(few)
	if e := g.now.next; e.Kind != 0 {
		t.say("  %-9s%s's timer at %.3f s: %s", "wait", g.Name(e.Node), e.At.Seconds(), e.Text)
	}
	t.say("")
}

// cuts are those in force.
func (g *Game) cuts() (cuts []sim.Fault) {
	for _, f := range g.now.config.Faults {
		switch f.Kind {
		case sim.FaultPartition:
			cuts = append(cuts, f)
		case sim.FaultHeal:
			cuts = nil
		}
	}
	return cuts
}

func (g *Game) names(group sim.Group) string {
	var names []string
	for _, id := range group {
		names = append(names, g.Name(id))
	}
	return strings.Join(names, " ")
}

// call is a message to one or more receivers.
type call struct {
	numbers    []int
	to         []string
	from, text string
	sent       time.Duration
}

// messages lists those under way, the latest if there are many lines.
func (t *Talk) messages(most int) {
	g := t.Game
	var calls []call
	for _, n := range g.flying() {
		m := g.now.messages[n-1]
		c := call{from: g.Name(m.Name.From), text: Say(m.Value), sent: m.Sent}
		if last := len(calls) - 1; last >= 0 && calls[last].from == c.from && calls[last].text == c.text && calls[last].sent == c.sent {
			c = calls[last]
			calls = calls[:last]
		}
		c.numbers, c.to = append(c.numbers, n), append(c.to, g.Name(m.Name.To))
		calls = append(calls, c)
	}
	if more := len(calls) - most; more > 0 {
		t.say("  … and %d older lines: type list to see them all", more)
		calls = calls[more:]
	}
	for _, c := range calls {
		t.say("%s", shortened(fmt.Sprintf("  %-8s %s → %-8s  %s", span(c.numbers), c.from, strings.Join(c.to, " "), c.text)))
	}
}

// span writes 3 4 as it is, and 3 4 5 as 3-5.
func span(numbers []int) string {
	if first, last := numbers[0], numbers[len(numbers)-1]; len(numbers) > 2 && last-first == len(numbers)-1 {
		return fmt.Sprintf("%d-%d", first, last)
	}
	return strings.Trim(fmt.Sprint(numbers), "[]")
}

func shortened(line string) string {
	if letters := []rune(line); len(letters) > width {
		return string(letters[:width-1]) + "…"
	}
	return line
}
