package chart

import (
	"image"
	"image/color"
	"strings"
	"unicode"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

const (
	// phoneWidth is the width in pixels at which a phone shows even the smallest text with 9 pixels.
	phoneWidth = 400
	// mostNarrowFlights is the number of messages beyond which a narrow diagram is a tangle.
	mostNarrowFlights = 60
)

func init() {
	live.NarrowSVG = func(picture any) []byte {
		svg, _ := picture.(*Picture).narrowed().SVG() // nil if there is none
		return svg
	}
}

// redrawnBy lets a picture be laid out again, by a function that gets its Spec with the width of a phone.
func (p *Picture) redrawnBy(spec Spec, redraw func(Spec) *Picture) *Picture {
	spec.Width = phoneWidth
	p.forPhone = func() *Picture { return redraw(spec) }
	return p
}

// narrowed returns the picture laid out for a phone. It returns nil if the picture fits a phone
// as it is, or if the narrow layout would say less or be harder to read.
func (p *Picture) narrowed() *Picture {
	if p.forPhone == nil || pixels(p.width) <= narrowWidth {
		return nil
	}
	narrow := p.forPhone()
	// The descriptions also differ if the caller has changed the data meanwhile.
	if narrow.Err() != nil || narrow.text != p.text {
		return nil
	}
	before, after := p.lettering(), narrow.lettering()
	if p.repeatsLabels {
		for word := range before.words {
			before.words[word] = 1
		}
	}
	if !after.keepsWordsOf(before) || after.shapes < before.shapes || after.collisions() > before.collisions() {
		return nil
	}
	return narrow
}

// lettering is a Surface that keeps only the texts, and counts the shapes that they describe.
type lettering struct {
	bounds draw.Rectangle
	boxes  []draw.Rectangle
	words  map[string]int // how often each is written
	shapes int            // that have a tooltip, such as blocks and messages
	ticks  int            // numbers of the size that axes use, which are not among the words
}

func (p *Picture) lettering() *lettering {
	l := &lettering{bounds: boxAt(0, 0, p.width, p.height), words: map[string]int{}}
	p.paintOn(l)
	return l
}

func (*lettering) Fill(draw.Path, color.Color)       {}
func (*lettering) Stroke(draw.Path, draw.LineStyle)  {}
func (*lettering) Image(draw.Rectangle, image.Image) {}
func (l *lettering) Tip(draw.Tip)                    { l.shapes++ }

func (l *lettering) Text(at draw.Point, up draw.Length, style draw.TextStyle, line string) {
	const capitals = 0.72 // their share of the font size
	width := style.Width(line)
	left := draw.Length(style.XAlign) * width
	box := boxAt(left, up, left+width, up+capitals*style.Size)
	if style.Upright {
		box = boxAt(-box.Max.Y, box.Min.X, -box.Min.Y, box.Max.X)
	}
	l.boxes = append(l.boxes, box.Add(at))
	if style.Size == tickSize && !strings.ContainsFunc(line, unicode.IsLetter) {
		l.ticks++
		return
	}
	for word := range strings.FieldsSeq(line) {
		l.words[word]++
	}
}

// keepsWordsOf reports whether every word of another picture is written as often. Axes may have fewer numbers.
func (l *lettering) keepsWordsOf(other *lettering) bool {
	for word, count := range other.words {
		if l.words[word] < count {
			return false
		}
	}
	return 3*l.ticks >= other.ticks
}

// collisions counts the texts that leave the picture, and the pairs of texts that overlap.
func (l *lettering) collisions() (count int) {
	for i, a := range l.boxes {
		if !isNear(l.bounds, a.Min) || !isNear(l.bounds, a.Max) {
			count++
		}
		for _, b := range l.boxes[:i] {
			if a.Min.X < b.Max.X && b.Min.X < a.Max.X && a.Min.Y < b.Max.Y && b.Min.Y < a.Max.Y {
				count++
			}
		}
	}
	return count
}
