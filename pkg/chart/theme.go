package chart

import (
	"image/color"
	"math"
	"sort"
	"strings"
	"unicode"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// The theme is the one place that says how charts look, whoever draws them:
// colours, dashes, markers, sizes.

var (
	blue       = palette[0]
	vermillion = palette[1]
	green      = palette[2]
	purple     = palette[3]
	orange     = palette[4]
	sky        = palette[5]
	black      = palette[6]

	ink       = color.RGBA{0x22, 0x22, 0x22, 0xff}
	soft      = color.RGBA{0x55, 0x55, 0x55, 0xff}
	white     = color.RGBA{0xff, 0xff, 0xff, 0xff}
	grid      = color.RGBA{0xe4, 0xe4, 0xe4, 0xff}
	deepGreen = color.RGBA{0x00, 0x6b, 0x4f, 0xff}
	deepRed   = color.RGBA{0xb8, 0x3c, 0x00, 0xff} // vermillion is too light for text
	shade     = color.RGBA{0xee, 0xee, 0xee, 0xff}
	dark      = color.RGBA{0xd0, 0xd0, 0xd0, 0xff}
	middle    = color.RGBA{0x99, 0x99, 0x99, 0xff}
)

var palette = hues.Series

var dashes = [][]draw.Length{nil, {6, 3}, {2, 2}, {8, 3, 2, 3}, {4, 2}, {1, 2}, {10, 4}}

const (
	defaultWidth  = 640 // pixels
	defaultHeight = 400
	pixel         = draw.Pixel
	margin        = draw.Length(8)

	titleSize = draw.Length(12)
	labelSize = draw.Length(10)
	tickSize  = draw.Length(9)
	smallSize = draw.Length(8)

	lineWidth = draw.Length(1.5)
	bandShare = 0.22 // of a band's colour, the rest is the ground's
)

// pixels is a length in whole pixels, as pages measure.
func pixels(v draw.Length) int { return int(math.Round(float64(v / pixel))) }

// card fills a picture's ground: white, with round corners, so that on a dark
// page the picture is a card with room around what it shows, and on a white
// one nothing but what it shows.
func card(c draw.Canvas) {
	c.Fill(rounded(c.Rectangle, 6), white)
}

// rounded is a box with round corners.
func rounded(b draw.Rectangle, radius draw.Length) (p draw.Path) {
	corners := []draw.Point{{X: b.Max.X - radius, Y: b.Min.Y + radius}, {X: b.Max.X - radius, Y: b.Max.Y - radius},
		{X: b.Min.X + radius, Y: b.Max.Y - radius}, {X: b.Min.X + radius, Y: b.Min.Y + radius}}
	p.Move(draw.Point{X: b.Min.X + radius, Y: b.Min.Y})
	for i, at := range corners {
		p.Arc(at, radius, -math.Pi/2+float64(i)*math.Pi/2, math.Pi/2)
	}
	p.Close()
	return p
}

func style(size draw.Length, c color.Color) draw.TextStyle {
	return draw.TextStyle{Size: size, Color: c}
}

func bold(size draw.Length, c color.Color) draw.TextStyle {
	return draw.TextStyle{Size: size, Color: c, Bold: true}
}

func stroke(c color.Color, width draw.Length, dash ...draw.Length) draw.LineStyle {
	return draw.LineStyle{Color: c, Width: width, Dashes: dash}
}

// pale mixes a colour with white; part is how much of the colour stays.
func pale(c color.RGBA, part float64) color.RGBA {
	mix := func(v uint8) uint8 { return uint8(255 - part*(255-float64(v)) + 0.5) }
	return color.RGBA{mix(c.R), mix(c.G), mix(c.B), 0xff}
}

// bandColour returns the translucent colour of a band, through which other bands show.
func bandColour(c color.RGBA) color.Color {
	return color.NRGBA{c.R, c.G, c.B, uint8(math.Round(255 * bandShare))}
}

// clean makes any string safe to draw: one line, valid, no control characters.
func clean(s string) string {
	s = strings.ToValidUTF8(s, "\uFFFD")
	return strings.Join(strings.FieldsFunc(s, func(r rune) bool {
		return unicode.IsSpace(r) || !unicode.IsPrint(r)
	}), " ")
}

// wrap breaks a sentence into at most max lines of at most width; the last one
// is cut short where that is not enough.
func wrap(s draw.TextStyle, sentence string, width draw.Length, max int) []string {
	var lines []string
	line := ""
	for _, word := range strings.Fields(clean(sentence)) {
		switch {
		case line == "":
			line = word
		case s.Width(line+" "+word) <= width:
			line += " " + word
		default:
			lines = append(lines, line)
			line = word
		}
	}
	if line != "" {
		lines = append(lines, line)
	}
	if len(lines) > max {
		lines[max-1] = strings.Join(lines[max-1:], " ")
		lines = lines[:max]
	}
	for i := range lines {
		lines[i] = fit(s, lines[i], width)
	}
	return lines
}

// fit cuts a text to a width, with an ellipsis where it was cut.
func fit(s draw.TextStyle, t string, width draw.Length) string {
	if s.Width(t) <= width {
		return t
	}
	runes := []rune(t)
	short := func(n int) string { return strings.TrimSpace(string(runes[:n])) + "…" }
	n := sort.Search(len(runes), func(n int) bool { return s.Width(short(n)) > width }) - 1
	if n < 1 {
		return ""
	}
	return short(n)
}

// writeOnWhite writes a text on a white ground, so that lines do not run through it.
func writeOnWhite(c draw.Canvas, s draw.TextStyle, at draw.Point, t string) {
	if t == "" {
		return
	}
	box := s.Box(t).Add(at)
	box.Min.X, box.Max.X = box.Min.X-1, box.Max.X+1
	c.Fill(box.Path(), white)
	c.Write(s, at, t)
}
