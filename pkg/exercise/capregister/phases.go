package capregister

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/sim"
)

// request is what a CP server has been told of an operation, and has said of it.
type request struct {
	Put
	write, storing, replied bool
	version                 Version            // the newest that it has found; then what it stores
	copies                  map[sim.ID]Version // of the first phase
	has                     map[sim.ID]bool    // the peers that said Stored
}

// cp keeps up to three operations open, whose answers come late, twice, and between
// the Stores of other servers.
func (c *conversation) cp() {
	read := func() int { return final[Copy](c.probe(c.peer(), Ask{c.next()})).Version.Value }
	c.learnTie(read)
	var open []*request
	for i := 0; i < 70 && c.Problem == nil; i++ {
		var said []sim.Event
		least, from := c.held, c.peer()
		switch k := c.Rand.IntN(4); {
		case k == 3:
			m := Store{c.next(), c.version()}
			said, least = c.hear(from, m), c.latest(least, m.Version)
			c.require(sent(said, from, Stored{m.Op}), "did not answer the Store of operation %d with Stored.", m.Op)
		case k < len(open):
			said = c.answer(open[k], from)
		default:
			r := &request{Put: Put{c.next(), c.Rand.IntN(3) - 1}, write: c.Rand.Bool(0.4), version: c.held,
				copies: map[sim.ID]Version{}, has: map[sim.ID]bool{}}
			open, said = append(open, r), c.hear(sim.Outside, map[bool]any{true: r.Put, false: Get{r.Op}}[r.write])
			c.reminded(r, said, "at the start of the first phase")
		}
		said = append(said, c.probe(from, Ask{c.next()})...)
		c.held = final[Copy](said).Version
		for _, r := range open {
			if c.follow(r, said); r.storing {
				least = c.latest(least, r.version)
			}
		}
		c.require(c.known[c.held] && c.latest(c.held, least) == c.held, "holds the wrong version. Expected version: %s. Yours: %s.", describe(least), describe(c.held))
		if open = slices.DeleteFunc(open, func(r *request) bool { return r.replied }); i == 50 {
			c.Run(c.Between(0, 5*time.Second))
			c.Said()
			c.Run(patience)
			said, c.idle = c.Said(), true
			for _, r := range open {
				c.reminded(r, said, "again, although it has waited for half a second")
			}
		}
	}
	c.busy()
	if c.large() {
		c.highNumbers(read)
		c.backlog()
	}
	if !c.Failed() {
		c.simultaneous()
	}
}

// busy leaves a write unanswered, while reads keep beginning and ending.
func (c *conversation) busy() {
	write, start := c.next(), c.Now()
	c.hear(sim.Outside, Put{write, 1})
	for !c.Failed() && !sent(c.Said(), c.Others[0], Ask{write}) {
		if c.Now() > start+patience {
			c.fail("postponed", "did not retransmit the Ask of operation %d for half a second, while it answered other requests.", write)
		}
		read := c.next()
		c.tested = c.Now()
		c.Request(c.Me, Get{read})
		for _, message := range []any{Copy{read, c.held}, Stored{read}, Ask{c.next()}} {
			c.Tell(message, c.Others[:Majority-1]...)
			c.Run(3 * ms)
		}
	}
}

// simultaneous ends the first phases of two writes at the same instant, before a Store that
// the server sends to itself can arrive.
func (c *conversation) simultaneous() {
	first, second := c.next(), c.next()
	c.hear(sim.Outside, Put{first, 1})
	c.hear(sim.Outside, Put{second, 2})
	c.tested = c.Now()
	for _, op := range []uint64{first, second} {
		c.Tell(Copy{op, c.held}, c.Others[:Majority-1]...)
	}
	c.Run(10 * ms)
	numbers := map[uint64]uint64{}
	for _, e := range c.Said() {
		if m, ok := e.Value.(Store); ok {
			numbers[m.Op] = m.Version.N
		}
	}
	if n := numbers[first]; n != 0 && n == numbers[second] {
		c.fail("simultaneous", "gave the number %d to two of its writes, whose first phases ended at the same instant.", n)
	}
}

