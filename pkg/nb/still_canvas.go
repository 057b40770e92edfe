package nb

import (
	"fmt"
	"html"
	"regexp"
	"strings"
)

const (
	stillInk  = "#223"
	stillGrey = "#556"
	stillGood = "#163"
	stillBad  = "#b12"
)

var stillColours = map[string]string{"ochre": "#950", "blue": "#06b", "magenta": "#a28", "purple": "#64c", "red": "#c12"}

// stillPaints has a brighter shade of each colour, for drawings.
var stillPaints = map[string]string{"#950": "#ea4", "#06b": "#6ae", "#a28": "#e7b", "#64c": "#a9e", "#c12": "#e33"}

// canvas is a still picture while it is drawn. Its texts lie above everything else.
type canvas struct {
	stageLayout
	colours       map[string]string // by word
	shapes, texts strings.Builder
}

func (c *canvas) svg(label, ground string) string {
	return fmt.Sprintf(`<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' width='%[1]d' style='max-width:100%%;height:auto' role='img' aria-label='%[3]s' `+
		`font-family='sans-serif' font-size='%d' text-anchor='middle'><path d='M0 0h%[1]dv%[2]dH0' fill='%[5]s'/><g stroke='%s' fill='#fff'>%s</g>%s</svg>`,
		c.Width, c.Height, html.EscapeString(label), c.Font, ground, stillInk, &c.shapes, &c.texts)
}

func (c *canvas) rect(x, y, width, height, radius int, style string) {
	fmt.Fprintf(&c.shapes, "<rect x='%d' y='%d' width='%d' height='%d' rx='%d'%s/>", x-width/2, y-height/2, width, height, radius, style)
}

// write centres lines of text on a point, or as near to it as the edges of the picture allow.
func (c *canvas) write(x, y int, colour string, lines ...string) {
	x, y = c.inside(x, y, c.textWidth(strings.Join(lines, "\n")), len(lines)*c.lineHeight())
	if colour != "" {
		colour = " fill='" + colour + "'"
	}
	for i, line := range lines {
		baseline := y + (2*i+1-len(lines))*c.lineHeight()/2 + c.Font/3
		fmt.Fprintf(&c.texts, "<text x='%d' y='%d'%s>%s</text>", x, baseline, colour, html.EscapeString(line))
	}
}

func (c *canvas) inside(x, y, width, height int) (int, int) {
	return max(min(x, c.Width-width/2), width/2), max(min(y, c.Height-height/2), height/2)
}

// bubble writes lines in a frame.
func (c *canvas) bubble(x, y int, colour string, lines []string) {
	if len(lines) == 0 {
		return
	}
	width, height := c.textWidth(strings.Join(lines, "\n"))+gap, len(lines)*c.lineHeight()+4
	x, y = c.inside(x, y, width+2, height+2)
	c.rect(x, y, width, height, 9, "")
	c.write(x, y, colour, lines...)
}

var words = regexp.MustCompile(`[\pL\pN]+`)

// colourOf returns the colour of the first word that has one, or "".
func (c *canvas) colourOf(texts ...string) string {
	for _, word := range words.FindAllString(strings.Join(texts, " "), -1) {
		if colour := c.colours[word]; colour != "" {
			return stillColours[colour]
		}
	}
	return ""
}
