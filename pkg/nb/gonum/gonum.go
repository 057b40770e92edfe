// Package gonum shows a plot of gonum.org/v1/plot in a notebook's cell. It is
// separate from package nb so that other cells do not link the library.
// Importing it sets gonum's default fonts and colours to those of the course.
package gonum

import (
	"errors"
	"fmt"
	"html"
	"strings"

	"github.com/janpfeifer/gonb/gonbui/protocol"
	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/nb"
)

// mimePicture selects the renderer of our own pictures, which adds zoom and the
// dark theme, and also works in a notebook that is not trusted. Its content is a JSON
// object, whose optional field "narrow" holds a second SVG for phones.
const mimePicture protocol.MIMEType = "application/vnd.faultline.chart+json"

// corrections make a browser draw gonum's SVG as gonum draws its PNG: an image fills
// its rectangle, a text keeps its spaces, and the corners of a line are round.
var corrections = strings.NewReplacer(
	"<image ", `<image preserveAspectRatio="none" `,
	`style="font-family:`, `style="white-space:pre;font-family:`,
	`style="fill:none;`, `style="stroke-linejoin:round;fill:none;`,
)

// fallbackFonts adds fonts with the same character widths as those that gonum
// lays the text out in, which many computers do not have.
var fallbackFonts = strings.NewReplacer(
	"font-family:Liberation Serif;", "font-family:Liberation Serif,Times New Roman,serif;",
	"font-family:Liberation Sans;", "font-family:Liberation Sans,Arial,sans-serif;",
	"font-family:Liberation Mono;", "font-family:Liberation Mono,Courier New,monospace;",
)

// Show shows a plot as SVG. The size is either left out, for 6 by 4 inches, or
// given as a width and a height:
//
//	gonum.Show(p, 4*vg.Inch, 3*vg.Inch)
//
// What the author has not set follows the course's theme. The legend stands beside the data,
// and further lines of the title become a note. Boxes and the legend's lines and points get
// colours, which they keep if the plot is saved afterwards. If the author has styled any
// series, none gets a colour. Gonum's own tickers write 1000000 instead of 1e+06.
//
// The output also holds a narrower layout for phones, if all texts fit into it.
//
// If the plot cannot be drawn, Show shows the error and ends the program, as
// [nb.Show] does.
func Show(p *plot.Plot, size ...vg.Length) {
	out, err := output(p, size)
	if err != nil {
		nb.Show(chart.Failed(fmt.Errorf("gonum.Show: %w", err)))
		return
	}
	out.Show()
}

func output(p *plot.Plot, size []vg.Length) (nb.Output, error) {
	if len(size) == 0 {
		size = []vg.Length{6 * vg.Inch, 4 * vg.Inch}
	}
	switch {
	case p == nil:
		return nil, errors.New("the plot is nil: make one with plot.New()")
	case len(size) != 2 || !(size[0] >= vg.Inch/4 && size[1] >= vg.Inch/4):
		return nil, errors.New("give a width and a height of at least a quarter of an inch, with their unit, as in gonum.Show(p, 4*vg.Inch, 3*vg.Inch)")
	}
	wide := newCanvas(size[0], size[1])
	drawThemed(*p, draw.New(wide))
	title, _, _ := strings.Cut(p.Title.Text, "\n")
	text := describe(p)
	var forPhones []byte
	if narrow, ok := drawNarrow(*p, wide); ok {
		picture := svgOf(narrow, title, text)
		forPhones = []byte(picture[strings.Index(picture, "<svg "):])
	}
	return nb.Output{
		protocol.MIMEImageSVG:  svgOf(wide, title, text),
		protocol.MIMETextPlain: text,
		mimePicture:            live.PictureMark(forPhones),
	}, nil
}

// svgOf returns a canvas as a document, with a title and a description for screen readers.
func svgOf(c *canvas, title, description string) string {
	var svg strings.Builder
	c.WriteTo(&svg) // a Builder cannot fail
	labels := fmt.Sprintf("<title>%s</title><desc>%s</desc>\n", html.EscapeString(title), html.EscapeString(description))
	picture := corrections.Replace(fallbackFonts.Replace(c.withTextLengths(svg.String())))
	picture = strings.Replace(picture, "<svg ", `<svg role="img" `, 1)
	return strings.Replace(picture, "<g ", labels+"<g ", 1)
}
