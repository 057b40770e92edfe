package live

import (
	"fmt"
	"strings"
)

// Advice is what the static forms of a live output tell a reader whose front end has none of
// our renderers. Its first line says what is missing, and its second how to get it.
type Advice string

const frontEnds = "use `faultline lab` or Faultline's VS Code extension."

// The advice for each kind of live output. It contains no character that is special in HTML's text.
const (
	ForControls Advice = "Controls do not work in this viewer.\nEdit the code, or " + frontEnds
	ForScene    Advice = "This viewer cannot play the scene.\nTo play it, " + frontEnds
	ForCluster  Advice = "This viewer cannot run the cluster, so there is nothing to click.\nTo play it, " + frontEnds
	ForDebugger Advice = "This viewer has no debugger.\nTo step through the run, " + frontEnds
)

func (a Advice) line() string { return strings.ReplaceAll(string(a), "\n", " ") }

// BelowText returns the text with the advice as its last line.
func (a Advice) BelowText(text string) string { return text + "\n" + a.line() }

// HTML returns the advice as a paragraph.
func (a Advice) HTML() string {
	return "<p><i>" + strings.Replace(strings.Replace(a.line(), "`", "<code>", 1), "`", "</code>", 1) + "</i></p>"
}

// The advice in a picture is inside an element that components/picture does not copy, so our
// own front ends never show it.
const adviceStart, adviceEnd = "<switch>", "</switch>"

// BelowSVG returns one of our pictures with the advice in a strip below it. It returns any other picture unchanged.
func (a Advice) BelowSVG(svg string) string {
	const size = ` width="%g" height="%g" viewBox="%g %g %g %g"`
	const strip = 38 // pixels
	start, end := strings.Index(svg, ` width="`), strings.LastIndex(svg, "</svg>")
	if start < 0 || end < start {
		return svg
	}
	var width, height, left, top, across, down float64
	rest := strings.NewReader(svg[start:end])
	if _, err := fmt.Fscanf(rest, size, &width, &height, &left, &top, &across, &down); err != nil || width <= 0 {
		return svg
	}
	scale := across / width
	missing, remedy, _ := strings.Cut(strings.ReplaceAll(string(a), "`", `"`), "\n")
	return svg[:start] + fmt.Sprintf(size, width, height+strip, left, top, across, down+float64(strip*scale)) + svg[end-rest.Len():end] +
		fmt.Sprintf(adviceStart+`<g transform="translate(%g %g) scale(%.4g)" font-size="12" text-anchor="start" fill="#444">`+
			`<rect width="%g" height="%d" fill="#f4f4f4"/><text x="8" y="16">%s</text><text x="8" y="31">%s</text></g>`+adviceEnd,
			left, top+down, scale, width, strip, missing, remedy) + svg[end:]
}

// WithoutAdvice returns a text, HTML or a picture without its advice, for a page that has our renderers.
func WithoutAdvice(form string) string {
	for _, a := range []Advice{ForControls, ForScene, ForCluster, ForDebugger} {
		form = strings.TrimSuffix(form, a.BelowText(""))
		form = strings.TrimSuffix(form, a.HTML())
	}
	if before, rest, found := strings.Cut(form, adviceStart+"<g transform="); found {
		_, after, _ := strings.Cut(rest, adviceEnd)
		return before + after
	}
	return form
}
