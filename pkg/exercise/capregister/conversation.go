package capregister

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// conversation sends one server random messages, and checks each reaction. It finds
// mistakes that clients would see only in rare runs.
type conversation struct {
	*play.Dialogue
	tie   int              // 1 if the higher Writer wins a tie at this server, -1 if the lower
	held  Version          // the server's copy
	known map[Version]bool // all that were written
	op    uint64           // the latest

	issued map[uint64]bool // the numbers that the server has given to writes
	tested time.Duration   // when the message was sent whose effect is being judged
	idle   bool            // a timer is being judged instead
}

// foreign says whether a node sends a message of its own design. Such a node might
// not understand a conversation.
func foreign(e sim.Event) bool {
	switch e.Value.(type) {
	case Ask, Copy, Store, Stored:
		return false
	}
	return e.Kind == sim.EventSend && e.Node != sim.Outside
}

// converse tests one server alone, if the run so far has passed.
func converse(s *play.Stage, role string, talk func(*conversation)) *play.Problem {
	return s.ThenAlone(role, foreign, func(d *play.Dialogue) {
		talk(&conversation{Dialogue: d, known: map[Version]bool{{}: true}, issued: map[uint64]bool{}})
	})
}

// require has one symptom for all rules, since the seed decides which breaks first.
func (c *conversation) require(ok bool, format string, args ...any) {
	if !ok {
		c.fail("rule", format, args...)
	}
}

// fail reports a sentence about the server, and blames the event that is being judged.
func (c *conversation) fail(symptom, format string, args ...any) {
	step := backtrack.Timer(c.Events(), c.Me)
	isTested := func(e sim.Event) bool { return e.Kind == sim.EventDeliver && e.Node == c.Me && e.At >= c.tested }
	if i := slices.IndexFunc(c.Events(), isTested); i >= 0 && !c.idle {
		step = c.Events()[i].Step
	}
	c.Report(play.Wrong(c.Now(), symptom, "%s %s", names[c.Me], fmt.Sprintf(format, args...)).Blame(c.Me, step))
}

func describe(v Version) string {
	return fmt.Sprintf("value %d (number %d by S%d)", v.Value, v.N, v.Writer+1)
}

func (c *conversation) peer() sim.ID { return c.Others[c.Rand.IntN(len(c.Others))] }
func (c *conversation) next() uint64 { c.op++; return c.op }

func (c *conversation) latest(versions ...Version) Version {
	return slices.MaxFunc(versions, func(a, b Version) int {
		return cmp.Or(cmp.Compare(a.N, b.N), c.tie*cmp.Compare(a.Writer, b.Writer))
	})
}

// version is the server's own, or one with a number close to it. Values repeat.
func (c *conversation) version() Version {
	if c.Rand.Bool(0.2) {
		return c.held
	}
	return c.numbered(max(c.held.N, 3) - 1 + uint64(c.Rand.IntN(4)))
}

// numbered is any peer's version with that number. Number 1 belongs to learnTie.
func (c *conversation) numbered(n uint64) Version {
	v := Version{N: max(n, 2), Writer: c.peer()}
	v.Value = (int(v.N)+int(v.Writer))%4 - 1
	c.known[v] = true
	return v
}

// hear delivers a message, and returns the reaction.
func (c *conversation) hear(from sim.ID, message any) []sim.Event {
	c.tested, c.idle = c.Now(), false
	return c.probe(from, message)
}

// probe is hear for a message that only reads the server's copy, and so is never blamed.
func (c *conversation) probe(from sim.ID, message any) []sim.Event {
	if from == sim.Outside {
		c.Request(c.Me, message)
	} else {
		c.Tell(message, from)
	}
	c.Run(10 * ms)
	return c.Said()
}

// learnTie finds out which Writer wins, since the task allows either.
func (c *conversation) learnTie(read func() int) {
	low, high := Version{1, slices.Min(c.Others), 1}, Version{1, slices.Max(c.Others), 2}
	for _, v := range []Version{low, high} {
		c.known[v] = true
		c.hear(v.Writer, Store{c.next(), v})
	}
	if c.tie, c.held = 1, high; read() == low.Value {
		c.tie, c.held = -1, low
	}
}

// sent says whether the events have that message to that peer.
func sent(events []sim.Event, to sim.ID, message any) bool {
	return slices.ContainsFunc(events, func(e sim.Event) bool { return e.Peer == to && e.Value == message })
}

// final is the last message or output of a type; zero if there is none.
func final[T any](events []sim.Event) (message T) {
	for _, e := range events {
		if m, ok := e.Value.(T); ok {
			message = m
		}
	}
	return message
}

const notNewest = "did not keep the newest version that it has seen. Expected version: %s. Yours: value %d."

