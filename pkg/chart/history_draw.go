package chart

import (
	"cmp"
	"image/color"
	"slices"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// historyKind is how an operation looks.
type historyKind int

const (
	historyWrite historyKind = iota
	historyRead
	historyOther
	historyKinds
)

var historyLooks = [historyKinds]struct {
	name       string
	fill, line color.RGBA
}{
	{"write", pale(blue, 0.3), blue},
	{"read", white, soft},
	{"operation", pale(orange, 0.3), orange},
}

func (h *history) kind(i int) historyKind {
	switch h.ops[i].Input.(type) {
	case check.Write:
		return historyWrite
	case check.Read:
		return historyRead
	}
	return historyOther
}

const (
	historyRowHeight = draw.Length(27)
	historyBar       = 0.5 // of a row; above it is room for a label
	sentenceLead     = draw.Length(13)
)

func (h *history) legend() (list []entry) {
	used := [historyKinds]bool{}
	pending := false
	for i, o := range h.ops {
		used[h.kind(i)] = true
		pending = pending || o.Pending
	}
	key := func(box draw.Rectangle) draw.Rectangle {
		box.Min.X += 2
		return shareOf(box, 0.9)
	}
	for k, is := range used {
		if is {
			look := historyLooks[k]
			list = append(list, entry{look.name, func(c draw.Canvas, box draw.Rectangle) {
				c.Fill(key(box).Path(), look.fill)
				c.Stroke(key(box).Path(), stroke(look.line, 0.9))
			}})
		}
	}
	if pending {
		list = append(list, entry{"never answered", func(c draw.Canvas, box draw.Rectangle) {
			c.Stroke(openBox(nil, key(box)), stroke(soft, 0.9, 2, 1.5))
		}})
	}
	if h.verdict.Offending >= 0 && h.verdict.Outcome == check.Violated {
		list = append(list, entry{"violation", func(c draw.Canvas, box draw.Rectangle) {
			box.Max.X -= 5
			h.drawWrong(c, key(box))
		}})
	}
	return list
}

// openBox appends an outline without the right edge.
func openBox(path draw.Path, b draw.Rectangle) draw.Path {
	path.Move(draw.Point{X: b.Max.X, Y: b.Max.Y})
	path.Line(draw.Point{X: b.Min.X, Y: b.Max.Y})
	path.Line(b.Min)
	path.Line(draw.Point{X: b.Max.X, Y: b.Min.Y})
	return path
}

func (h *history) lines() []string {
	w, _ := h.spec.size()
	lines := wrap(style(labelSize, ink), h.sentence(), w-2*margin-14, mostLines(3, w))
	if h.whole > 0 {
		lines = append(lines, wrap(style(labelSize, ink), h.excerptNote(), w-2*margin-14, mostLines(2, w))...)
	}
	return lines
}

func (h *history) wanted() draw.Length {
	row := min(historyRowHeight, 900/draw.Length(len(h.rows)))
	return row*draw.Length(len(h.rows)) + h.head() + 38
}

func (h *history) head() draw.Length {
	if n := len(h.lines()); n > 0 {
		return sentenceLead*draw.Length(n) + 6
	}
	return 0
}

func (h *history) draw(c draw.Canvas) {
	h.drawSentence(c)
	rows := drawRows(c, h.spec.X, convert.All(h.rows, historyRow.name), h.head(), h.from, h.to,
		func(top, height, i draw.Length) draw.Length { return top - height*(i+1-historyBar/2) + 2.5 })
	bars := make([]draw.Rectangle, len(h.ops))
	for i, o := range h.ops {
		top, from, to := rows.box.Max.Y-rows.height*draw.Length(h.row[i]), rows.x(max(o.Invoked, h.from)), rows.box.Max.X
		if !o.Pending {
			to = max(rows.x(min(max(o.Returned, h.from), h.to)), from+1.5)
		}
		bars[i] = boxAt(from, top-rows.height+3, to, top-rows.height*(1-historyBar)+2)
	}
	h.drawBars(c, bars)
	h.drawLabels(c, rows.box, bars)
}

func (h *history) drawSentence(c draw.Canvas) {
	s := style(labelSize, ink)
	for i, line := range h.lines() {
		y := c.Max.Y - sentenceLead*draw.Length(i+1) + 3
		if i == 0 { // like a key, the mark comes before its text, so that a page can keep both in view
			h.drawVerdictMark(c, draw.Point{X: c.Min.X + 5, Y: y + 3.5})
		}
		c.Write(s, draw.Point{X: c.Min.X + 14, Y: y}, line)
	}
}

func (h *history) drawVerdictMark(c draw.Canvas, at draw.Point) {
	switch h.verdict.Outcome {
	case check.Holds:
		c.Stroke(draw.Lines([]draw.Point{{X: at.X - 4, Y: at.Y}, {X: at.X - 1, Y: at.Y - 3.5}, {X: at.X + 4, Y: at.Y + 4}}), stroke(deepGreen, 2))
	case check.Violated:
		drawCross(c, at, 3.5)
	default:
		c.Stroke(disc(nil, at, 3.5), stroke(soft, 1.5))
	}
}

func drawCross(c draw.Canvas, at draw.Point, r draw.Length) {
	c.Stroke(draw.Lines([]draw.Point{{X: at.X - r, Y: at.Y - r}, {X: at.X + r, Y: at.Y + r}}, []draw.Point{{X: at.X - r, Y: at.Y + r}, {X: at.X + r, Y: at.Y - r}}), stroke(vermillion, 2))
}

// drawWrong marks an operation by a thick outline and a cross at its end.
func (h *history) drawWrong(c draw.Canvas, b draw.Rectangle) {
	c.Stroke(b.Path(), stroke(vermillion, 2.2))
	drawCross(c, draw.Point{X: b.Max.X, Y: b.Min.Y}, 3.5)
}

func (h *history) drawBars(c draw.Canvas, bars []draw.Rectangle) {
	var whole, open [historyKinds]draw.Path
	for i, b := range bars {
		k := h.kind(i)
		c.Tell(b.Path(), clean(h.label(i)+" · "+check.Say(h.ops[i])))
		if h.ops[i].Pending {
			open[k] = openBox(open[k], b)
		} else {
			whole[k] = append(whole[k], b.Path()...)
		}
	}
	for k, look := range historyLooks {
		c.Fill(whole[k], look.fill)
		c.Stroke(whole[k], stroke(look.line, 0.9))
		c.Stroke(open[k], stroke(look.line, 0.9, 2, 1.5))
	}
	if i := h.verdict.Offending; i >= 0 && h.verdict.Outcome == check.Violated {
		h.drawWrong(c, bars[i])
	}
}

// drawLabels writes each label into its bar or, where that is too short,
// above it. If another label is there, it stands after the bar, where there is room.
func (h *history) drawLabels(c draw.Canvas, box draw.Rectangle, bars []draw.Rectangle) {
	s := style(smallSize, ink)
	above := map[int]draw.Length{} // where the last label above each row's bars ended
	after := map[int]draw.Length{} // likewise beside them, because several bars can end at the same place
	order := upTo(len(bars))
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(bars[a].Min.X, bars[b].Min.X) })
	for _, i := range order {
		b, text, row := bars[i], h.label(i), h.row[i]
		w := s.Width(text)
		if b.Size().Y < smallSize+1 || text == "" {
			continue
		}
		if w+6 < b.Size().X {
			at := draw.Point{X: b.Min.X + 3, Y: b.Center().Y - 0.36*smallSize}
			c.Write(s, at, text)
			continue
		}
		from := min(b.Min.X, box.Max.X-w)
		if free, taken := above[row]; from < box.Min.X || taken && from < free+3 {
			end := b.Max.X + w + 6
			inTheWay := func(k int) bool { return k != i && h.row[k] == row && bars[k].Max.X > b.Max.X && bars[k].Min.X < end }
			if after[row] <= b.Max.X && end <= box.Max.X && !slices.ContainsFunc(order, inTheWay) {
				c.Write(s, draw.Point{X: b.Max.X + 3, Y: b.Center().Y - 0.36*smallSize}, text)
				after[row] = end
			}
			continue
		}
		c.Write(s, draw.Point{X: from, Y: b.Max.Y + 2}, text)
		above[row] = from + w
	}
}
