package chart

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Network is a graph of nodes and links.
type Network struct {
	// Nodes are the names of the nodes.
	Nodes []string
	// Links connect nodes, which are numbered from 0.
	Links []Wire
	// Sides are the sides of a partition, if there is one. Links between different sides are
	// cut. A node that is on no side keeps all its links.
	Sides [][]int
	// Down are the nodes that have crashed.
	Down []int
	// Columns, if not 0, arranges the nodes in a grid with that many columns. Otherwise they
	// form a circle or, if Spread is set, are placed according to their distances in the
	// graph.
	Columns int
	Spread  bool
	// Unit is the unit of the links' weights, such as ms.
	Unit string

	err error // of NetworkOf
}

// Wire is a two-way link between two nodes.
type Wire struct {
	A, B int
	// Weight, if not 0, is written beside the link.
	Weight float64
}

const (
	mostNodes = 200
	mostWires = 1800 // drawn: more cannot be told apart
)

// Topology draws a network as a graph. Up to 12 nodes look as they do in a cluster: they
// are servers, or people if they have the name of a character such as Alice or Ann. More
// nodes are dots, which are crossed out if they have crashed. Each side of a partition has
// its own marker, and cut links are dashed. Only Title, Note, Width and Height of spec are used.
func Topology(spec Spec, n Network) *Picture {
	m := &mesh{spec: spec, Network: n}
	if err := m.check(); err != nil {
		return failed("topology: %w", err)
	}
	if len(n.Links) > mostWires {
		m.spec.Note = clean(fmt.Sprintf("%s %d of %d links are drawn.", spec.Note, mostWires, len(n.Links)))
	}
	if others := m.onNeitherSide(); len(others) > 0 {
		m.spec.Note = clean(m.spec.Note + " On neither side: " + strings.Join(others, ", ") + ".")
	}
	s := sheet{spec: m.spec, legend: m.legend(), height: m.wanted(), body: m.draw}
	picture := s.picture(m.describe())
	return picture.redrawnBy(spec, func(s Spec) *Picture { return Topology(s, n) })
}

// NetworkOf returns the network of a world with this Config at the given time: its links,
// as drawn from the seed, its crashed nodes, and the sides of any partition. If the Config
// is invalid, the picture of the network reports the error.
func NetworkOf(c sim.Config, at time.Duration) Network {
	list := peers{}
	probe := sim.Config{Nodes: c.Nodes, Names: c.Names, Clients: c.Clients, Seed: c.Seed, Graph: c.Graph}
	world, err := sim.New(probe, func(id sim.ID) sim.Node { return &list })
	if err != nil {
		return Network{err: err}
	}
	if stop := world.Run(0); stop.Err != nil {
		return Network{err: stop.Err}
	}
	n := Network{Spread: c.Graph.Kind == sim.RandomRegular || c.Graph.Kind == sim.Given}
	if c.Graph.Kind == sim.Grid {
		n.Columns = c.Graph.Size
	}
	trace := world.Trace()
	for id := range c.Nodes {
		n.Nodes = append(n.Nodes, trace.Name(sim.ID(id)))
	}
	for _, w := range list.wires {
		if w.A < w.B && w.B < c.Nodes {
			n.Links = append(n.Links, w)
		}
	}
	for _, f := range c.Faults {
		if f.At <= at {
			n.apply(f)
		}
	}
	return n
}

// apply changes a network as a fault does, as far as a picture shows it.
func (n *Network) apply(f sim.Fault) {
	switch f.Kind {
	case sim.FaultCrash:
		n.Down = append(n.Down, int(f.Node))
	case sim.FaultRestart:
		n.Down = slices.DeleteFunc(n.Down, func(id int) bool { return id == int(f.Node) })
	case sim.FaultHeal:
		n.Sides = nil
	case sim.FaultPartition:
		n.Sides = nil
		for _, g := range []sim.Group{f.A, f.B} {
			var side []int
			for _, id := range g {
				if id >= 0 && int(id) < len(n.Nodes) {
					side = append(side, int(id))
				}
			}
			n.Sides = append(n.Sides, side)
		}
	}
}

