package chart

import (
	"cmp"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// tree is a fork tree before it is drawn. Blocks are named by their places in
// the list.
type tree struct {
	spec Spec
	Forks
	parent, height    []int
	total             []float64 // work of the branch up to a block
	winning, replaced []bool
	followed, final   []bool // on the branch of any head; at or before a finalised checkpoint
	reorgs            []reorg
	tip               int
	lane              []int // 0 for the winning branch, others above and below
	parts             []part
	seen              []int // the blocks that are drawn, each after its parent
	shown             []bool
	low, high         int // lanes
}

// part is a range of heights that is drawn; before it blocks are folded.
type part struct {
	from, to    int           // heights
	start, end  time.Duration // of the blocks of these heights
	left, width draw.Length   // as shares of what the parts have
	folded      int           // blocks left out before it
	forks       int           // and how many of them are beside the winning branch
}

const (
	blockRoom = draw.Length(21) // a column is at least so wide
	foldRoom  = draw.Length(58)
	laneRoom  = draw.Length(30)
	mostLanes = 8 // on either side
)

// branch gives every branch a lane: the winning one 0, another the lane nearest
// to that of the block it grew from on which there is room.
func (t *tree) branch() {
	n := len(t.Blocks)
	reach := make([]int, n) // height of the highest block above
	for i := n - 1; i >= 0; i-- {
		reach[i] = max(reach[i], t.height[i])
		if p := t.parent[i]; p >= 0 {
			reach[p] = max(reach[p], reach[i])
		}
	}
	heir := make([]int, n) // the child that stays on its parent's lane
	for i := range heir {
		heir[i] = -1
	}
	for i := 1; i < n; i++ {
		p := t.parent[i]
		if h := heir[p]; t.winning[i] || !t.winning[p] && (h < 0 || reach[i] > reach[h]) {
			heir[p] = i
		}
	}
	t.lane = make([]int, n)
	ends := map[int]int{} // the last height taken on a lane
	order := upTo(n)
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(t.height[a], t.height[b]) })
	for _, i := range order {
		p := t.parent[i]
		switch {
		case p < 0 || t.winning[i]:
		case heir[p] == i:
			t.lane[i] = t.lane[p]
		default:
			t.lane[i] = t.freeLane(ends, t.lane[p], t.height[p])
			last := reach[i]
			ends[t.lane[i]] = max(ends[t.lane[i]], last+1)
		}
	}
}

func (t *tree) freeLane(ends map[int]int, from, height int) int {
	for d := 1; d <= mostLanes; d++ {
		for _, lane := range []int{from + d, from - d} {
			if lane == 0 || from > 0 && lane < from || from < 0 && lane > from || lane > mostLanes || lane < -mostLanes {
				continue
			}
			if end, taken := ends[lane]; !taken || end <= height {
				return lane
			}
		}
	}
	return mostLanes * sign1(from)
}

func sign1(v int) int {
	if v < 0 {
		return -1
	}
	return 1
}

// window chooses the heights that are drawn: all of them, or, where that is
// too much, the ends and those around forks, the longest branches first.
func (t *tree) window() {
	if t.spec.X.fixed() {
		t.parts = []part{t.rangePart()}
		return
	}
	top := slices.Max(t.height)
	if t.Last > 0 {
		t.parts = []part{{from: max(top-t.Last+1, 0), to: top}}
		return
	}
	room := int(t.room() / blockRoom)
	if top+1 <= room {
		t.parts = []part{{from: 0, to: top}}
		return
	}
	want := [][2]int{{0, 1}, {max(top-2, 0), top}}
	columns := func(list [][2]int) int {
		sum := 0
		for _, w := range list {
			sum += w[1] - w[0] + 1
		}
		return sum + (len(list)-1)*3
	}
	// Winning blocks of the whole chain are one height each: a fork is a range
	// of heights with blocks beside them.
	include := func(heights [2]int, room int) {
		if more := unite(append(slices.Clone(want), heights)); columns(more) <= room {
			want = more
		}
	}
	for _, heights := range t.labelRanges() {
		include(heights, room)
	}
	for i, heights := range t.forkRanges(top) {
		if i == 0 { // the longest fork is worth smaller blocks
			include(heights, 2*room)
		} else {
			include(heights, room)
		}
	}
	for _, w := range unite(want) {
		t.parts = append(t.parts, part{from: w[0], to: w[1]})
	}
}

