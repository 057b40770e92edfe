package longestchain

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// vertex is a block in the tree of a run.
type vertex struct {
	Block
	parent   *vertex // nil for the genesis block, and if the parent never appears
	children []*vertex
	height   int
	at       [miners]standing
}

// standing is what one miner has of a block so far, and has done about it. A time of 0 means never.
type standing struct {
	arrived  time.Duration         // when it first received or found the block
	whole    bool                  // it also has all ancestors
	holders  [miners]bool          // the neighbours that have sent it a descendant
	asked    time.Duration         // when it last asked one of them, unless the block has come since
	answered time.Duration         // when the block last came on request
	sent     [miners]time.Duration // when it last sent the block to each neighbour
}

// chain yields the block and its ancestors, except for the genesis block.
func (v *vertex) chain(yield func(*vertex) bool) {
	for v != nil && v.ID != 0 && yield(v) {
		v = v.parent
	}
}

// leadsTo reports whether the block is in the chain that ends with tip.
func (v *vertex) leadsTo(tip *vertex) bool {
	for tip.height > v.height {
		tip = tip.parent
	}
	return tip == v && v.ID != 0
}

// replay follows the student's miners through a run. The rules read it.
type replay struct {
	*play.Stage
	blocks  map[int]*vertex
	isMiner [miners]bool          // the process finds blocks, which an actor never does
	gotOwn  [miners]bool          // it has received a message of the student's own type, which may hold any block
	sentOwn [miners]time.Duration // when it last sent such a message, which may stand for any other
	tips    [miners]*vertex
	gained  []*vertex // the blocks that the current event has made whole
	pending []deadline
	problem *play.Problem
}

// deadline is a test that is due once a miner's time to react is over.
type deadline struct {
	at   time.Duration
	test func()
}

// newReplay builds the tree from the blocks that their finders, or actors, have announced.
func newReplay(s *play.Stage) *replay {
	r := &replay{Stage: s, blocks: map[int]*vertex{0: {}}}
	for id := range miners {
		r.tips[id], r.blocks[0].at[id].whole = r.blocks[0], true
	}
	found := map[int]bool{}
	var all []*vertex
	for _, e := range s.Events() {
		if f, ok := e.Value.(Found); ok && e.Peer == sim.Outside {
			r.isMiner[e.Node], found[f.ID] = true, true
		}
		if b, ok := e.Value.(Block); ok && r.blocks[b.ID] == nil && (found[b.ID] || !r.isMiner[e.Node]) {
			r.blocks[b.ID] = &vertex{Block: b}
			all = append(all, r.blocks[b.ID])
		}
	}
	for _, v := range all {
		v.attach(r.blocks[v.Parent])
	}
	r.blocks[0].measure()
	return r
}

// attach makes the block a child of parent, which may be nil. A miner can name any parent for
// its own block, so a link that would close a cycle is left out.
func (v *vertex) attach(parent *vertex) {
	if parent == nil || parent == v || len(v.children) > 0 && slices.Contains(slices.Collect(parent.chain), v) {
		return
	}
	v.parent = parent
	parent.children = append(parent.children, v)
}

// measure sets the heights of all descendants.
func (v *vertex) measure() {
	for _, child := range v.children {
		child.height = v.height + 1
		child.measure()
	}
}

// events yields the miners' events, each with the block of the tree that it names, if any. During
// an output, the miner still has its old tip.
func (r *replay) events() iter.Seq2[sim.Event, *vertex] {
	return func(yield func(sim.Event, *vertex) bool) {
		for _, e := range r.Events() {
			r.expire(e.At)
			if e.Value == nil || e.Node < 0 || !r.isMiner[e.Node] {
				continue
			}
			v := r.follow(e)
			if !yield(e, v) {
				return
			}
			if _, isBlock := e.Value.(Block); isBlock && v != nil && e.Kind == sim.EventOutput {
				r.tips[e.Node] = v
			}
		}
		r.expire(r.Now())
	}
}

// follow records what an event gives its miner. It returns the block that the event holds or names.
func (r *replay) follow(e sim.Event) (v *vertex) {
	r.gained = nil
	switch m := e.Value.(type) {
	case Block:
		if known := r.blocks[m.ID]; known != nil && m.ID != 0 && known.Parent == m.Parent && slices.Equal(known.Payments, m.Payments) {
			v = known
		}
	case Found:
		v = r.blocks[m.ID]
	case Want:
		return r.blocks[m.ID]
	case Pay:
	default:
		r.gotOwn[e.Node] = r.gotOwn[e.Node] || e.Kind == sim.EventDeliver
		if e.Kind == sim.EventSend {
			r.sentOwn[e.Node] = e.At
		}
	}
	if v != nil && e.Kind == sim.EventDeliver && v.at[e.Node].arrived == 0 {
		v.at[e.Node].arrived = e.At
		r.connect(e.Node, v)
	}
	return v
}

// connect marks a block as whole if the miner has it and all its ancestors, and then tries its children.
func (r *replay) connect(miner sim.ID, v *vertex) {
	if v.at[miner].arrived > 0 && v.parent != nil && v.parent.at[miner].whole {
		v.at[miner].whole = true
		r.gained = append(r.gained, v)
		for _, child := range v.children {
			r.connect(miner, child)
		}
	}
}

// gap returns the ID of the latest ancestor that a miner lacks. The block must not be whole.
func (v *vertex) gap(miner sim.ID) int {
	for v.parent != nil && v.parent.at[miner].arrived > 0 {
		v = v.parent
	}
	return v.Parent
}

// after runs a test once more than d has passed since an event.
func (r *replay) after(e sim.Event, d time.Duration, test func()) {
	i := len(r.pending)
	for i > 0 && r.pending[i-1].at > e.At+d {
		i--
	}
	r.pending = slices.Insert(r.pending, i, deadline{e.At + d, test})
}

func (r *replay) expire(now time.Duration) {
	for ; len(r.pending) > 0 && r.pending[0].at < now; r.pending = r.pending[1:] {
		r.pending[0].test()
	}
}

// accuse notes a problem whose sentence begins with the miner of an event, and reports whether it
// is the earliest so far.
func (r *replay) accuse(e sim.Event, symptom, format string, args ...any) bool {
	if p := cmp.Or(r.problem, r.Problem); p != nil && p.At <= e.At {
		return false
	}
	r.problem = play.Wrong(e.At, symptom, names[e.Node]+" "+format, args...).Blame(e.Node, e.Step)
	return true
}