// uninformed returns a peer that still needs the server's version, or false. A server may skip
// peers that have its version, or ask for theirs.
func (c *conversation) uninformed(said []sim.Event, has map[sim.ID]Version) (sim.ID, bool) {
	for _, id := range c.Others {
		if id != c.held.Writer && has[id] != c.held && !slices.ContainsFunc(said, func(e sim.Event) bool {
			_, asks := e.Value.(Ask)
			m, _ := e.Value.(Store)
			return e.Peer == id && (asks || c.latest(m.Version, c.held) == m.Version)
		}) {
			return id, true
		}
	}
	return 0, false
}

// awaitOffers calls wait until the server has offered its version to all peers, which may take
// until two seconds after the start. The events said have happened since then.
func (c *conversation) awaitOffers(start time.Duration, said []sim.Event, has map[sim.ID]Version, wait func() []sim.Event, while string) {
	for !c.Failed() {
		id, lacks := c.uninformed(said, has)
		if !lacks {
			return
		}
		c.require(c.Now() < start+2*time.Second, "did not send %s or a newer version to %s for two seconds%s.", describe(c.held), names[id], while)
		said = append(said, wait()...)
	}
}

// lateStore is the example of the exercise's third step. It needs none of the fourth step's timers.
func (c *conversation) lateStore() {
	const written = 9
	old := c.numbered(4)
	c.hear(old.Writer, Store{Version: old})
	said := c.hear(sim.Outside, Put{c.next(), written})
	announced := final[Store](said).Version
	deliver := c.hear
	if announced.Value == written && announced.N <= old.N { // the write is to blame
		deliver = c.probe
	}
	deliver(old.Writer, Store{Version: old})
	read := final[Reply](c.probe(sim.Outside, Get{c.next()}))
	hasAnswered := final[Reply](said).Op != 0 && read.Op == c.op // other checks judge how soon it answers
	if hasAnswered && read.Value != written {
		c.fail("back", "returned %d instead of the %d that its client had written. In between, it received a late Store of the older %s.",
			read.Value, written, describe(old))
	}
}

func (c *conversation) ap() {
	read := func() int { return final[Reply](c.probe(sim.Outside, Get{c.next()})).Value }
	c.learnTie(read)
	has := map[sim.ID]Version{}
	quiet := func() []sim.Event {
		c.Run(500 * ms)
		return c.Said()
	}
	for i := range 20 {
		if c.Rand.Bool(0.3) {
			put := Put{c.next(), c.Rand.IntN(3) - 1}
			said := c.hear(sim.Outside, put)
			if final[Store](said).Version.N <= c.held.N { // its timer will tell which number it has chosen
				said = append(said, quiet()...)
			}
			c.held = Version{max(c.held.N+1, final[Store](said).Version.N), c.Me, put.Value}
			c.awaitOffers(c.tested, said, has, quiet, "")
		} else {
			from, v := c.peer(), c.version()
			c.hear(from, Store{Version: v})
			c.held, has[from] = c.latest(c.held, v), c.latest(has[from], v)
		}
		got := read()
		c.require(got == c.held.Value, notNewest, describe(c.held), got)
		if i%10 == 9 {
			c.Run(c.Between(0, 5*time.Second))
			if i == 9 && c.large() { // an outage has no limit
				c.Run(30 * time.Second)
			}
			c.Said()
			c.idle = true
			c.awaitOffers(c.Now(), quiet(), has, quiet, "")
		}
	}
	if c.large() {
		c.highNumbers(read)
	}
	from, v := c.peer(), c.held
	has[from] = v
	busy := func() []sim.Event { // one kind of load in a run, because the reaction to another could hide a silent timer
		switch c.Config.Seed % 3 {
		case 0:
			c.Request(c.Me, Get{c.next()})
		case 1:
			c.Request(c.Me, Put{c.next(), 1})
		default:
			v = Version{N: v.N + 1, Writer: from}
		}
		return c.hear(from, Store{Version: v})
	}
	c.awaitOffers(c.Now(), nil, has, busy, ", while messages kept arriving")
}

// large reports whether the conversation goes on with the large cases, as one in twelve does.
func (c *conversation) large() bool { return largecase.In(c.Config.Seed, 12) && !c.Failed() }

// highNumbers stores versions whose numbers lie on either side of 2³². The function read
// returns the value of the server's copy.
func (c *conversation) highNumbers(read func() int) {
	base := max(c.held.N, 1<<32-2)
	for i, n := range []uint64{base + 1, base + 2, 1 << 31} {
		v := Version{N: n, Writer: c.peer(), Value: 10 + i}
		c.hear(v.Writer, Store{c.next(), v})
		c.held = c.latest(c.held, v)
		if got := read(); got != c.held.Value {
			c.fail("high numbers", notNewest, describe(c.held), got)
		}
	}
}
