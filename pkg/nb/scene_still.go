package nb

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strings"
)

// This file draws scenes for viewers that run no scripts, such as GitHub.

func stillOf(height int, label, shapes string) string {
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" width="560" viewBox="0 0 560 %d" role="img" aria-label="%s" font-family="sans-serif" font-size="14" text-anchor="middle">`+
		`<rect width="560" height="%[1]d" fill="#f6f4ee"/>%[3]s</svg>`, height, html.EscapeString(label), shapes)
}

func textAt(x, y float64, text string) string {
	return fmt.Sprintf(`<text x="%.0f" y="%.0f">%s</text>`, x, y, html.EscapeString(text))
}

// still draws the actors where they stand.
func still(title string, cast []Actor) string {
	var outlines, texts string
	for _, a := range cast {
		x, y := 5.6*a.X, 2*a.Y
		if a.Kind == "line" || slices.Contains(shapes, a.Kind) {
			continue
		}
		switch a.Kind {
		case "sign":
			texts += textAt(x, y+5, cmp.Or(a.Says, a.Name))
			continue
		case "person", "general":
			outlines += fmt.Sprintf("M%.0f %.0fa13 15 0 0 1 26 0zm13-15a8 8 0 1 1 1 0", x-13, y+15)
		case "", "miner", "phone", "bank":
			outlines += fmt.Sprintf("M%.0f %.0fh34v24h-34zm9 30h16", x-17, y-15)
		}
		if a.Name != "" {
			texts += textAt(x, y+31, a.Name)
		}
	}
	return stillOf(200, title, `<path fill="#fff" stroke="#222" d="`+outlines+`"/>`+texts)
}

// still draws the bars or the first line.
func (c *guessChart) still() string {
	x, y := func(share float64) float64 { return 90 + 440*share }, func(share float64) float64 { return 190 - 150*share }
	var path strings.Builder
	texts := textAt(280, 20, c.YLabel) + textAt(280, 230, c.XLabel)
	for _, t := range c.YTicks {
		texts += textAt(45, y(t.At)+5, t.Text)
	}
	for i, t := range c.XTicks {
		texts += textAt(x(t.At), 210, t.Text)
		if c.Bars != nil {
			fmt.Fprintf(&path, "M%.0f 190V%.0fh40V190", x(t.At)-20, y(c.Bars[i].At))
		}
	}
	if c.Lines != nil {
		path.WriteString("M")
		for _, p := range c.Lines[0].Points {
			fmt.Fprintf(&path, "%.0f %.0f ", x(p[0]), y(p[1]))
		}
	}
	return stillOf(240, c.Outcome.Text, `<path fill="none" stroke="#0a63b0" stroke-width="3" d="`+path.String()+`"/>`+texts)
}
