package gossip

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Epidemic is one rumour among sites that lose no message.
type Epidemic struct {
	// Sites is how many there are, at least 2. Site 0 knows the rumour first.
	Sites int
	Rule  Rule
	// Peers are each site's possible partners, such as [Neighbours] gives. Nil:
	// everybody else.
	Peers [][]sim.ID
}

// Course is what became of a rumour.
type Course struct {
	// Residue is the share of sites that never hear of it.
	Residue float64
	// Messages is how often the rumour is sent, per site. A call that takes
	// nothing along is none.
	Messages float64
	// Average and Last are when a site hears of it, in cycles from 1: on average
	// over those that do (the first site at 0), and the last of them. In a run
	// of single contacts they are 0.
	Average, Last float64
	// Known is how many sites know it after each cycle; Known[0] is 1.
	Known []int
	// Infective is how many of these still pass it on.
	Infective []int
}

// limit is after how many cycles a simple epidemic is given up. A ring of n
// sites takes about n, a star n·ln n.
func (e Epidemic) limit() int { return 1000 + 100*e.Sites }

// validate says what is wrong with an epidemic.
func (e Epidemic) validate() error {
	if err := e.Rule.Validate(); err != nil {
		return err
	}
	if e.Sites < 2 {
		return fmt.Errorf("gossip: Sites is %d: an epidemic needs at least 2", e.Sites)
	}
	if e.Peers != nil && len(e.Peers) != e.Sites {
		return fmt.Errorf("gossip: Peers has %d lists for %d sites: give one for each", len(e.Peers), e.Sites)
	}
	for i := range e.Peers {
		if len(e.Peers[i]) == 0 {
			return fmt.Errorf("gossip: site %d has no peers: give it one, or leave it out", i)
		}
		for _, peer := range e.Peers[i] {
			if peer < 0 || int(peer) >= e.Sites {
				return fmt.Errorf("gossip: site %d has %d as a peer: sites go from 0 to %d", i, peer, e.Sites-1)
			}
		}
	}
	return nil
}

func (e Epidemic) stuck(after string, known int) error {
	return fmt.Errorf("gossip: after %s, only %d of %d sites know the rumour: are they all connected?", after, known, e.Sites)
}

// choose appends Fanout different partners of a site, or all if it has fewer.
func (e Epidemic) choose(list []int, site int, rand *sim.Rand) []int {
	most := e.Sites - 1
	if e.Peers != nil {
		most = len(e.Peers[site])
	}
	for range min(e.Rule.fanout(), most) {
		next := e.partner(site, rand)
		for slices.Contains(list, next) {
			next = e.partner(site, rand)
		}
		list = append(list, next)
	}
	return list
}

// partner draws one of a site's peers.
func (e Epidemic) partner(site int, rand *sim.Rand) int {
	if e.Peers != nil {
		return int(e.Peers[site][rand.IntN(len(e.Peers[site]))])
	}
	other := rand.IntN(e.Sites - 1)
	if other >= site {
		other++
	}
	return other
}

// Cycles runs the epidemic in synchronous cycles until nobody passes the rumour
// on, or, with Never, until everybody knows it. In a cycle all contacts happen
// at once: who needs the rumour is judged by the states at its beginning.
func (e Epidemic) Cycles(rand *sim.Rand) (Course, error) {
	if err := e.validate(); err != nil {
		return Course{}, err
	}
	c := newCycles(e, rand)
	for c.infective > 0 && !(e.Rule.Forget == Never && len(c.known) == e.Sites) {
		if len(c.course.Known) > e.limit() {
			return Course{}, e.stuck(fmt.Sprint(e.limit(), " cycles"), len(c.known))
		}
		c.cycle()
	}
	return c.end(), nil
}

// cycles is a run in synchronous cycles.
type cycles struct {
	Epidemic
	rand      *sim.Rand
	sites     []Interest
	contacts  []int // of each site in this cycle in which it gave the rumour
	needed    []int // of these, those that needed it
	known     []int // the sites that know it, in the order of hearing
	infective int
	sent      int
	delays    int // summed over the sites that know it
	course    Course
	partners  []int
}

func newCycles(e Epidemic, rand *sim.Rand) *cycles {
	c := &cycles{Epidemic: e, rand: rand, sites: make([]Interest, e.Sites), contacts: make([]int, e.Sites), needed: make([]int, e.Sites)}
	c.sites[0].Hear()
	c.known, c.infective = append(c.known, 0), 1
	c.count()
	return c
}

func (c *cycles) count() {
	c.course.Known = append(c.course.Known, len(c.known))
	c.course.Infective = append(c.course.Infective, c.infective)
}

func (c *cycles) cycle() {
	before := len(c.known)
	if c.Rule.Style.pulls() {
		for site := range c.sites {
			c.call(site)
		}
	} else {
		for _, site := range c.known[:before] {
			if c.sites[site].State == Infective {
				c.call(site)
			}
		}
	}
	for _, site := range c.known[:before] {
		c.judge(site)
	}
	for _, site := range c.known[before:] {
		c.sites[site].Hear()
		c.needed[site] = 0
	}
	heard := len(c.known) - before
	c.infective += heard
	now := len(c.course.Known)
	c.delays += heard * now
	if heard > 0 {
		c.course.Last = float64(now)
	}
	c.count()
}

