package explore

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// A node may keep IDs in any form, such as the bits of a number, so its memory
// cannot be renamed. Its history can: the image of a local state is the state that
// the images of its events lead to. Every step is therefore performed with all its
// images, which also checks the declaration: each state and each message must have
// the same image, whichever way it is reached.

// mostPermutations bounds the work for one fingerprint.
const mostPermutations = 720

// symmetry is the group of permutations that Space.Symmetric declares.
type symmetry struct {
	swaps []*swap // its generators
	// Permutation 0 is the identity, and permutation k + 1 is products[k].
	products []product
	// The digests of the images of each local state and cause, by permutation.
	locals, causes [][]uint64
}

// product is an earlier permutation followed by a swap.
type product struct {
	first int
	then  *swap
}

// swap exchanges two processes. It has the images of local states and of arrivals.
type swap struct {
	a, b           sim.ID
	locals, causes map[uint32]uint32
}

func (w *swap) id(id sim.ID) sim.ID {
	switch id {
	case w.a:
		return w.b
	case w.b:
		return w.a
	}
	return id
}

func (w *swap) local(l uint32) uint32 { return w.locals[l] }

// cause is the image of a cause. All but an arrival are their own.
func (w *swap) cause(c uint32) uint32 {
	if image, known := w.causes[c]; known {
		return image
	}
	return c
}

func (w *swap) pair(p uint64) uint64 { return pairOf(w.local(uint32(p>>32)), w.cause(uint32(p))) }

// row is the image of the local states of all processes.
func (w *swap) row(locals []uint32) []uint32 {
	image := make([]uint32, len(locals))
	for id, l := range locals {
		image[w.id(sim.ID(id))] = w.local(l)
	}
	return image
}

func newSymmetry(groups []sim.Group, processes int) (y symmetry, err error) {
	named := map[sim.ID]bool{}
	for _, group := range groups {
		for i, id := range group {
			if id < 0 || int(id) >= processes {
				return y, fmt.Errorf("Space.Symmetric names process %d, which does not exist: IDs go from 0 to %d", id, processes-1)
			}
			if named[id] {
				return y, fmt.Errorf("Space.Symmetric names process %d twice: put it into one group, once", id)
			}
			named[id] = true
			// Each permutation so far either leaves id in place, or is followed by a
			// swap of id with an earlier member.
			before := len(y.products) + 1
			if before*(i+1) > mostPermutations {
				return y, fmt.Errorf("Space.Symmetric allows more than %d permutations, the number for one group of six: name fewer processes", mostPermutations)
			}
			for _, earlier := range group[:i] {
				w := &swap{earlier, id, map[uint32]uint32{}, map[uint32]uint32{}}
				y.swaps = append(y.swaps, w)
				for k := range before {
					y.products = append(y.products, product{k, w})
				}
			}
		}
	}
	return y, nil
}

// orbit lists the images of x, by permutation.
func orbit[T any](y *symmetry, x T, image func(*swap, T) T) []T {
	list := append(make([]T, 0, len(y.products)+1), x)
	for _, p := range y.products {
		list = append(list, image(p.then, list[p.first]))
	}
	return list
}

// withImages lists the pairs and all their images, each once.
func (y *symmetry) withImages(pairs []uint64) (list []uint64) {
	listed := map[uint64]bool{}
	for _, pair := range pairs {
		if listed[pair] {
			continue
		}
		for _, image := range orbit(y, pair, (*swap).pair) {
			if !listed[image] {
				listed[image], list = true, append(list, image)
			}
		}
	}
	return list
}

// mirrorStart gives images to the processes before they start, and to the requests.
func (s *breadth) mirrorStart() error {
	for _, w := range s.symmetry.swaps {
		for id, off := range s.off {
			w.locals[off] = s.off[w.id(sim.ID(id))]
		}
		if !s.matchMessages(w, s.asked, s.asked) {
			return s.notSymmetric(w, "their Config.Requests differ")
		}
	}
	return nil
}