// backlog begins many reads at the same time, and completes the first and the last.
func (c *conversation) backlog() {
	first := c.op + 1
	c.tested, c.idle = c.Now(), false
	for range largecase.Size {
		c.Request(c.Me, Get{c.next()})
	}
	c.Run(10 * ms)
	for _, op := range []uint64{first, c.op} {
		for _, answer := range []any{Copy{op, c.held}, Stored{op}} {
			c.Tell(answer, c.Others...)
			c.Run(10 * ms)
		}
		if !slices.ContainsFunc(c.Said(), func(e sim.Event) bool { return e.Value == Reply{op, c.held.Value} }) {
			c.fail("backlog", "did not reply %d to one of %d concurrent reads, although all servers answered both of its phases.", c.held.Value, largecase.Size)
		}
	}
}

// answer lets a peer answer in the phase that the operation is in. One peer's Copy keeps
// arriving during the second phase.
func (c *conversation) answer(r *request, from sim.ID) []sim.Event {
	if !r.storing {
		if _, again := r.copies[from]; !again && r.Op%3 == 0 {
			r.copies[from] = c.numbered(r.version.N) // a tie
		} else if !again {
			r.copies[from] = c.version()
		}
		r.version = c.latest(r.version, r.copies[from])
		return c.hear(from, Copy{r.Op, r.copies[from]})
	}
	if from == c.Others[0] {
		return c.hear(from, Copy{r.Op, r.copies[from]})
	}
	r.has[from] = true
	return c.hear(from, Stored{r.Op})
}

// reminded expects the message of the phase to go to all peers that have yet to answer.
func (c *conversation) reminded(r *request, said []sim.Event, when string) {
	for _, id := range c.Others {
		want, kind := any(Ask{r.Op}), "Ask"
		v, answered := r.copies[id]
		if r.storing {
			want, kind, answered = Store{r.Op, r.version}, "Store", r.has[id] || v == r.version
		}
		c.require(answered || sent(said, id, want), "did not send the %s of operation %d to %s %s.", kind, r.Op, names[id], when)
	}
}

// follow judges what the server has said of an operation. A
// read need not store a version at servers that have it.
func (c *conversation) follow(r *request, said []sim.Event) {
	found := len(r.copies)+1 >= Majority
	for _, e := range said {
		if m, ok := e.Value.(Store); ok && m.Op == r.Op && !r.storing {
			v := m.Version
			c.require(found, "sent Store in operation %d before a majority had sent their copies.", r.Op)
			if r.write {
				c.require(v.N > r.version.N && v.Writer == c.Me && v.Value == r.Value,
					"stored the wrong version for a write. A write must store a new one: value %d (a number above %d, by %s). Yours: %s.",
					r.Value, r.version.N, names[c.Me], describe(v))
				c.require(!c.issued[v.N], "gave the number %d to two of its writes.", v.N)
				c.issued[v.N] = true
			} else {
				c.require(c.known[v] && c.latest(v, r.version) == v,
					"did not store the newest version that a read had found. Expected version: %s. Yours: %s.", describe(r.version), describe(v))
			}
			r.version, r.storing, c.known[v] = v, true, true
			c.reminded(r, said, "at the start of the second phase")
		}
		if m, ok := e.Value.(Reply); ok && m.Op == r.Op {
			lacking := slices.DeleteFunc(slices.Clone(c.Others), func(id sim.ID) bool { return r.has[id] || r.copies[id] == r.version })
			if c.latest(c.held, r.version) != c.held {
				lacking = append(lacking, c.Me)
			}
			c.require(Servers-len(lacking) >= Majority && (r.storing || !r.write), "answered operation %d before a majority had confirmed its version.", r.Op)
			c.require(r.write || m.Value == r.version.Value, "did not answer a read with the value that it had found. Expected value: %d. Yours: %d.", r.version.Value, m.Value)
			r.replied = true
		}
	}
	c.require(r.replied || found == r.storing && len(r.has)+1 < Majority, "did not continue with operation %d, although a majority had answered.", r.Op)
}