// peers is a node that notes whom it can send to.
type peers struct{ wires []Wire }

func (p *peers) Start(env sim.Env) {
	for _, id := range env.Peers() {
		p.wires = append(p.wires, Wire{A: int(env.ID()), B: int(id)})
	}
}
func (*peers) Receive(sim.Env, sim.ID, any) {}
func (*peers) Timer(sim.Env, string)        {}

func (m *mesh) check() error {
	if err := m.spec.check(); err != nil {
		return err
	}
	if m.err != nil {
		return m.err
	}
	n := len(m.Nodes)
	if n == 0 || n > mostNodes {
		return fmt.Errorf("there are %d nodes: give 1 to %d", n, mostNodes)
	}
	if m.Columns < 0 {
		return fmt.Errorf("there are %d columns: give 1 or more, or 0 for a circle", m.Columns)
	}
	seen := map[[2]int]bool{}
	for i, w := range m.Links {
		key := [2]int{min(w.A, w.B), max(w.A, w.B)}
		switch {
		case key[0] < 0 || key[1] >= n:
			return fmt.Errorf("link %d joins %d and %d: there are nodes 0 to %d", i, w.A, w.B, n-1)
		case w.A == w.B:
			return fmt.Errorf("link %d joins node %d to itself: leave it out", i, w.A)
		case seen[key]:
			return fmt.Errorf("link %d joins %d and %d, which are already joined: give each link once", i, w.A, w.B)
		}
		if err := (Axis{}).admits(w.Weight); err != nil {
			return fmt.Errorf("the weight of link %d %w", i, err)
		}
		seen[key] = true
	}
	if err := members("the list of crashed nodes", m.Down, n); err != nil {
		return err
	}
	if len(m.Sides) > 4 {
		return fmt.Errorf("the partition has %d sides: at most 4 can be told apart", len(m.Sides))
	}
	return members("the partition", slices.Concat(m.Sides...), n)
}

// side is which side of the partition a node is on, or -1.
func (m *mesh) side(node int) int {
	return slices.IndexFunc(m.Sides, func(s []int) bool { return slices.Contains(s, node) })
}

// onNeitherSide names the first few nodes that a partition leaves out. They reach both sides.
func (m *mesh) onNeitherSide() (names []string) {
	for i, name := range m.Nodes {
		if len(m.Sides) > 1 && m.side(i) < 0 {
			names = append(names, cmp.Or(name, fmt.Sprint("node ", i)))
		}
	}
	if len(names) > mostFigures {
		names = append(names[:mostFigures], "…")
	}
	return names
}

// cut tells whether the partition cuts a link.
func (m *mesh) cut(w Wire) bool {
	a, b := m.sides[w.A], m.sides[w.B]
	return a >= 0 && b >= 0 && a != b
}

func (m *mesh) describe() string {
	text := fmt.Sprintf("Network of %s with %s", wording.Count(len(m.Nodes), "node"), wording.Count(len(m.Links), "link"))
	least, most := len(m.Nodes), 0
	degree := make([]int, len(m.Nodes))
	cut := 0
	for _, w := range m.Links {
		degree[w.A]++
		degree[w.B]++
		if m.cut(w) {
			cut++
		}
	}
	for _, d := range degree {
		least, most = min(least, d), max(most, d)
	}
	text += fmt.Sprintf(", %d to %d at each node.", least, most)
	if len(m.Sides) > 1 {
		sizes := convert.All(m.Sides, func(side []int) int { return len(side) })
		text += fmt.Sprintf(" A partition into sides of %v nodes cuts %s.", sizes, wording.Count(cut, "link"))
	}
	if len(m.Down) > 0 {
		text += fmt.Sprintf(" Crashed: %d.", len(m.Down))
	}
	return headline(m.spec) + text
}

// mesh is a picture of a network before it is drawn.
type mesh struct {
	spec Spec
	Network
	sides []int // of each node
}
