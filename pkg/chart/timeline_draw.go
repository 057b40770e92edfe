package chart

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

func (l *timeline) sheet(legend []entry) sheet {
	return sheet{spec: l.spec, legend: legend, height: l.wanted(), body: l.draw}
}

// legend returns one entry for each look that the given states have.
func (l *timeline) legend(states []string) (list []entry) {
	var looks []stateLook
	names := map[stateLook][]string{}
	for _, state := range states {
		look, name := l.looks[state], cmp.Or(clean(state), "no name")
		if slices.ContainsFunc(states, func(other string) bool { return other != state && l.kindOf(other) == l.kindOf(state) }) {
			name = clean(l.kindOf(state))
		}
		if names[look] == nil {
			looks = append(looks, look)
		}
		if !slices.Contains(names[look], name) {
			names[look] = append(names[look], name)
		}
	}
	for _, look := range looks {
		list = append(list, entry{strings.Join(names[look], " or "), func(c draw.Canvas, box draw.Rectangle) {
			box.Min.X += 2
			look.paint(c, []draw.Rectangle{shareOf(box, look.height)})
		}})
	}
	if l.crowded() {
		list = append(list, entry{"many changes", func(c draw.Canvas, box draw.Rectangle) {
			box.Min.X += 2
			many(c, []draw.Rectangle{shareOf(box, 0.4)})
		}})
	}
	return list
}

// shareOf is the middle part of a box, by height.
func shareOf(box draw.Rectangle, part draw.Length) draw.Rectangle {
	y, h := box.Center().Y, box.Size().Y*part/2
	box.Min.Y, box.Max.Y = y-h, y+h
	return box
}

const (
	stateRow   = draw.Length(24)
	tallRow    = draw.Length(36) // has room for labels of two lines
	momentRow  = draw.Length(11)
	spanBudget = 700 // bars that a picture has at most
)

func (l *timeline) wanted() draw.Length {
	row := min(l.row, 560/draw.Length(len(l.names)))
	return row*draw.Length(len(l.names)) + l.head() + l.spec.X.noteRoom() + 36
}

// head is the room for the moments' texts: a line each, up to four.
func (l *timeline) head() draw.Length { return momentRow * draw.Length(min(len(l.moments), 4)) }

// bar is a span where it is drawn; state "" stands for several changes in one
// place.
type bar struct {
	text  string // in words
	state string
	box   draw.Rectangle

	isOutcome bool // it is the last decision of its process
}

// crowded tells whether spans are too many to be drawn one by one.
func (l *timeline) crowded() bool { return len(l.spans) > spanBudget }

func (l *timeline) drawRows(c draw.Canvas) timeRows {
	return drawRows(draw.Crop(c, 0, -l.column, 0, 0), l.spec.X, l.names, l.head(), l.from, l.to,
		func(top, height, i draw.Length) draw.Length { return top - height*(i+0.5) })
}

func (l *timeline) draw(c draw.Canvas) {
	rows := l.drawRows(c)
	l.drawMoments(c, rows.box, rows.x) // behind the bars, so that no line crosses their words
	groups := map[string][]draw.Rectangle{}
	bars := l.bars(rows.box, rows.height, rows.x)
	for _, b := range bars {
		groups[b.state] = append(groups[b.state], b.box)
		if b.text != "" {
			c.Tell(b.box.Path(), clean(b.text))
		}
	}
	for _, state := range l.states {
		l.looks[state].paint(c, groups[state])
	}
	if l.crowded() {
		many(c, groups[manyStates])
	}
	l.drawLabels(c, bars, rows.box.Max.X)
}

// manyStates is the state of a place where there are several.
const manyStates = "\x00many"

// bars lays out the spans. Too many spans are put on a grid of places: one with
// a single state has that, any other is drawn as many changes.
func (l *timeline) bars(box draw.Rectangle, row draw.Length, x func(time.Duration) draw.Length) (list []bar) {
	at := func(name string, from, to draw.Length, part draw.Length) draw.Rectangle {
		top := box.Max.Y - row*draw.Length(slices.Index(l.names, name))
		return shareOf(boxAt(from, top-row, to, top), part)
	}
	if !l.crowded() {
		outcomes := l.outcomes()
		for _, s := range l.spans {
			text := fmt.Sprintf("%s: %s from %v to %v (%v)", s.Name, s.State, s.From, s.To, s.To-s.From)
			from, to := l.visible(s)
			box := at(s.Name, x(from), max(x(to), x(from)+0.5), l.looks[s.State].height)
			list = append(list, bar{text, s.State, box, s == outcomes[s.Name]})
		}
		return list
	}
	places := max(spanBudget/len(l.names), 8)
	for _, name := range l.names {
		cells := make([]string, places)
		for _, s := range l.spans {
			if s.Name != name {
				continue
			}
			share := func(t time.Duration) float64 { return float64(t-l.from) / float64(l.to-l.from) * float64(places) }
			from, to := l.visible(s)
			first, last := int(share(from)), min(int(share(to)), places-1)
			for i := min(first, places-1); i <= last; i++ {
				if cells[i] == "" {
					cells[i] = s.State
				} else if cells[i] != s.State {
					cells[i] = manyStates
				}
			}
		}
		for i := 0; i < places; {
			k := i
			for k < places && cells[k] == cells[i] {
				k++
			}
			if cells[i] != "" {
				w := box.Size().X / draw.Length(places)
				look := l.looks[cells[i]]
				list = append(list, bar{"", cells[i], at(name, box.Min.X+w*draw.Length(i), box.Min.X+w*draw.Length(k), cmp.Or(look.height, 0.4)), false})
			}
			i = k
		}
	}
	return list
}

func (k stateLook) paint(c draw.Canvas, boxes []draw.Rectangle) {
	var path draw.Path
	for _, b := range boxes {
		path = append(path, b.Path()...)
	}
	fill := pale(k.colour, 0.25)
	if k.full {
		fill = k.colour
	}
	c.Fill(path, fill)
	if k.hatched && len(boxes) <= 100 {
		hatch(c, stroke(k.colour, 0.75), boxes)
	}
	line := stroke(k.colour, 0.75)
	if k.dashed {
		line = stroke(k.colour, 0.75, 2, 1.5)
	}
	if k.held {
		line.Width = 2
	}
	c.Stroke(path, line)
}

// many draws a place with many changes.
func many(c draw.Canvas, boxes []draw.Rectangle) {
	var path draw.Path
	for _, b := range boxes {
		path = append(path, b.Path()...)
	}
	c.Fill(path, dark)
	c.Stroke(path, stroke(soft, 0.5, 1, 1))
}

// drawMoments draws a dashed line at each moment, its text above all rows.
func (l *timeline) drawMoments(c draw.Canvas, box draw.Rectangle, x func(time.Duration) draw.Length) {
	s := style(smallSize, ink)
	var lines [][]draw.Point
	for i, m := range l.moments {
		if m.At < l.from || m.At > l.to {
			continue
		}
		at, top := x(m.At), box.Max.Y
		if i < 4 {
			top += l.spec.X.noteRoom() + momentRow*draw.Length(min(len(l.moments), 4)-i)
			text := fit(s, clean(m.Text), box.Size().X/2)
			from := min(at+3, box.Max.X-s.Width(text))
			c.Write(s, draw.Point{X: from, Y: top - momentRow + 2}, text)
			if from < at+3 {
				top -= momentRow
			}
		}
		lines = append(lines, []draw.Point{{X: at, Y: box.Min.Y}, {X: at, Y: top}})
	}
	c.Stroke(draw.Lines(lines...), stroke(ink, 0.9, 4, 3))
}