// forkRanges are the ranges of heights with blocks beside the winning branch
// and one block before, the longest first and of equal ones the latest.
func (t *tree) forkRanges(top int) (list [][2]int) {
	beside := make([]bool, top+1)
	for i := range t.Blocks {
		beside[t.height[i]] = beside[t.height[i]] || !t.winning[i]
	}
	for h := 0; h <= top; h++ {
		if !beside[h] {
			continue
		}
		k := h
		for k < top && beside[k+1] {
			k++
		}
		list = append(list, [2]int{max(h-1, 0), min(k+1, top)})
		h = k
	}
	slices.SortStableFunc(list, func(a, b [2]int) int { return cmp.Or(cmp.Compare(b[1]-b[0], a[1]-a[0]), cmp.Compare(b[0], a[0])) })
	return list
}

// unite sorts ranges and joins those that touch or have one height between.
func unite(list [][2]int) (out [][2]int) {
	slices.SortFunc(list, func(a, b [2]int) int { return cmp.Compare(a[0], b[0]) })
	for _, r := range list {
		if n := len(out); n > 0 && r[0] <= out[n-1][1]+2 {
			out[n-1][1] = max(out[n-1][1], r[1])
		} else {
			out = append(out, r)
		}
	}
	return out
}

func (t *tree) room() draw.Length {
	w, _ := t.spec.size()
	return w - 2*margin - 30
}

// spread places the parts side by side and counts what lies between them.
func (t *tree) spread() {
	t.shown = make([]bool, len(t.Blocks))
	for k := range t.parts {
		t.parts[k].start = -1
	}
	for i, h := range t.height {
		if !t.inRange(i) {
			continue
		}
		k := t.partOf(h)
		p := &t.parts[min(k, len(t.parts)-1)]
		if h < p.from {
			p.folded++
			if !t.winning[i] {
				p.forks++
			}
			continue
		}
		t.shown[i] = true
		t.seen = append(t.seen, i)
		at := t.Blocks[i].At
		if p.start < 0 || at < p.start {
			p.start = at
		}
		p.end = max(p.end, at)
		t.low, t.high = min(t.low, t.lane[i]), max(t.high, t.lane[i])
	}
	if t.ByTime {
		t.parts[0].start, t.parts[0].end = t.spec.X.window(t.parts[0].start, t.parts[0].end)
	}
	sum := draw.Length(0)
	for k := range t.parts {
		p := &t.parts[k]
		p.width = draw.Length(p.to - p.from + 1)
		sum += p.width
	}
	left := draw.Length(0)
	for k := range t.parts {
		t.parts[k].left, t.parts[k].width = left/sum, t.parts[k].width/sum
		left += t.parts[k].width * sum
	}
}

// partOf is the part that a height is in, or the one after it.
func (t *tree) partOf(height int) int {
	k, _ := slices.BinarySearchFunc(t.parts, height, func(p part, h int) int { return cmp.Compare(p.to, h) })
	return k
}

// at is the middle of a block in a box.
func (t *tree) at(i int, box draw.Rectangle) draw.Point {
	lanes := draw.Length(t.high - t.low + 1)
	return draw.Point{X: t.x(i, box), Y: box.Min.Y + box.Size().Y*(draw.Length(t.lane[i]-t.low)+0.5)/lanes}
}

// drawnParent is the nearest block below that is drawn, or -1.
func (t *tree) drawnParent(i int) int {
	p := t.parent[i]
	for p >= 0 && !t.shown[p] {
		p = t.parent[p]
	}
	return p
}

func (t *tree) wanted() draw.Length {
	lane := laneRoom
	if len(t.labelled()) > 0 {
		lane += 30
	}
	return min(lane*draw.Length(t.high-t.low+1)+58, 520) + t.spec.X.noteRoom()
}
