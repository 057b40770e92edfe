package chart

import "github.com/faultline-go/faultline/pkg/internal/viewer/draw"

// sheet is a picture without a plot's axes: under the usual title and legend
// and above the usual note it has a body with a layout of its own.
type sheet struct {
	spec   Spec
	legend []entry
	height draw.Length // what the body needs; not asked where Spec gives a Height
	body   func(draw.Canvas)
}

func (s sheet) border() border {
	b := s.spec.border(2, 5, 3, s.legend)
	if len(b.notes) > 0 {
		b.below += 2
	}
	return b
}

// picture fixes the size: the height is that of the content unless asked for.
func (s sheet) picture(text string) *Picture {
	w, h := s.spec.size()
	if s.spec.Height == 0 {
		b := s.border()
		h = min(max(s.height+b.above+b.below, 120), 1600*pixel)
	}
	return &Picture{title: clean(s.spec.Title), text: clean(text), width: w, height: h, paint: s.draw}
}

func (s sheet) draw(c draw.Canvas) {
	card(c)
	b := s.border()
	b.writeTitle(c)
	b.writeNote(c)
	b.drawLegend(c)
	s.body(draw.Crop(c, margin, -margin, b.below, -b.above))
}

// letters writes a text with its middle at a point.
func letters(c draw.Canvas, s draw.TextStyle, at draw.Point, t string) {
	s.XAlign, s.YAlign = draw.XCenter, draw.YCenter
	c.Write(s, at, t)
}

// widthOf is the room that the widest of some names takes, at most most.
func widthOf(s draw.TextStyle, names []string, most draw.Length) (w draw.Length) {
	for _, name := range names {
		w = max(w, s.Width(clean(name)))
	}
	return min(w, most)
}

// boxAt is the rectangle between two corners.
func boxAt(x1, y1, x2, y2 draw.Length) draw.Rectangle {
	return draw.Rectangle{Min: draw.Point{X: min(x1, x2), Y: min(y1, y2)}, Max: draw.Point{X: max(x1, x2), Y: max(y1, y2)}}
}

// border is what stands around a picture: the title and the legend above it,
// and the note below.
type border struct {
	titles, notes []string
	legend        []place
	key           draw.Length // height of the legend
	above, below  draw.Length // the room that they take, with the margin
}

// mostLines doubles a limit on the lines of a text if the picture is laid out for a phone.
func mostLines(usual int, width draw.Length) int {
	if pixels(width) == phoneWidth {
		return 2 * usual
	}
	return usual
}

// border has at most so many lines of each, at the usual width.
func (s Spec) border(titles, rows, notes int, legend []entry) border {
	w, _ := s.size()
	titles, rows, notes = mostLines(titles, w), mostLines(rows, w), mostLines(notes, w)
	w -= 2 * margin
	b := border{above: margin, below: margin}
	b.titles = wrap(bold(titleSize, ink), s.Title, w, titles)
	b.notes = wrap(style(smallSize, soft), s.Note, w, notes)
	b.legend, b.key = arrange(fitEntries(legend, w, rows), w)
	if n := len(b.titles); n > 0 {
		b.above += titleLead*draw.Length(n) + 4
	}
	if b.key > 0 {
		b.above += b.key + 6
	}
	if n := len(b.notes); n > 0 {
		b.below += noteLead*draw.Length(n) + 4
	}
	return b
}

func (b border) writeTitle(c draw.Canvas) {
	s := bold(titleSize, ink)
	s.YAlign = draw.YTop
	for i, line := range b.titles {
		c.Write(s, draw.Point{X: c.Min.X + margin, Y: c.Max.Y - margin - titleLead*draw.Length(i)}, line)
	}
}

func (b border) writeNote(c draw.Canvas) {
	for i, line := range b.notes {
		c.Write(style(smallSize, soft), draw.Point{X: c.Min.X + margin, Y: c.Min.Y + margin + noteLead*draw.Length(len(b.notes)-1-i) + 1}, line)
	}
}

func (b border) drawLegend(c draw.Canvas) {
	drawKeys(c, b.legend, draw.Point{X: c.Min.X + margin, Y: c.Max.Y - b.above + b.key + 6})
}