// mirror gives images to the states and messages that new steps lead to.
func (s *breadth) mirror(pairs []uint64) error {
	y := &s.symmetry
	for _, w := range y.swaps {
		for _, pair := range pairs {
			if !s.matchSteps(w, s.stepOf[pair], s.stepOf[w.pair(pair)]) {
				return s.notSymmetric(w, fmt.Sprintf("swapping them changes what %s does in %s", s.name(s.locals[pair>>32].id), s.describe(s.locals[pair>>32], &s.causes[uint32(pair)])))
			}
		}
	}
	for _, w := range y.swaps {
		for _, pair := range pairs {
			if !s.matchCuts(w, s.stepOf[pair], s.stepOf[w.pair(pair)]) {
				return errAsymmetricCut
			}
		}
	}
	for l := len(y.locals); l < len(s.locals); l++ {
		y.locals = append(y.locals, convert.All(orbit(y, uint32(l), (*swap).local), func(l uint32) uint64 { return s.locals[l].digest }))
	}
	for c := len(y.causes); c < len(s.causes); c++ {
		y.causes = append(y.causes, convert.All(orbit(y, uint32(c), (*swap).cause), func(c uint32) uint64 { return s.causes[c].letter.digest }))
	}
	return nil
}

func (m *machine) notSymmetric(w *swap, why string) error {
	return fmt.Errorf("%s and %s are not symmetric, since %s: take one of them out of its group in Space.Symmetric", m.name(w.a), m.name(w.b), why)
}

// matchSteps pairs the outcomes of a cause with those of its image, and says
// whether they correspond.
func (m *machine) matchSteps(w *swap, at, image uint32) bool {
	for ; at != 0 && image != 0; at, image = m.steps[at].more, m.steps[image].more {
		if !m.matchStep(w, &m.steps[at], &m.steps[image]) {
			return false
		}
	}
	return at == image
}

// matchCuts does the same for the crashes in the middle of these outcomes. They do not
// correspond if a crash can leave a part of a broadcast, which has a fixed order.
func (m *machine) matchCuts(w *swap, at, image uint32) bool {
	for ; at != 0; at, image = m.steps[at].more, m.steps[image].more {
		if !slices.EqualFunc(m.steps[at].cuts, m.steps[image].cuts, func(p, q uint32) bool {
			return (m.steps[p].crash.effects == 0) == (m.steps[q].crash.effects == 0) && m.matchStep(w, &m.steps[p], &m.steps[q])
		}) {
			return false
		}
	}
	return true
}

func (m *machine) matchStep(w *swap, p, q *step) bool {
	k, l := m.locals[p.next], m.locals[q.next]
	alike := slices.Equal(k.alarms, l.alarms) && len(k.crashes) == len(l.crashes) && len(k.soon) == len(l.soon) && (k.broken == nil) == (l.broken == nil)
	return alike && p.marks == q.marks && match(w.locals, p.next, q.next) && m.matchMessages(w, p.inOrder, q.inOrder)
}

// matchMessages pairs the k-th message to each process with the k-th to its image.
func (m *machine) matchMessages(w *swap, sent, images []uint32) bool {
	images = slices.Clone(images)
	for _, c := range sent {
		to := w.id(m.causes[c].letter.to)
		i := slices.IndexFunc(images, func(image uint32) bool { return m.causes[image].letter.to == to })
		if i < 0 || !match(w.causes, c, images[i]) {
			return false
		}
		images = slices.Delete(images, i, i+1)
	}
	return len(images) == 0
}

// match records the image of x, and says whether x had no other one before.
func match(images map[uint32]uint32, x, image uint32) bool {
	old, known := images[x]
	images[x] = image
	return !known || old == image
}

// fingerprint is the same for a row and all its images. Used stands in for the row's budgets.
func (s *breadth) fingerprint(row []uint32, used uint32) uint64 {
	y, n := &s.symmetry, s.processes()
	sums := append(make([]uint64, 0, 24), y.locals[row[0]]...)
	add := func(digests []uint64, weight uint64) {
		for k, d := range digests {
			sums[k] += d * weight
		}
	}
	for _, l := range row[1:n] {
		add(y.locals[l], 1)
	}
	if s.order != noOrder {
		add(s.orders.get(row[n+1]).digests, 1)
	}
	for j, ahead := s.head, 0; j < len(row); j++ {
		if ahead++; j == s.head || !s.queuedBehind(row[j-1], row[j]) {
			ahead = 0
		}
		add(y.causes[row[j]], weight(ahead))
	}
	// The smallest sum has leading zeros, which must not choose the shard.
	d := digest(slices.Min(sums) + digest(used).sum())
	return cmp.Or(d.sum(), 1)
}
