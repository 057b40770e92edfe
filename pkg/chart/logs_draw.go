package chart

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// logTable is a picture of logs before it is drawn.
type logTable struct {
	spec              Spec
	logs              []Log
	low, high         int // indices of the entries
	verdicts          []map[int]verdict
	conflicts, broken int
	shown             []int // the index of each column; 0 is a fold
	folded            string
	terms             []int // in the order in which they first occur
}

const (
	logRow     = draw.Length(40)
	logCell    = draw.Length(30) // how narrow a column may be
	logWide    = draw.Length(54) // and how wide
	logFold    = draw.Length(18)
	entryRoom  = draw.Length(30) // height of an entry's box
	headOfLogs = draw.Length(16)
)

// columns chooses what is shown: all indices, or, where that is too much, the
// last ones, with what all logs have alike folded first.
func (t *logTable) columns() {
	room := int((t.inner() - t.names()) / logCell)
	if t.high-t.low+1 <= room {
		for i := t.low; i <= t.high; i++ {
			t.shown = append(t.shown, i)
		}
	} else {
		t.fold(max(room-1, 4))
	}
	for _, l := range t.logs {
		for _, index := range t.shown {
			if e, is := l.at(index); is && !slices.Contains(t.terms, e.Term) {
				t.terms = append(t.terms, e.Term)
			}
		}
	}
	slices.Sort(t.terms)
}

// fold shows the last indices, and before them the first place that needs to
// be seen if it lies further back.
func (t *logTable) fold(room int) {
	odd := t.low
	for odd < t.high && t.uniform(odd) {
		odd++
	}
	from := t.high - room + 1
	if odd < from {
		half := room / 2
		t.add(max(odd-1, t.low), min(max(odd-1, t.low)+half-2, t.high))
		from = t.high - (room - half) + 1
	}
	t.add(from, t.high)
	hidden := t.high - t.low + 1
	for _, i := range t.shown {
		if i != 0 {
			hidden--
		}
	}
	differ := 0
	for i := t.low; i <= t.high; i++ {
		if !slices.Contains(t.shown, i) && !t.uniform(i) {
			differ++
		}
	}
	t.folded = fmt.Sprintf("Left out: %d indices, identical and committed on every replica.", hidden)
	if differ > 0 {
		t.folded = fmt.Sprintf("Left out: %d indices, of which %d differ or are not committed on every replica.", hidden, differ)
	}
}

func (t *logTable) add(from, to int) {
	if n := len(t.shown); n > 0 && t.shown[n-1] >= from-1 {
		from = t.shown[n-1] + 1
	} else if from > t.low {
		t.shown = append(t.shown, 0)
	}
	for i := from; i <= to; i++ {
		t.shown = append(t.shown, i)
	}
}

func (t *logTable) inner() draw.Length {
	w, _ := t.spec.size()
	return w - 2*margin
}

// names is the room for the replicas' names and roles.
func (t *logTable) names() draw.Length {
	w := draw.Length(20)
	for i, l := range t.logs {
		w = max(w, bold(labelSize, ink).Width(fit(bold(labelSize, ink), t.nameOf(i), t.inner()/4)), style(smallSize, ink).Width(clean(l.Role)))
	}
	return min(w, t.inner()/4) + 8
}

func (t *logTable) nameOf(i int) string { return called(t.logs[i].Name, "log", i) }

func (t *logTable) wanted() draw.Length { return headOfLogs + logRow*draw.Length(len(t.logs)) + 4 }

func (t *logTable) termLook(term int) int { return slices.Index(t.terms, term) }

func (t *logTable) legend() (list []entry) {
	list = append(list, entry{"committed", func(c draw.Canvas, box draw.Rectangle) {
		c.Fill(boxAt(box.Min.X+2, box.Center().Y-1.5, box.Max.X, box.Center().Y+1.5).Path(), ink)
	}})
	if slices.ContainsFunc(t.logs, func(l Log) bool { return l.Applied > 0 }) {
		list = append(list, entry{"applied", func(c draw.Canvas, box draw.Rectangle) { drawApplied(c, box.Center()) }})
	}
	sample := func(v verdict, over bool) func(draw.Canvas, draw.Rectangle) {
		return func(c draw.Canvas, box draw.Rectangle) {
			box.Min.X += 2
			drawEntry(c, shareOf(box, 0.8), lookOf(0), v, over)
		}
	}
	if slices.ContainsFunc(t.logs, func(l Log) bool {
		return slices.ContainsFunc(l.Entries, func(e LogEntry) bool { return e.Overwritten })
	}) {
		list = append(list, entry{"overwritten", sample(plainEntry, true)})
	}
	if t.conflicts > 0 {
		list = append(list, entry{"differs from a committed entry", sample(conflict, false)})
	}
	if t.broken > 0 {
		list = append(list, entry{"two different entries are committed", sample(disagree, false)})
	}
	return list
}

func drawApplied(c draw.Canvas, at draw.Point) { c.Fill(polygon(nil, at, 4, 3, pi/2), ink) }

func (t *logTable) draw(c draw.Canvas) {
	left := t.names()
	folds := 0
	for _, index := range t.shown {
		if index == 0 {
			folds++
		}
	}
	cell := min((c.Size().X-left-logFold*draw.Length(folds))/draw.Length(max(len(t.shown)-folds, 1)), logWide)
	x := make([]draw.Length, len(t.shown)+1)
	x[0] = c.Min.X + left
	for i, index := range t.shown {
		x[i+1] = x[i] + cell
		if index == 0 {
			x[i+1] = x[i] + logFold
		}
	}
	t.drawHead(c, x)
	row := min(logRow, (c.Size().Y-headOfLogs)/draw.Length(len(t.logs)))
	for i := range t.logs {
		top := c.Max.Y - headOfLogs - row*draw.Length(i)
		t.drawLog(c, i, x, top, row)
	}
}

