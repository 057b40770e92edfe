package play

import (
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Clients give numbered commands to the server that leads.
type Clients struct {
	Stage *Stage
	// Leads reads the term from an output by which a server says that it leads;
	// false: it is another output.
	Leads func(output any) (term uint64, ok bool)
	// Ask is the request with a command.
	Ask func(command int) any
	// Applies reads a command from an output by which a server says that it has
	// applied one. Only Finish needs it.
	Applies func(output any) (command int, ok bool)
	// Latest is the latest command given. They are 1, 2, 3 and so on.
	Latest int
}

// patience is how long clients wait for a leader.
const patience = 3 * time.Second

// Leader is the leader of the latest term; false: there is none, or it is down.
func (c *Clients) Leader() (sim.ID, bool) {
	latest, id := uint64(0), sim.ID(0)
	for _, out := range c.Stage.Outputs() {
		if term, ok := c.Leads(out.Value); ok && term > latest {
			latest, id = term, out.Node
		}
	}
	return id, latest > 0 && c.Stage.Up(id)
}

// Successor waits for a leader other than the old one; after sim.Any, for any
// leader. False: there was none for three seconds, which is noted as a problem.
func (c *Clients) Successor(old sim.ID) (id sim.ID, ok bool) {
	ok = c.Stage.Within(patience, func() bool {
		leader, leads := c.Leader()
		id = leader
		return leads && leader != old
	})
	if !ok {
		c.Stage.Fail(c.Stage.Now(), "leaderless", "there has been no new leader for %v.", patience)
	}
	return id, ok
}

// Give gives a server the next command.
func (c *Clients) Give(id sim.ID) {
	c.Latest++
	c.Stage.Request(id, c.Ask(c.Latest))
}

// Propose gives n commands to the current leader, with a random pause of at most
// the given length after each; false: there was no leader for three seconds.
func (c *Clients) Propose(n int, pause time.Duration) bool {
	for range n {
		id, ok := c.Successor(sim.Any)
		if !ok {
			return false
		}
		c.Give(id)
		c.Stage.Run(c.Stage.Between(0, pause))
	}
	return true
}

// Finish makes the network whole and gives one more command. All servers that are
// up must apply it within a second.
func (c *Clients) Finish() {
	s := c.Stage
	s.Heal()
	s.SetLinks(s.Config.Link)
	s.Run(1500 * time.Millisecond)
	c.Propose(1, 0)
	s.Within(time.Second, func() bool { return len(c.laggards()) == 0 })
	if list := c.laggards(); len(list) > 0 {
		p := Wrong(s.Now(), "stuck", "%s has not applied command %d a second after the leader received it, although nothing has failed since.", s.name(list[0]), c.Latest)
		s.Report(p.Blame(list[0], LastStep))
	}
}

// laggards are the servers that are up and have not applied the latest command.
func (c *Clients) laggards() (list []sim.ID) {
	latest := map[sim.ID]int{}
	for _, out := range c.Stage.Outputs() {
		if command, ok := c.Applies(out.Value); ok {
			latest[out.Node] = command
		}
	}
	for id := range sim.ID(c.Stage.Config.Nodes) {
		if c.Stage.Up(id) && latest[id] != c.Latest {
			list = append(list, id)
		}
	}
	return list
}

// SameEntries returns a rule's Watch: all outputs of type T with the same index in the log are equal.
func SameEntries[T comparable](index func(T) uint64) func(*Stage) *Problem {
	return func(s *Stage) *Problem {
		first := map[uint64]sim.Out{}
		for out, entry := range Outputs[T](s) {
			if was, known := first[index(entry)]; !known {
				first[index(entry)] = out
			} else if was.Value != out.Value {
				p := Wrong(out.At, "parted", "%s has output %s, but %s had output %s.",
					s.name(out.Node), sim.Show(out.Value), s.name(was.Node), sim.Show(was.Value))
				return p.Blame(out.Node, out.Step)
			}
		}
		return nil
	}
}

// CommonPrefix is how many entries two logs share before they differ.
func CommonPrefix[E comparable](a, b []E) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
