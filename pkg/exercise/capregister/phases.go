package capregister

import (
	"fmt"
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
	read := func() int { return final[Copy](c.hear(c.peer(), Ask{c.next()})).Version.Value }
	c.learnTie(read)
	var open []*request
	for i := 0; i < 70 && c.Problem == nil; i++ {
		var said []sim.Event
		before, least, from := c.held, c.held, c.peer()
		switch k := c.Rand.IntN(4); {
		case k == 3:
			m := Store{c.next(), c.version()}
			said, least = c.hear(from, m), c.latest(least, m.Version)
			c.require(sent(said, from, Stored{m.Op}), "has not answered %s.", sim.Show(m))
		case k < len(open):
			said = c.answer(open[k], from)
		default:
			r := &request{Put: Put{c.next(), c.Rand.IntN(3) - 1}, write: c.Rand.Bool(0.4), version: c.held,
				copies: map[sim.ID]Version{}, has: map[sim.ID]bool{}}
			open, said = append(open, r), c.hear(sim.Outside, map[bool]any{true: r.Put, false: Get{r.Op}}[r.write])
			c.reminded(r, said, "at the start of that operation")
		}
		said = append(said, c.hear(from, Ask{c.next()})...)
		c.held = final[Copy](said).Version
		for _, r := range open {
			if c.follow(r, said, before); r.storing {
				least = c.latest(least, r.version)
			}
		}
		c.require(c.known[c.held] && c.latest(c.held, least) == c.held, "reports %+v as its copy, but should report a written version at least as new as %+v.", c.held, least)
		if open = slices.DeleteFunc(open, func(r *request) bool { return r.replied }); i == 50 {
			c.Run(c.Between(0, 5*time.Second))
			c.Said()
			c.Run(time.Second)
			said = c.Said()
			for _, r := range open {
				c.reminded(r, said, "again, although a second has passed")
			}
		}
	}
	if c.large() {
		c.highNumbers(read)
		c.backlog()
	}
}

// backlog begins many reads at the same time, and completes the first and the last.
func (c *conversation) backlog() {
	first := c.op + 1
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
			c.Fail(c.Now(), "backlog", "server %d has %d reads in progress. All its peers have answered both phases of operation %d, but it has not replied with %d.", c.Me, largecase.Size, op, c.held.Value)
		}
	}
}

// answer lets a peer answer in the phase that the operation is in.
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
	r.has[from] = true
	return c.hear(from, Stored{r.Op})
}

// reminded expects the message of the phase to go to all peers that have yet to answer.
func (c *conversation) reminded(r *request, said []sim.Event, when string) {
	for _, id := range c.Others {
		var want any = Ask{r.Op}
		v, answered := r.copies[id]
		if r.storing {
			want, answered = Store{r.Op, r.version}, r.has[id] || v == r.version
		}
		c.require(answered || sent(said, id, want), "has an operation in progress, but has not sent %s to server %d %s.", sim.Show(want), id, when)
	}
}

// follow judges what the server, whose copy was before, has said of an operation. A
// read need not store a version at servers that have it.
func (c *conversation) follow(r *request, said []sim.Event, before Version) {
	found := len(r.copies)+1 >= Majority
	for _, e := range said {
		if m, ok := e.Value.(Store); ok && m.Op == r.Op && !r.storing {
			v := m.Version
			fits, rule := c.known[v] && c.latest(v, r.version) == v, "A read must store the newest version that it has found."
			if r.write {
				fits = v.N > r.version.N && v.N > before.N && v.Writer == c.Me && v.Value == r.Value
				rule = fmt.Sprintf("A write must store a new version with the value %d, an N that is higher than both, and this server as its Writer.", r.Value)
			}
			c.require(found, "sends %s before a majority has answered with a Copy.", sim.Show(m))
			c.require(fits, "sends %s, although it had found %+v and its own copy was %+v. %s", sim.Show(m), r.version, before, rule)
			r.version, r.storing, c.known[v] = v, true, true
			c.reminded(r, said, "at the start of the second phase")
		}
		if m, ok := e.Value.(Reply); ok && m.Op == r.Op {
			lacking := slices.DeleteFunc(slices.Clone(c.Others), func(id sim.ID) bool { return r.has[id] || r.copies[id] == r.version })
			if c.latest(c.held, r.version) != c.held {
				lacking = append(lacking, c.Me)
			}
			c.require(Servers-len(lacking) >= Majority && (r.storing || !r.write), "answers operation %d before a majority has stored its version.", r.Op)
			c.require(r.write || m.Value == r.version.Value, "outputs %s, although that read found the version %+v.", sim.Show(m), r.version)
			r.replied = true
		}
	}
	c.require(r.replied || found == r.storing && len(r.has)+1 < Majority, "does not continue with operation %d, although a majority has answered.", r.Op)
}
