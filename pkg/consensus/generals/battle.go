package generals

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Battle is one run of a protocol.
type Battle struct {
	Protocol Protocol
	// Generals is how many there are, the commander and the traitors included.
	Generals int
	// Order is the commander's, if he is loyal.
	Order Order
	// Traitors are the generals who do not keep to the protocol.
	Traitors sim.Group
	// Treason is what they do instead. Nil: nothing; they are silent.
	Treason Treason
}

// Loyal says whether the general keeps to the protocol.
func (b Battle) Loyal(general sim.ID) bool { return !slices.Contains(b.Traitors, general) }

// lieutenants are the loyal ones.
func (b Battle) lieutenants() (loyal sim.Group) {
	for g := Commander + 1; int(g) < b.Generals; g++ {
		if b.Loyal(g) {
			loyal = append(loyal, g)
		}
	}
	return loyal
}

// Check says what is wrong with the battle's description; nil if nothing is.
func (b Battle) Check() error {
	switch p := b.Protocol; {
	case p.General == nil:
		return fmt.Errorf("the protocol %q has no General: give it a function that makes a loyal one", p.Name)
	case p.Rounds < 1:
		return fmt.Errorf("the protocol %q has %d rounds: there must be at least 1", p.Name, p.Rounds)
	case b.Generals < 2:
		return fmt.Errorf("there are %d generals: a battle needs a commander and at least one lieutenant", b.Generals)
	}
	for _, t := range b.Traitors {
		if t < 0 || int(t) >= b.Generals {
			return fmt.Errorf("general %d is named as a traitor, but there are only %d generals: choose from 0 to %d", t, b.Generals, b.Generals-1)
		}
	}
	return nil
}

// Node makes the general of that ID, loyal or not.
func (b Battle) Node(id sim.ID) sim.Node {
	switch {
	case !b.Loyal(id) && b.Treason == nil:
		return sim.Rounds(Words(nil).Traitor(id), Round)
	case !b.Loyal(id):
		return sim.Rounds(b.Treason.Traitor(id), Round)
	case id == Commander:
		return sim.Rounds(b.Protocol.General(b.Order), Round)
	}
	return sim.Rounds(b.Protocol.General(""), Round)
}

// Config is the world in which the battle takes place, complete but for Seed and
// Record.
func (b Battle) Config() sim.Config {
	c := sim.Config{Nodes: b.Generals, Link: sim.Link{Latency: sim.Constant(March)}}
	for id := range sim.ID(b.Generals) {
		c.Names = append(c.Names, b.name(id))
	}
	return c
}

// name is "commander", "L1", or "L2 (traitor)".
func (b Battle) name(id sim.ID) string {
	name := "commander"
	if id != Commander {
		name = fmt.Sprintf("L%d", id)
	}
	if !b.Loyal(id) {
		name += " (traitor)"
	}
	return name
}

// Length is how long the battle takes.
func (b Battle) Length() time.Duration { return time.Duration(b.Protocol.Rounds)*Round + Round/2 }

// Run makes the battle.
func (b Battle) Run() (Outcome, error) {
	w, err := b.world(0)
	if err != nil {
		return Outcome{}, err
	}
	return b.Judge(w), nil
}

// Trace is the battle, recorded.
func (b Battle) Trace() (*sim.Trace, error) {
	w, err := b.world(sim.Everything)
	if err != nil {
		return nil, err
	}
	return w.Trace(), nil
}

func (b Battle) world(record sim.Recording) (*sim.World, error) {
	if err := b.Check(); err != nil {
		return nil, err
	}
	c := b.Config()
	c.Record = record
	w, err := sim.New(c, b.Node)
	if err != nil {
		return nil, err
	}
	return w, w.Run(b.Length()).Err
}

// String is the battle in words: "OM(1), 3 generals, the commander says attack;
// traitors: L2. L2 tells L1 that the commander said retreat."
func (b Battle) String() string {
	text := fmt.Sprintf("%s, %d generals", b.Protocol.Name, b.Generals)
	if b.Loyal(Commander) {
		text += fmt.Sprintf(", the commander says %s", b.Order)
	}
	var names []string
	for _, t := range b.Traitors {
		names = append(names, called(t))
	}
	if names == nil {
		return text + ", all loyal."
	}
	text += "; traitors: " + strings.Join(names, ", ")
	if b.Treason != nil {
		text += fmt.Sprintf(". %v", b.Treason)
	}
	return text
}
