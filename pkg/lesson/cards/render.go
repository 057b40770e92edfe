package cards

import (
	"fmt"
	"html"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// Lengths are in points.
const (
	width      = 500 * draw.Pixel
	margin     = draw.Length(8)
	padding    = draw.Length(4)  // between a card's text and its border
	gap        = draw.Length(10) // between linked cards; other cards are closer
	maxStretch = draw.Length(70) // how much wider than its text a column may become
	leading    = 1.3             // the distance between lines, relative to the font size

	titleSize, nameSize, cardSize, noteSize draw.Length = 12, 11, 10.5, 9
)

const ink, soft = "#222", "#555"

// styles gives the fill and the border of each colour.
var styles = map[string][2]string{
	"":       {"#f2f2f2", "#999"},
	"grey":   {"#f2f2f2", "#999"},
	"blue":   {"#cfe6f5", "#0072b2"},
	"orange": {"#fde3b4", "#d57e00"},
	"green":  {"#cfeee2", "#009e73"},
	"red":    {"#fad2d2", "#c02828"},
}

// grid is the horizontal layout that all rows share.
type grid struct {
	columns   []draw.Length
	gap, size draw.Length // size is the font size of the cards
}

// newGrid makes each column as wide as its widest text and divides the remaining width
// evenly. If the texts do not fit, everything shrinks by the same factor.
func newGrid(rows []Row) grid {
	g := grid{gap: gap / 2, size: cardSize}
	for _, row := range rows {
		if row.Linked {
			g.gap = gap
		}
		for i, card := range row.Cards {
			if i == len(g.columns) {
				g.columns = append(g.columns, 0)
			}
			for n, line := range strings.Split(card.Text, "\n") {
				g.columns[i] = max(g.columns[i], draw.TextStyle{Size: cardSize, Bold: n == 0}.Width(line)+2*padding)
			}
		}
	}
	const available = width - 2*margin
	needed := -g.gap
	for _, column := range g.columns {
		needed += column + g.gap
	}
	if needed > available {
		scale := available / needed
		g.gap, g.size = g.gap*scale, g.size*scale
		for i := range g.columns {
			g.columns[i] *= scale
		}
		return g
	}
	for i := range g.columns {
		g.columns[i] += min((available-needed)/draw.Length(len(g.columns)), maxStretch)
	}
	return g
}

// page writes SVG elements from top to bottom. It does not use draw.SVG, whose general
// paths would make a picture of many cards three times as large.
type page struct {
	strings.Builder
	y draw.Length // the top of the free space
}

// render returns the picture as an SVG document.
func render(title, note, description string, rows []Row) string {
	p, g := &page{y: margin}, newGrid(rows)
	p.paragraph(draw.TextStyle{Size: titleSize, Bold: true}, ink, title)
	for _, row := range rows {
		p.y += margin
		p.paragraph(draw.TextStyle{Size: nameSize}, ink, row.Name)
		p.row(g, row)
	}
	p.y += margin
	p.paragraph(draw.TextStyle{Size: noteSize}, soft, note)
	height := p.y + margin/2
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" width="%.0f" height="%.0f" viewBox="0 0 %.0[3]f %.0[4]f" role="img" `+
		`style="max-width:100%%;height:auto" font-family="%s" text-rendering="geometricPrecision"><title>%s</title><desc>%s</desc>`+
		`<rect width="%.0[3]f" height="%.0[4]f" fill="#fff"/>%[8]s</svg>`,
		width/draw.Pixel, height/draw.Pixel, width, height, draw.Fonts, html.EscapeString(title), html.EscapeString(description), p.String())
}

// text writes one line, whose baseline is at y.
func (p *page) text(x, y draw.Length, bold bool, line string) {
	weight := ""
	if bold {
		weight = ` font-weight="bold"`
	}
	fmt.Fprintf(p, `<text x="%.0f" y="%.0f"%s>%s</text>`, x, y, weight, html.EscapeString(line))
}

// paragraph writes a text, wrapped to the width of the page.
func (p *page) paragraph(s draw.TextStyle, color, text string) {
	fmt.Fprintf(p, `<g font-size="%g" fill="%s">`, s.Size, color)
	for words := strings.Fields(text); len(words) > 0; {
		n := 1
		for n < len(words) && s.Width(strings.Join(words[:n+1], " ")) <= width-2*margin {
			n++
		}
		p.text(margin, p.y+s.Size, s.Bold, strings.Join(words[:n], " "))
		p.y, words = p.y+leading*s.Size, words[n:]
	}
	p.WriteString("</g>")
}

// row draws the cards of a row, all with the same height.
func (p *page) row(g grid, row Row) {
	lines := 1
	for _, card := range row.Cards {
		lines = max(lines, 1+strings.Count(card.Text, "\n"))
	}
	top, height := p.y+padding, draw.Length(lines)*leading*g.size+3*padding
	x, middle := margin, top+height/2
	fmt.Fprintf(p, `<g font-size="%.1f" fill="%s" text-anchor="middle">`, g.size, ink)
	for i, card := range row.Cards {
		style := styles[card.Color]
		fmt.Fprintf(p, `<rect x="%.0f" y="%.0f" width="%.0f" height="%.0f" fill="%s" stroke="%s"/>`, x, top, g.columns[i], height, style[0], style[1])
		texts := strings.Split(card.Text, "\n")
		for n, text := range texts {
			offset := draw.Length(n) - draw.Length(len(texts)-1)/2
			p.text(x+g.columns[i]/2, middle+(leading*offset+0.35)*g.size, n == 0, text)
		}
		if row.Linked && i > 0 {
			fmt.Fprintf(p, `<path d="M%.1f %.0fl%.1f 4v-8z"/>`, x-0.85*g.gap, middle, 0.7*g.gap)
		}
		x += g.columns[i] + g.gap
	}
	p.WriteString("</g>")
	p.y = top + height
}