// drawHead writes the indices above the columns.
func (t *logTable) drawHead(c draw.Canvas, x []draw.Length) {
	s := style(smallSize, soft)
	widest := s.Width(fmt.Sprint(t.high)) + 3
	step := 1
	if len(x) > 1 {
		step = every(widest, x[len(x)-1]-x[len(x)-2])
	}
	c.Write(s, draw.Point{X: c.Min.X, Y: c.Max.Y - headOfLogs + 5}, "index")
	for i, index := range t.shown {
		at := draw.Point{X: (x[i] + x[i+1]) / 2, Y: c.Max.Y - headOfLogs/2}
		if index == 0 {
			letters(c, s, at, "…")
		} else if (len(t.shown)-1-i)%step == 0 && at.X-widest/2 > c.Min.X+s.Width("index") {
			letters(c, s, at, fmt.Sprint(index))
		}
	}
}

// drawLog draws one replica's row: its name, its entries, and under them how
// far it has committed and applied.
func (t *logTable) drawLog(c draw.Canvas, i int, x []draw.Length, top, row draw.Length) {
	l := t.logs[i]
	height := min(entryRoom, row-9)
	name := bold(labelSize, ink)
	name.YAlign = draw.YCenter
	middle := top - height/2
	if role := style(smallSize, soft); l.Role != "" && height > 22 {
		role.YAlign = draw.YCenter
		c.Write(role, draw.Point{X: c.Min.X, Y: middle - 6}, fit(role, clean(l.Role), x[0]-c.Min.X-6))
		middle += 6
	}
	c.Write(name, draw.Point{X: c.Min.X, Y: middle}, fit(name, t.nameOf(i), x[0]-c.Min.X-6))
	var committed [][]draw.Point
	y := top - height - 3
	for k, index := range t.shown {
		box := boxAt(x[k]+1, top-height, x[k+1]-1, top)
		if index == 0 {
			letters(c, style(labelSize, soft), box.Center(), "…")
			if k+1 < len(t.shown) && t.shown[k+1] <= l.Committed+1 && l.Committed > 0 {
				committed = append(committed, []draw.Point{{X: x[k], Y: y}, {X: x[k+1], Y: y}})
			}
			continue
		}
		e, is := l.at(index)
		if !is {
			if index < l.first() {
				c.Stroke(shareOf(box, 0.3).Path(), stroke(dark, 0.75, 1, 2))
			}
			continue
		}
		drawEntry(c, box, lookOf(t.termLook(e.Term)), t.verdicts[i][index], e.Overwritten)
		t.drawWords(c, box, e)
		c.Tell(box.Path(), clean(fmt.Sprintf("%s, entry %d, term %d: %s%s", l.title(i), index, e.Term, e.Command, t.remark(i, index))))
		if index <= l.Committed {
			committed = append(committed, []draw.Point{{X: x[k], Y: y}, {X: x[k+1], Y: y}})
		}
		if index == l.Applied {
			drawApplied(c, draw.Point{X: box.Center().X, Y: y - 3.5})
		}
	}
	c.Stroke(draw.Lines(committed...), stroke(ink, 2.4))
}

// drawWords writes an entry's term, and below it the command where it fits.
func (t *logTable) drawWords(c draw.Canvas, box draw.Rectangle, e LogEntry) {
	term, command := bold(tickSize, ink), style(smallSize, ink)
	text := fit(command, clean(e.Command), box.Size().X-3)
	number := fit(term, fmt.Sprint(e.Term), box.Size().X-2)
	if text == "" || box.Size().Y < 22 {
		letters(c, term, box.Center(), number)
		return
	}
	at := box.Center()
	letters(c, term, draw.Point{X: at.X, Y: at.Y + box.Size().Y*0.22}, number)
	letters(c, command, draw.Point{X: at.X, Y: at.Y - box.Size().Y*0.22}, text)
}

// drawEntry draws the box of an entry.
func drawEntry(c draw.Canvas, box draw.Rectangle, l look, v verdict, overwritten bool) {
	fill := pale(l.colour, 0.22)
	line := stroke(l.colour, 0.9)
	if overwritten {
		fill, line = white, stroke(middle, 0.9, 2.5, 2)
	}
	c.Fill(box.Path(), fill)
	if v == conflict {
		hatch(c, stroke(pale(vermillion, 0.5), 0.6), []draw.Rectangle{box})
	}
	if v != plainEntry {
		line = stroke(vermillion, 1.4)
	}
	c.Stroke(box.Path(), line)
	switch {
	case v == disagree:
		side := min(7, box.Size().X/3) // the cross stays in a corner, clear of the text
		box = boxAt(box.Max.X-2-side, box.Max.Y-2-side, box.Max.X-2, box.Max.Y-2)
		c.Stroke(draw.Lines([]draw.Point{box.Min, box.Max}, []draw.Point{{X: box.Min.X, Y: box.Max.Y}, {X: box.Max.X, Y: box.Min.Y}}), stroke(vermillion, 1.6))
	case overwritten:
		y := box.Center().Y
		c.StrokeLine(stroke(soft, 1), box.Min.X, y, box.Max.X, y)
	}
}
