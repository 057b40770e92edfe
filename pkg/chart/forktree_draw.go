package chart

import (
	"cmp"
	"fmt"
	"image/color"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

func (t *tree) legend() (list []entry) {
	kinds := map[string]bool{}
	for i := range t.Blocks {
		kinds[t.statusOf(i)] = true
	}
	for _, k := range []struct{ name, label string }{
		{"winning", "winning branch"}, {"replaced", "was winning, then replaced"}, {"stale", "stale"},
	} {
		if len(t.Heads) > 0 {
			k.label = headWords[k.name]
		}
		if kinds[k.name] && (len(t.Heads) == 0 || k.name != "winning") {
			list = append(list, entry{k.label, func(c draw.Canvas, box draw.Rectangle) {
				at := box.Center()
				c.StrokeLine(branchPen(k.name), box.Min.X, at.Y, box.Max.X, at.Y)
				drawBlock(c, around(at, 5, 5), white, k.name)
			}})
		}
	}
	return slices.Concat(list, t.minerLegend(), t.finalityLegend())
}

func branchPen(kind string) draw.LineStyle {
	if kind == "winning" {
		return stroke(ink, 2.4)
	}
	return stroke(soft, 0.9, 3, 2)
}

// drawBlock draws a block's box: filled with a colour, and framed by what became of it.
func drawBlock(c draw.Canvas, box draw.Rectangle, fill color.RGBA, kind string) {
	c.Fill(box.Path(), fill)
	switch kind {
	case "winning":
		c.Stroke(box.Path(), stroke(ink, 1.7))
	case "replaced":
		hatch(c, stroke(soft, 0.6), []draw.Rectangle{box})
		c.Stroke(box.Path(), stroke(ink, 0.8))
	default:
		c.Stroke(box.Path(), stroke(soft, 0.8, 2, 1.5))
	}
}

func (t *tree) draw(c draw.Canvas) {
	box := c.Rectangle
	box.Min.X, box.Max.X = box.Min.X+4, box.Max.X-4
	box.Min.Y += 34
	box.Max.Y -= t.spec.X.noteRoom()
	annotateAbove(c, box, t.spec.X, func(v float64) draw.Length { return t.xOfNumber(v, box) })
	c.Max.Y = box.Max.Y // so that no label of a block covers that of a span
	box.Max.Y -= 16
	half := t.blockSize(box)
	for _, winning := range []bool{false, true} {
		t.drawLinks(c, box, half, winning)
	}
	b := &board{frame: c.Rectangle}
	fills := t.minerFills()
	tiny := len(t.seen) > 260
	for _, i := range t.seen {
		at := t.at(i, box)
		own := around(at, half, half)
		alone := b.free(own)
		b.taken = append(b.taken, own)
		fill, finality := fills[t.Blocks[i].Miner], t.finalityOf(i)
		if finality != nil {
			fill = finality.fill
		}
		drawBlock(c, own, fill, t.statusOf(i))
		c.Tell(own.Path(), t.say(i))
		s := style(smallSize, ink)
		if finality != nil && finality.letter != "" {
			letters(c, bold(min(labelSize, 2*half), finality.ink), at, finality.letter)
		} else if id := clean(t.Blocks[i].ID); alone && !tiny && !t.ByTime && s.Width(id) < 2*half-2 && half > 6 {
			letters(c, s, at, id)
		}
	}
	t.drawAxis(c, box)
	t.drawFolds(c, box, b)
	t.drawLabels(c, box, half, b)
	t.drawReorgs(c, box, half, b)
}

// blockSize is half the side of a block's box.
func (t *tree) blockSize(box draw.Rectangle) draw.Length {
	row := box.Size().Y / draw.Length(t.high-t.low+1)
	columns := 0
	for _, p := range t.parts {
		columns += p.to - p.from + 1
	}
	column := (box.Size().X - foldRoom*draw.Length(len(t.parts)-1)) / draw.Length(columns)
	if t.ByTime {
		column *= 0.7
	}
	return clampLength(min(row*0.34, column*0.36), 1.5, 10)
}

// drawLinks joins blocks with their parents: along the parent's lane, and then
// over to the child's.
func (t *tree) drawLinks(c draw.Canvas, box draw.Rectangle, half draw.Length, winning bool) {
	var lines [][]draw.Point
	for _, i := range t.seen {
		p := t.drawnParent(i)
		if (t.statusOf(i) == "winning") != winning || p < 0 {
			continue
		}
		from, to := t.at(p, box), t.at(i, box)
		if from.Y == to.Y {
			lines = append(lines, []draw.Point{{X: from.X + half, Y: from.Y}, {X: to.X - half, Y: to.Y}})
			continue
		}
		knee := min(max(from.X+half, to.X-half-6), to.X)
		lines = append(lines, []draw.Point{{X: from.X, Y: from.Y}, {X: knee, Y: to.Y}, {X: to.X - half, Y: to.Y}})
	}
	kind := "stale"
	if winning {
		kind = "winning"
	}
	c.Stroke(draw.Lines(lines...), branchPen(kind))
}

// drawFolds writes into each gap what is left out.
func (t *tree) drawFolds(c draw.Canvas, box draw.Rectangle, b *board) {
	s := style(smallSize, soft)
	s.XAlign = draw.XCenter
	for k := 1; k < len(t.parts); k++ {
		p := t.parts[k]
		inner := box.Size().X - foldRoom*draw.Length(len(t.parts)-1)
		middle := box.Min.X + inner*p.left + foldRoom*(draw.Length(k)-0.5)
		y := box.Min.Y + box.Size().Y*(draw.Length(-t.low)+0.5)/draw.Length(t.high-t.low+1)
		c.Fill(boxAt(middle-6, y-4, middle+6, y+4).Path(), white)
		letters(c, bold(labelSize, ink), draw.Point{X: middle, Y: y + 2}, "…")
		lines := []string{wording.Count(p.folded-p.forks, "block")}
		if p.forks > 0 {
			lines = append(lines, fmt.Sprintf("%d in forks", p.forks))
		}
		for i, line := range lines {
			line = fit(s, line, foldRoom)
			at := draw.Point{X: middle, Y: y - 12 - draw.Length(i)*1.2*smallSize}
			c.Write(s, at, line)
			b.taken = append(b.taken, boxAt(middle-foldRoom/2, at.Y-2, middle+foldRoom/2, at.Y+smallSize))
		}
	}
}

// drawReorgs writes at each block with which a branch took the lead how many
// blocks it replaced, where there is room.
func (t *tree) drawReorgs(c draw.Canvas, box draw.Rectangle, half draw.Length, b *board) {
	s := style(smallSize, deepRed)
	for _, r := range t.reorgs {
		if !t.shown[r.block] {
			continue
		}
		at := t.at(r.block, box)
		text := fmt.Sprintf("replaces %d", r.depth)
		w := s.Width(text)
		var spots []draw.Point
		for _, dx := range []draw.Length{-w / 2, -half, half - w} {
			spots = append(spots, draw.Point{X: at.X + dx, Y: at.Y + half + 5}, draw.Point{X: at.X + dx, Y: at.Y - half - 5 - smallSize})
		}
		if spot, found := b.write(c, s, text, spots, 0, 0); found {
			c.Fill(polygon(nil, draw.Point{X: at.X, Y: at.Y + (half+2.5)*sideOf(spot.Y > at.Y)}, 2.5, 3, -pi/2*float64(sideOf(spot.Y > at.Y))), vermillion)
		}
	}
}

func sideOf(above bool) draw.Length {
	if above {
		return 1
	}
	return -1
}

// drawAxis writes heights or times under the blocks.
func (t *tree) drawAxis(c draw.Canvas, box draw.Rectangle) {
	s := style(tickSize, ink)
	s.XAlign, s.YAlign = draw.XCenter, draw.YTop
	inner := box.Size().X - foldRoom*draw.Length(len(t.parts)-1)
	unit := t.spec.X.shownUnit(t.parts[len(t.parts)-1].end)
	free := c.Min.X - 4
	for k, p := range t.parts {
		left := box.Min.X + inner*p.left + foldRoom*draw.Length(k)
		right := left + inner*p.width
		c.StrokeLine(stroke(soft, 0.75), left, box.Min.Y, right, box.Min.Y)
		write := func(x draw.Length, label string) {
			if half := s.Width(label) / 2; x-half > free+4 && x+half < c.Max.X+margin {
				c.StrokeLine(stroke(soft, 0.75), x, box.Min.Y, x, box.Min.Y-3)
				c.Write(s, draw.Point{X: x, Y: box.Min.Y - 5}, label)
				free = x + half
			}
		}
		if !t.ByTime {
			for h := p.from; h <= p.to; h++ {
				write(left+(right-left)*draw.Length((float64(h-p.from)+0.5)/float64(p.to-p.from+1)), fmt.Sprint(h))
			}
			continue
		}
		low, high := float64(p.start)/unit.size, float64(p.end)/unit.size
		if high <= low {
			write((left+right)/2, fmt.Sprintf("%.4g", low))
			continue
		}
		if right-left < 70 {
			write(left+(right-left)*0.04, fmt.Sprintf("%.4g", low))
			continue
		}
		for _, tick := range (linearTicks{}).Ticks(low, high) {
			write(left+(right-left)*draw.Length(0.04+0.92*(tick.Value-low)/(high-low)), tick.Label)
		}
	}
	name := cmp.Or(t.spec.X.name(), "height")
	if t.ByTime {
		name = timeLabel(t.spec.X, unit.name)
	}
	s.YAlign = draw.YBottom
	c.Write(s, draw.Point{X: box.Center().X, Y: c.Min.Y + 1}, fit(s, name, box.Size().X))
}
