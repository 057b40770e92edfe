package generals

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Defeat finds a battle in which the protocol breaks IC1 or IC2 although at most a
// third of the generals, rounded up, are traitors. Such a battle exists for every
// deterministic protocol without signatures (LSP §2; the construction is from
// Fischer, Lynch and Merritt 1986). No search is needed: see Scenes.
func Defeat(p Protocol, generals int) (Battle, error) {
	scenes, err := Scenes(p, generals)
	if err != nil {
		return Battle{}, err
	}
	for _, b := range scenes {
		if o, err := b.Run(); err != nil || o.Broken() != Whole {
			return b, err
		}
	}
	return Battle{}, fmt.Errorf("%s is not deterministic: a general may use only the round, the order and the messages that he receives", p.Name)
}

// Scenes returns three battles, one of which must go wrong. The generals form three
// camps: the commander's, and two camps of lieutenants. In each battle one camp
// consists of traitors.
//
// The battles are cut out of a larger world in which every general is loyal and
// exists twice. One commander says attack, the other retreat. The six camps form a
// ring, in which each camp hears two neighbours just as it would in a battle. Any
// two neighbouring camps can be put into a real battle, where the traitors of the
// third camp imitate the two camps next to them in the ring. The loyal camps cannot
// tell the difference, and do what they did in the ring. In the first battle the
// loyal commander says attack, in the last he says retreat, and the second has loyal
// lieutenants from both. So IC1 and IC2 cannot hold in all three.
func Scenes(p Protocol, generals int) ([]Battle, error) {
	if generals < 3 {
		return nil, fmt.Errorf("there are %d generals: use at least 3, so that one can confuse the others", generals)
	}
	if err := (Battle{Protocol: p, Generals: generals}).Check(); err != nil {
		return nil, err
	}
	r := &ring{protocol: p, generals: generals}
	if err := r.play(); err != nil {
		return nil, err
	}
	return []Battle{
		r.scene(Attack, [3]int{0, 0, traitors}),
		r.scene("", [3]int{traitors, 0, 1}),
		r.scene(Retreat, [3]int{1, traitors, 1}),
	}, nil
}

// traitors stands for a camp's copy in a scene: none of them is loyal.
const traitors = -1

// ring is the world of two copies. Copy 1 of a general has his ID plus generals.
type ring struct {
	protocol Protocol
	generals int
	words    Words // everything that is said
	signs    bool
}

// camp is 0 for the commander's, else 1 or 2.
func (r *ring) camp(id sim.ID) int { return 3 * (int(id) % r.generals) / r.generals }

// hearer is the one whom a process of the ring reaches when it speaks to a general.
func (r *ring) hearer(from, to sim.ID) sim.ID {
	second := int(from) >= r.generals
	if r.camp(from)+r.camp(to) == 3 && r.camp(from) != 0 && r.camp(to) != 0 {
		second = !second
	}
	if second {
		return to + sim.ID(r.generals)
	}
	return to
}

func (r *ring) play() error {
	battle := Battle{Protocol: r.protocol, Generals: r.generals}
	c := sim.Config{Nodes: 2 * r.generals, Link: sim.Link{Latency: sim.Constant(March)}}
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		order := map[sim.ID]Order{0: Attack, sim.ID(r.generals): Retreat}[id]
		return sim.Rounds(&copied{ring: r, id: id, node: r.protocol.General(order)}, Round)
	})
	if err != nil {
		return err
	}
	if stop := w.Run(battle.Length()); stop.Err != nil {
		return stop.Err
	}
	if r.signs {
		return fmt.Errorf("the generals of %s sign their messages, so traitors cannot imitate them", r.protocol.Name)
	}
	return nil
}

// scene is the battle in which the given copy of each camp is loyal.
func (r *ring) scene(order Order, copies [3]int) Battle {
	b := Battle{Protocol: r.protocol, Generals: r.generals, Order: order}
	for id := range sim.ID(r.generals) {
		if copies[r.camp(id)] == traitors {
			b.Traitors = append(b.Traitors, id)
		}
	}
	var words Words
	for _, w := range r.words {
		listens := copies[r.camp(w.To)] == int(w.To)/r.generals
		if listens && copies[r.camp(w.From)] == traitors {
			n := sim.ID(r.generals)
			words = append(words, Word{w.Round, w.From % n, w.To % n, w.Message})
		}
	}
	b.Treason = words
	return b
}

// copied is a general of the ring, who takes it for a battle.
type copied struct {
	ring *ring
	id   sim.ID
	node sim.RoundNode
	r    int
	sim.Env
}

// Round shows him what he hears as from the generals whom he knows, in the order
// of a battle.
func (c *copied) Round(env sim.Env, r int, in []sim.Received) {
	c.Env, c.r = env, r
	for i := range in {
		in[i].From %= sim.ID(c.ring.generals)
	}
	slices.SortStableFunc(in, func(a, b sim.Received) int { return int(a.From - b.From) })
	c.node.Round(c, r, in)
}

func (c *copied) ID() sim.ID { return c.id % sim.ID(c.ring.generals) }

func (c *copied) Peers() []sim.ID {
	var peers []sim.ID
	for i := 1; i < c.ring.generals; i++ {
		peers = append(peers, (c.ID()+sim.ID(i))%sim.ID(c.ring.generals))
	}
	return peers
}

func (c *copied) Send(to sim.ID, message any) {
	hearer := c.ring.hearer(c.id, to)
	c.ring.words = append(c.ring.words, Word{c.r, c.id, hearer, message})
	c.Env.Send(hearer, message)
}

func (c *copied) Sign(content any) sim.Signature {
	c.ring.signs = true
	return c.Env.Sign(content)
}
