package draw

import (
	"image/color"
	"math"
	"strings"
)

// Alignment says which part of a text is at the point where it is written: 0 is
// its left or lower edge, −1 its right or upper one.
type Alignment float64

// The alignments, across and upright.
const (
	XLeft, XCenter, XRight Alignment = 0, -0.5, -1
	YBottom, YCenter, YTop Alignment = 0, -0.5, -1
)

// TextStyle is how a text looks, in Liberation Sans or a font of the same widths.
type TextStyle struct {
	Size           Length
	Bold           bool
	Color          color.Color
	XAlign, YAlign Alignment
	Upright        bool // written from bottom to top
}

// What Liberation Sans measures, as shares of its size.
const (
	ascent  = 0.905
	descent = 0.212
	lineGap = 0.033
)

// Width is that of the text's longest line.
func (s TextStyle) Width(text string) (width Length) {
	for line := range strings.SplitSeq(text, "\n") {
		units := 0
		for _, r := range line {
			units += advance(r, s.Bold)
		}
		width = max(width, s.Size*Length(units)/unitsPerEm)
	}
	return width
}

// Height is that of all lines.
func (s TextStyle) Height(text string) Length {
	lines := Length(1 + strings.Count(text, "\n"))
	return s.Size * (lines*(ascent+descent) + (lines-1)*lineGap)
}

// Box is what a text covers that is written at 0, 0.
func (s TextStyle) Box(text string) Rectangle {
	w, h := s.Width(text), s.Height(text)
	low := Point{Length(s.XAlign) * w, Length(s.YAlign)*h - s.Size*(descent+lineGap)}
	high := low.Add(Point{w, h})
	if s.Upright {
		return Rectangle{Point{-high.Y, low.X}, Point{-low.Y, high.X}}
	}
	return Rectangle{low, high}
}

// lines calls write for each line, with how far its baseline is above the point
// where the text is written.
func (s TextStyle) lines(text string, write func(line string, up Length)) {
	list := strings.Split(text, "\n")
	for i, line := range list {
		if line != "" {
			write(line, s.Height(text)*Length(s.YAlign)+s.Size*Length(float64(len(list)-i)-ascent))
		}
	}
}

// Turn is the text's rotation in radians.
func (s TextStyle) Turn() float64 {
	if s.Upright {
		return math.Pi / 2
	}
	return 0
}
