package chart

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// checkAxis says why X cannot be the axis of the blocks, if it cannot.
func (t *tree) checkAxis() error {
	x, end := t.spec.X, time.Duration(0)
	for _, b := range t.Blocks {
		end = max(end, b.At)
	}
	_, isTime := x.timeUnit()
	switch {
	case t.ByTime:
		if err := t.spec.checkTime(end); err != nil {
			return err
		}
	case isTime:
		return errors.New("axis X has a unit of time, but the blocks are placed by height: set Forks.ByTime")
	case x.Log || len(t.spec.Callouts) > 0:
		return errors.New("it has no logarithmic axis and no callouts: leave out X.Log, and use Block.Label or X.Marks")
	case x.Max-x.Min > mostBlocks:
		return fmt.Errorf("axis X goes from height %v to %v: give at most %d heights", x.Min, x.Max, mostBlocks)
	}
	switch {
	case x.fixed() && t.Last > 0:
		return errors.New("both Forks.Last and the range of X select blocks: give only one")
	case !slices.ContainsFunc(upTo(len(t.Blocks)), t.inRange):
		return fmt.Errorf("no block lies between %v and %v: widen the range of X", x.Min, x.Max)
	}
	return nil
}

// inRange reports whether a block lies within the range of X.
func (t *tree) inRange(i int) bool {
	if !t.spec.X.fixed() {
		return true
	}
	if t.ByTime {
		from, to := t.spec.X.window(0, 0)
		return from <= t.Blocks[i].At && t.Blocks[i].At <= to
	}
	return t.spec.X.Min <= float64(t.height[i]) && float64(t.height[i]) <= t.spec.X.Max
}

// rangePart returns the heights that the range of X selects.
func (t *tree) rangePart() part {
	if !t.ByTime {
		return part{from: max(int(math.Ceil(t.spec.X.Min)), 0), to: int(t.spec.X.Max)}
	}
	p := part{from: math.MaxInt}
	for i, h := range t.height {
		if t.inRange(i) {
			p.from, p.to = min(p.from, h), max(p.to, h)
		}
	}
	return p
}

// share returns how far along a part a height or a time in nanoseconds lies. The part goes from 0 to 1.
func (t *tree) share(p part, v float64) float64 {
	switch {
	case !t.ByTime:
		return (v - float64(p.from) + 0.5) / float64(p.to-p.from+1)
	case p.end > p.start:
		return 0.04 + 0.92*(v-float64(p.start))/float64(p.end-p.start)
	}
	return 0.5 + (v - float64(p.start)) // the part is a single moment
}

// xIn returns the place at a share of part k.
func (t *tree) xIn(k int, share float64, box draw.Rectangle) draw.Length {
	p := t.parts[k]
	inner := box.Size().X - foldRoom*draw.Length(len(t.parts)-1)
	left := box.Min.X + inner*p.left + foldRoom*draw.Length(k)
	return left + inner*p.width*draw.Length(share)
}

// x is where a block stands in a box.
func (t *tree) x(i int, box draw.Rectangle) draw.Length {
	k, v := t.partOf(t.height[i]), float64(t.height[i])
	if t.ByTime {
		v = float64(t.Blocks[i].At)
	}
	return t.xIn(k, t.share(t.parts[k], v), box)
}

// xOfNumber returns where a number of the X axis lies. One in a collapsed stretch lies within the gap, in proportion.
func (t *tree) xOfNumber(v float64, box draw.Rectangle) draw.Length {
	if t.ByTime {
		v = float64(t.spec.X.moment(v))
	}
	k := 0
	for k < len(t.parts)-1 && t.share(t.parts[k], v) > 1 {
		k++
	}
	share := t.share(t.parts[k], v)
	if k == 0 || share >= 0 {
		return t.xIn(k, share, box)
	}
	after, before := float64(t.parts[k-1].to), float64(t.parts[k].from)
	if t.ByTime {
		after, before = float64(t.parts[k-1].end), float64(t.parts[k].start)
	}
	return t.xIn(k-1, 1, box) + foldRoom*draw.Length((v-after)/(before-after))
}
