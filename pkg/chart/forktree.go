package chart

import (
	"fmt"
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// Block is one block of a chain, or of a branch beside it.
type Block struct {
	// ID identifies the block, and Parent identifies the block before it. The first block has
	// no Parent.
	ID, Parent string
	// At is when the block arrived. It is needed only with Forks.ByTime.
	At time.Duration
	// Miner is who mined the block.
	Miner string
	// Work is the work that the block adds to its branch. Zero means 1.
	Work float64
	// Label, if set, is written on a tag beside the block. Use it for the block's contents,
	// such as "Ann pays the shop".
	Label string
	// Justified and Finalised mark the block as a checkpoint of a finality gadget, such as
	// Casper FFG. A finalised checkpoint makes all its ancestors final.
	Justified, Finalised bool
}

// Forks are the blocks that one observer has received.
type Forks struct {
	// Blocks are in order of arrival, and each must come after its parent.
	Blocks []Block
	// ByTime places blocks by their time of arrival. By default they are placed by height,
	// which is the number of their ancestors.
	ByTime bool
	// Heads, if not empty, are the IDs of the blocks that nodes have chosen as their tips, by
	// any rule. Their branches replace the main chain, and all other blocks are abandoned.
	Heads []string
	// Last, if positive, draws only that many of the greatest heights, and collapses none.
	Last int
}

const mostBlocks = 100_000

// ForkTree draws a blockchain with its forks. The main chain is drawn as a thick line of
// framed blocks. It is the branch with the most work, and ties go to the one that arrived
// first. Blocks that a reorganisation removed from the main chain are hatched, and their
// number is written at the fork. All other blocks are stale.
//
// In a long chain, stretches are collapsed into a summary, those with the longest forks last.
// A range of spec.X
// draws only the blocks within it, and collapses none. That range, the Marks and the Spans are
// heights. With Forks.ByTime they are seconds, unless spec.X has another Unit.
func ForkTree(spec Spec, f Forks) *Picture {
	t := &tree{spec: spec, Forks: f}
	if err := t.check(); err != nil {
		return failed("fork tree: %w", err)
	}
	t.elect()
	if err := t.follow(); err != nil {
		return failed("fork tree: %w", err)
	}
	t.branch()
	t.window()
	t.spread()
	s := sheet{spec: spec, legend: t.legend(), height: t.wanted(), body: t.draw}
	picture := s.picture(t.describe())
	return picture.redrawnBy(spec, func(s Spec) *Picture { return ForkTree(s, f) })
}

func (t *tree) check() error {
	if err := t.spec.check(); err != nil {
		return err
	}
	n := len(t.Blocks)
	if n == 0 || n > mostBlocks {
		return fmt.Errorf("there are %d blocks: give 1 to %d", n, mostBlocks)
	}
	index := make(map[string]int, n)
	t.parent, t.height, t.total = make([]int, n), make([]int, n), make([]float64, n)
	for i, b := range t.Blocks {
		if _, twice := index[b.ID]; twice {
			return fmt.Errorf("there are two blocks %q: give each its own ID", clean(b.ID))
		}
		index[b.ID] = i
		work := b.Work
		if work == 0 {
			work = 1
		}
		if !(work > 0 && work < 1e100) {
			return fmt.Errorf("block %q has the work %v: give a positive number, or 0 for 1", clean(b.ID), b.Work)
		}
		if b.At < 0 || b.At > math.MaxInt64/4 {
			return fmt.Errorf("block %q has the time %v: time begins at 0", clean(b.ID), b.At)
		}
		t.total[i], t.parent[i] = work, -1
		if i == 0 {
			if b.Parent != "" {
				return fmt.Errorf("the first block %q has the parent %q: begin with a block that has none", clean(b.ID), clean(b.Parent))
			}
			continue
		}
		p, known := index[b.Parent]
		switch {
		case !known || p == i:
			return fmt.Errorf("the parent %q of block %q is not among the blocks before it: list each block after its parent", clean(b.Parent), clean(b.ID))
		case t.ByTime && b.At < t.Blocks[p].At:
			return fmt.Errorf("block %q appears at %v, before its parent at %v", clean(b.ID), b.At, t.Blocks[p].At)
		}
		t.parent[i], t.height[i], t.total[i] = p, t.height[p]+1, t.total[p]+work
	}
	return t.checkAxis()
}

// reorg is a moment at which another branch took the lead.
type reorg struct {
	block int // that made it lead
	depth int // how many blocks of the old branch were replaced
}

// elect follows the observer: which branch leads after each block, and which
// blocks are replaced when another takes the lead.
func (t *tree) elect() {
	n := len(t.Blocks)
	t.winning, t.replaced = make([]bool, n), make([]bool, n)
	best := 0
	t.winning[0] = true
	for i := 1; i < n; i++ {
		if t.total[i] <= t.total[best] {
			continue
		}
		depth := 0
		var joined []int
		for b := i; !t.winning[b]; b = t.parent[b] {
			joined = append(joined, b)
		}
		meet := i
		if len(joined) > 0 {
			meet = t.parent[joined[len(joined)-1]]
		}
		for b := best; b != meet; b = t.parent[b] {
			t.winning[b], t.replaced[b] = false, true
			depth++
		}
		for _, b := range joined {
			t.winning[b], t.replaced[b] = true, false
		}
		if depth > 0 {
			t.reorgs = append(t.reorgs, reorg{i, depth})
		}
		best = i
	}
	t.tip = best
}

func (t *tree) describe() string {
	if len(t.Heads) > 0 {
		return headline(t.spec) + t.headsText() + t.checkpointsText() + t.labelsText()
	}
	won, replaced := 0, 0
	miners := map[string]int{}
	for i, b := range t.Blocks {
		if t.winning[i] {
			won++
			miners[b.Miner]++
		}
		if t.replaced[i] {
			replaced++
		}
	}
	deepest := 0
	for _, r := range t.reorgs {
		deepest = max(deepest, r.depth)
	}
	stale := len(t.Blocks) - won - replaced
	text := fmt.Sprintf("Fork tree of %s: the winning branch has %d and ends at %s, height %d; %d were replaced in %s",
		wording.Count(len(t.Blocks), "block"), won, clean(t.Blocks[t.tip].ID), t.height[t.tip], replaced, wording.Count(len(t.reorgs), "reorganisation"))
	if deepest > 0 {
		text += fmt.Sprintf(" (greatest depth %d)", deepest)
	}
	text += fmt.Sprintf("; %d are stale.", stale)
	if names := t.miners(); len(names) > 1 {
		text += " On the winning branch,"
		for i, name := range names[:min(len(names), 4)] {
			if i > 0 {
				text += ","
			}
			text += fmt.Sprintf(" %s made %d", name, miners[name])
		}
		text += "."
	}
	return headline(t.spec) + text + t.checkpointsText() + t.labelsText()
}

// say is a block in words.
func (t *tree) say(i int) string {
	b := t.Blocks[i]
	text := fmt.Sprintf("%s, height %d, %s", b.ID, t.height[i], t.statusWord(i))
	if finality := t.finalityOf(i); finality != nil {
		text += ", " + finality.name
	}
	if b.Miner != "" {
		text += ", by " + b.Miner
	}
	if b.At > 0 {
		text += fmt.Sprintf(", at %v", b.At)
	}
	if b.Label != "" {
		text += ": " + b.Label
	}
	return clean(text)
}

func (t *tree) statusOf(i int) string {
	switch {
	case t.winning[i], t.followed[i]:
		return "winning"
	case t.replaced[i]:
		return "replaced"
	}
	return "stale"
}