func (c *cycles) judge(site int) {
	if c.sites[site].State == Infective {
		c.Rule.Judge(&c.sites[site], c.contacts[site], c.needed[site], c.rand)
		if c.sites[site].State == Removed {
			c.infective--
		}
	}
	c.contacts[site], c.needed[site] = 0, 0
}

// call lets a site call its partners of this cycle.
func (c *cycles) call(site int) {
	c.partners = c.choose(c.partners[:0], site, c.rand)
	for _, partner := range c.partners {
		gives := c.Rule.Style.pushes() && c.sites[site].State == Infective
		takes := c.Rule.Style.pulls() && c.sites[partner].State == Infective
		if gives {
			c.give(site, partner)
		}
		switch {
		case takes && gives: // the partner sees that it need not answer
			c.contacts[partner]++
		case takes:
			c.give(partner, site)
		}
	}
}

// give sends the rumour from one site to another. A site that needs it stays
// susceptible until the cycle ends; its need is noted so that it hears once.
func (c *cycles) give(from, to int) {
	c.sent++
	c.contacts[from]++
	if c.sites[to].State != Susceptible {
		return
	}
	c.needed[from]++
	if c.needed[to] == 0 {
		c.needed[to] = -1 // heard in this cycle; a susceptible site gives nothing
		c.known = append(c.known, to)
	}
}

func (c *cycles) end() Course {
	n := float64(c.Sites)
	c.course.Residue = float64(c.Sites-len(c.known)) / n
	c.course.Messages = float64(c.sent) / n
	c.course.Average = float64(c.delays) / float64(len(c.known))
	return c.course
}

// Contacts runs the epidemic contact after contact, as the differential
// equations of §1.4 assume: each time one site, drawn at random, makes its
// calls, and all learn from it at once. With Push it is an infective site, with
// the other styles any. It ends as Cycles does; a Course's times stay 0.
func (e Epidemic) Contacts(rand *sim.Rand) (Course, error) {
	if err := e.validate(); err != nil {
		return Course{}, err
	}
	c := &contacts{Epidemic: e, rand: rand, sites: make([]Interest, e.Sites), place: make([]int, e.Sites)}
	c.hear(0)
	for len(c.infective) > 0 && !(e.Rule.Forget == Never && c.known == e.Sites) {
		if c.calls > e.limit()*e.Sites {
			return Course{}, e.stuck(fmt.Sprint(c.calls, " calls"), c.known)
		}
		c.turn()
	}
	n := float64(e.Sites)
	return Course{Residue: (n - float64(c.known)) / n, Messages: float64(c.sent) / n}, nil
}

// contacts is a run of single contacts.
type contacts struct {
	Epidemic
	rand      *sim.Rand
	sites     []Interest
	infective []int // the infective sites
	place     []int // of each of them in that list
	known     int
	sent      int
	calls     int
	partners  []int
}

func (c *contacts) hear(site int) bool {
	if !c.sites[site].Hear() {
		return false
	}
	c.known++
	c.place[site] = len(c.infective)
	c.infective = append(c.infective, site)
	return true
}

// turn lets one site make its calls.
func (c *contacts) turn() {
	site := 0
	if c.Rule.Style.pulls() {
		site = c.rand.IntN(c.Sites)
	} else {
		site = c.infective[c.rand.IntN(len(c.infective))]
	}
	c.partners = c.choose(c.partners[:0], site, c.rand)
	given, needed := 0, 0
	for _, partner := range c.partners {
		c.calls++
		gives := c.Rule.Style.pushes() && c.sites[site].State == Infective
		takes := c.Rule.Style.pulls() && c.sites[partner].State == Infective && !gives
		switch {
		case gives:
			c.sent++
			given++
			if c.hear(partner) {
				needed++
			}
		case takes:
			c.sent++
			c.judge(partner, 1, one(c.hear(site)))
		}
	}
	if given > 0 {
		c.judge(site, given, needed)
	}
}

func one(is bool) int {
	if is {
		return 1
	}
	return 0
}

func (c *contacts) judge(site, given, needed int) {
	c.Rule.Judge(&c.sites[site], given, needed, c.rand)
	if c.sites[site].State == Infective {
		return
	}
	last := c.infective[len(c.infective)-1]
	c.infective[c.place[site]], c.place[last] = last, c.place[site]
	c.infective = c.infective[:len(c.infective)-1]
}

// Neighbours are the peers of each of n sites in a topology: what Env.Peers
// would give in a world of that graph and seed. It is nil for a complete graph.
func Neighbours(n int, g sim.Graph, seed uint64) ([][]sim.ID, error) {
	peers := make([][]sim.ID, max(n, 0))
	w, err := sim.New(sim.Config{Nodes: n, Graph: g, Seed: seed}, func(sim.ID) sim.Node { return surveyor{peers} })
	if err != nil || g.Kind == sim.Complete {
		return nil, err
	}
	return peers, w.Run(0).Err
}

// surveyor writes down its peers.
type surveyor struct{ peers [][]sim.ID }

func (s surveyor) Start(env sim.Env)          { s.peers[env.ID()] = env.Peers() }
func (surveyor) Receive(sim.Env, sim.ID, any) {}
func (surveyor) Timer(sim.Env, string)        {}
