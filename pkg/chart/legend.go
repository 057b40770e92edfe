package chart

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// entry is one line of a legend: a label and how to draw its key into a box.
type entry struct {
	label string
	key   func(c draw.Canvas, box draw.Rectangle)
}

const (
	keyWidth  = draw.Length(24)
	legendRow = draw.Length(14)
)

// place is an entry with the lower left corner of its key.
type place struct {
	entry
	at draw.Point
}

// arrange sets entries in rows that fit a width; at is relative to the top
// left corner. height is that of all rows.
func arrange(entries []entry, width draw.Length) (places []place, height draw.Length) {
	s := style(tickSize, ink)
	x, row := draw.Length(0), draw.Length(1)
	for _, e := range entries {
		e.label = fit(s, clean(e.label), width-keyWidth-5)
		w := keyWidth + 5 + s.Width(e.label)
		if x > 0 && x+w > width {
			x, row = 0, row+1
		}
		places = append(places, place{e, draw.Point{X: x, Y: -row * legendRow}})
		x += w + 14
	}
	if len(places) == 0 {
		return nil, 0
	}
	return places, row * legendRow
}

// fitEntries are as many entries as fit in some rows, and a last one that says how
// many more there are.
func fitEntries(entries []entry, width draw.Length, rows int) []entry {
	for n := len(entries); n > 0; n-- {
		list := entries[:n:n]
		if n < len(entries) {
			list = append(list, entry{fmt.Sprintf("and %d more", len(entries)-n), func(draw.Canvas, draw.Rectangle) {}})
		}
		if _, height := arrange(list, width); height <= legendRow*draw.Length(rows)+0.1 {
			return list
		}
	}
	return nil
}

func drawKeys(c draw.Canvas, places []place, origin draw.Point) {
	s := style(tickSize, ink)
	s.YAlign = draw.YCenter
	for _, p := range places {
		at := origin.Add(p.at)
		p.key(c, draw.Rectangle{Min: at, Max: draw.Point{X: at.X + keyWidth, Y: at.Y + legendRow}})
		c.Write(s, draw.Point{X: at.X + keyWidth + 5, Y: at.Y + legendRow/2}, p.label)
	}
}
