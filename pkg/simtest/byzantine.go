package simtest

import (
	"errors"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/twins"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Honest reports whether a node follows the protocol, which means that it is neither in
// [Faults.Byzantine] nor wrapped by sim.Twins, sim.Mutate or their relatives, and has no method
// Byzantine. A property must ask this before it looks inside a node.
func Honest(s State, id sim.ID) bool {
	return !s.Up(id) || !cluster.IsByzantine(s.Node(id))
}

func (s *Spec) isByzantine(id sim.ID) bool { return slices.Contains(s.Faults.Byzantine, id) }

// newNode is Spec.New with twins in the place of the Byzantine nodes.
func (s *Spec) newNode(id sim.ID) sim.Node {
	if !s.isByzantine(id) {
		return s.New(id)
	}
	second := s.Twin
	if second == nil {
		second = s.New
	}
	a, b := s.New(id), second(id)
	if a == nil || b == nil {
		return nil // the simulator reports that
	}
	return twins.New(a, b, s.Faults.Byzantine, s.Nodes+s.clients())
}

// attack returns the requests that direct the twins in the run of a seed. All Byzantine nodes get
// the same audiences, which may change up to three times. In one run of eight, some fall silent.
func (s *Spec) attack(seed uint64) (requests []sim.Request) {
	if len(s.Faults.Byzantine) == 0 {
		return nil
	}
	r := stream(seed, forAttack)
	times := []time.Duration{0}
	for len(times) < 4 && r.Bool(0.65) {
		times = append(times, s.moment(r))
	}
	slices.Sort(times)
	fallSilent := r.Bool(0.125)
	for i, at := range times {
		audiences := s.drawAudiences(r)
		for _, id := range s.Faults.Byzantine {
			request := sim.Request{When: sim.When{At: at}, To: id, Message: audiences}
			if fallSilent && i == len(times)-1 && r.Bool(0.8) {
				request.Message = twins.Audiences{}
			}
			requests = append(requests, request)
		}
	}
	return requests
}

// drawAudiences divides the honest processes between the twins. Sometimes a few talk to both.
// The chances in this file were fitted to the Zyzzyva of the tests, on other seeds than theirs.
func (s *Spec) drawAudiences(r *sim.Rand) twins.Audiences {
	a := twins.Audiences{InTurn: r.Bool(0.7)}
	if r.Bool(0.6) {
		a.Withhold, a.Seed = 20, r.Uint64N(1e6)
	}
	overlap, isolated := r.Bool(0.3), r.Bool(0.05)
	firsts := slices.Concat(s.split(r, 0, s.Nodes), s.split(r, s.Nodes, s.clients()))
	for id := range sim.ID(s.Nodes + s.clients()) {
		first, both := slices.Contains(firsts, id), overlap && r.Bool(0.5)
		if s.isByzantine(id) {
			// A twin that does not hear itself can deny its own votes.
			first, both = true, !isolated
		}
		if first || both {
			a.A = append(a.A, id)
		}
		if !first || both {
			a.B = append(a.B, id)
		}
	}
	return a
}

// split returns some of the honest ones among n consecutive processes. It leaves neither side
// empty, unless there is only one.
func (s *Spec) split(r *sim.Rand, first, n int) (part sim.Group) {
	for _, i := range r.Perm(n) {
		if id := sim.ID(first + i); !s.isByzantine(id) {
			part = append(part, id)
		}
	}
	if len(part) < 2 {
		return part[:r.IntN(len(part)+1)]
	}
	size := 1
	for range len(part) - 2 {
		size += r.IntN(2)
	}
	return part[:size]
}

func directsTwins(r sim.Request) bool {
	_, is := r.Message.(twins.Audiences)
	return is
}

// attackOf returns the requests of a schedule that direct twins, at their times instead of their steps.
func attackOf(c sim.Config) (requests []sim.Request) {
	for _, r := range c.Requests {
		if r.Step = 0; directsTwins(r) {
			requests = append(requests, r)
		}
	}
	return requests
}

// twinsOf returns a node of Faults.Byzantine, or nil for any other process.
func twinsOf(w *sim.World, id sim.ID) *twins.Node {
	if id < 0 || !w.Up(id) {
		return nil
	}
	node, _ := w.Node(id).(*twins.Node)
	return node
}

var errExhaustiveTwins = errors.New("an exhaustive search cannot run the twins of Byzantine nodes: " +
	"leave out Spec.Exhaustive, and random runs will try them")

// makesTwins reports whether Spec.New returns twins for some node.
func (s *Spec) makesTwins() bool {
	w, err := sim.New(sim.Config{Nodes: s.Nodes}, s.New)
	for id := range sim.ID(s.Nodes) {
		if err == nil && twins.Are(w.Node(id)) {
			return true
		}
	}
	return false
}

func (s *Spec) allHonest(state State) bool {
	for id := range sim.ID(s.Nodes) {
		if !Honest(state, id) {
			return false
		}
	}
	return true
}
