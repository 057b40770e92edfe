package palette

import (
	"image/color"
	"slices"
	"strings"
	"unicode"
)

// Series lists the colours of a chart's series, whichever library draws it. Okabe and Ito
// chose them for readers with any common form of colour blindness. Their yellow is too
// pale for lines on white, and is left out. Unlike Styles, they are not meant for text.
var Series = []color.RGBA{
	{0x00, 0x72, 0xb2, 0xff}, // blue
	{0xd5, 0x5e, 0x00, 0xff}, // vermillion
	{0x00, 0x9e, 0x73, 0xff}, // green
	{0xcc, 0x79, 0xa7, 0xff}, // purple
	{0xe6, 0x9f, 0x00, 0xff}, // orange
	{0x56, 0xb4, 0xe9, 0xff}, // sky blue
	{0x22, 0x22, 0x22, 0xff}, // black
}

// algorithms has the owner of each colour of Series.
var algorithms = []string{"paxos", "raft", "pbft", "tendermint", "hotstuff", "casper", "nakamoto"}

// OfAlgorithm returns the colour of the first consensus algorithm that a text names.
func OfAlgorithm(text string) (c color.RGBA, ok bool) {
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.IsLetter(r) }) {
		if i := slices.Index(algorithms, strings.ToLower(word)); i >= 0 {
			return Series[i], true
		}
	}
	return c, false
}

// OfSeries returns a colour for each name. The first series that names a colour or an algorithm
// gets that colour, and the others get the unused colours in order.
func OfSeries(names []string) []color.RGBA {
	colours, free := make([]color.RGBA, len(names)), slices.Clone(Series)
	for i, name := range names {
		if named, ok := Mentioned(name); ok && !slices.Contains(colours, named.Color) {
			colours[i] = named.Color
			similar := closestSeries(named.Color)
			free = slices.DeleteFunc(free, func(c color.RGBA) bool { return c == similar })
			continue
		}
		c, _ := OfAlgorithm(name)
		if k := slices.Index(free, c); k >= 0 {
			colours[i], free = c, slices.Delete(free, k, k+1)
		}
	}
	for i := range colours {
		if len(free) == 0 {
			free = Series
		}
		if colours[i] == (color.RGBA{}) {
			colours[i], free = free[0], free[1:]
		}
	}
	return colours
}

// closestSeries returns the colour in Series that is most easily mistaken for c.
func closestSeries(c color.RGBA) color.RGBA {
	distance := func(other color.RGBA) int {
		r, g, b := int(c.R)-int(other.R), int(c.G)-int(other.G), int(c.B)-int(other.B)
		return r*r + g*g + b*b
	}
	return slices.MinFunc(Series, func(a, b color.RGBA) int { return distance(a) - distance(b) })
}
