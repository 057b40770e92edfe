package draw

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"html"
	"image"
	"image/color"
	"image/png"
	"math"
	"strconv"
	"strings"
)

// SVG is a surface that writes down what is drawn as the elements of an SVG
// document. Coordinates are rounded to a tenth of a point: small files, and no
// last digit that differs between machines.
type SVG struct {
	Width, Height Length
	// Pages is how many pages wide it is. More than 1: it keeps its width, and a
	// page is scrolled. Up to 1: it shrinks to the page.
	Pages float64
	// Unbounded says that the drawing grows with its data. Its size then takes no room from the tips.
	Unbounded bool
	body      bytes.Buffer
	tips      []string
}

const (
	// fontFamily is what to take where Liberation Sans is not there: Arial and
	// Helvetica have the same widths.
	fontFamily = "Liberation Sans,Arial,Helvetica,sans-serif"
	// mostBytes is the size up to which a document gets tips.
	mostBytes = 59_000
)

// Document is the picture with a title and a description for screen readers.
// Tips stand last, so that nothing lies over them.
func (s *SVG) Document(title, description string) []byte {
	var out bytes.Buffer
	fits := "100%"
	if s.Pages > 1 {
		fits = "none"
	}
	fmt.Fprintf(&out, `<svg xmlns="http://www.w3.org/2000/svg" width="%.0f" height="%.0f" viewBox="0 0 %s %s" role="img" style="max-width:%s;height:auto" font-family="%s" text-rendering="geometricPrecision">`,
		s.Width/Pixel, s.Height/Pixel, number(s.Width), number(s.Height), fits, fontFamily)
	fmt.Fprintf(&out, "<title>%s</title><desc>%s</desc>\n%s", html.EscapeString(title), html.EscapeString(description), s.body.Bytes())
	if len(s.tips) > 0 {
		out.WriteString(`<g class="tips" fill-opacity="0" stroke-opacity="0">` + "\n")
		limit := int(mostBytes * max(s.Pages, 1))
		if s.Unbounded {
			limit += out.Len()
		}
		for _, tip := range s.tips {
			if out.Len()+len(tip) < limit {
				out.WriteString(tip)
			}
		}
		out.WriteString("</g>\n")
	}
	out.WriteString("</svg>\n")
	return out.Bytes()
}

// Fill implements Surface.
func (s *SVG) Fill(path Path, colour color.Color) {
	fmt.Fprintf(&s.body, `<path d="%s"%s/>`+"\n", s.data(path), paint("fill", colour))
}

// Stroke implements Surface.
func (s *SVG) Stroke(path Path, style LineStyle) {
	dashes := ""
	if len(style.Dashes) > 0 {
		var list []string
		for _, d := range style.Dashes {
			list = append(list, number(d))
		}
		dashes = ` stroke-dasharray="` + strings.Join(list, " ") + `"`
	}
	fmt.Fprintf(&s.body, `<path d="%s" fill="none"%s stroke-width="%.3g"%s/>`+"\n", s.data(path), paint("stroke", style.Color), style.Width, dashes)
}

// Text implements Surface. A text says how long it is, so that it keeps
// to its room in any font.
func (s *SVG) Text(at Point, up Length, style TextStyle, line string) {
	x, y := number(at.X), number(s.Height-at.Y)
	fmt.Fprintf(&s.body, `<text x="%s" y="%s" font-size="%s"%s`, x, number(s.Height-at.Y-up), number(style.Size), paint("fill", style.Color))
	if style.Bold {
		s.body.WriteString(` font-weight="bold"`)
	}
	if anchor := map[Alignment]string{XCenter: "middle", XRight: "end"}[style.XAlign]; anchor != "" {
		fmt.Fprintf(&s.body, ` text-anchor="%s"`, anchor)
	}
	if len(line) > 1 {
		fmt.Fprintf(&s.body, ` textLength="%s" lengthAdjust="spacingAndGlyphs"`, number(style.Width(line)))
	}
	if style.Upright {
		fmt.Fprintf(&s.body, ` transform="rotate(-90 %s %s)"`, x, y)
	}
	fmt.Fprintf(&s.body, ">%s</text>\n", html.EscapeString(line))
}

// Image implements Surface.
func (s *SVG) Image(box Rectangle, img image.Image) {
	var data bytes.Buffer
	if err := png.Encode(&data, img); err != nil {
		panic(fmt.Sprintf("draw: encode an image: %v", err)) // no image of ours is empty or too large
	}
	fmt.Fprintf(&s.body, `<image x="%s" y="%s" width="%s" height="%s" preserveAspectRatio="none" href="data:image/png;base64,%s"/>`+"\n",
		number(box.Min.X), number(s.Height-box.Max.Y), number(box.Size().X), number(box.Size().Y), base64.StdEncoding.EncodeToString(data.Bytes()))
}

// Tip implements Surface.
func (s *SVG) Tip(t Tip) {
	look, moments := "", ""
	if t.Line {
		look = ` fill="none" stroke="#000" stroke-width="6"`
	}
	if t.Field {
		look = ` data-field=""`
	}
	if len(t.Colors) > 0 {
		list := make([]string, len(t.Colors))
		for i, c := range t.Colors {
			if c != nil {
				r, g, b, _ := c.RGBA()
				list[i] = fmt.Sprintf("#%02x%02x%02x", r>>8, g>>8, b>>8)
			}
		}
		look += ` data-colors="` + strings.Join(list, ",") + `"`
	}
	if t.From.Order > 0 {
		moments = fmt.Sprintf(` data-from="%d %d"`, t.From.Process, t.From.Order)
	}
	if t.To.Order > 0 {
		moments += fmt.Sprintf(` data-to="%d %d"`, t.To.Process, t.To.Order)
	}
	s.tips = append(s.tips, fmt.Sprintf(`<path d="%s"%s%s><title>%s</title></path>`+"\n", s.data(t.Shape), look, moments, html.EscapeString(t.Text)))
}

// paint is an attribute with a colour, and one with its opacity.
func paint(name string, colour color.Color) string {
	c := color.NRGBAModel.Convert(colour).(color.NRGBA)
	text := fmt.Sprintf(` %s="#%02x%02x%02x"`, name, c.R, c.G, c.B)
	if c.A < 0xff {
		text += fmt.Sprintf(` %s-opacity="%.2g"`, name, float64(c.A)/0xff)
	}
	return text
}

// number is a coordinate as SVG has it.
func number(v Length) string {
	return strconv.FormatFloat(math.Round(float64(v)*10)/10+0, 'f', -1, 64) // plus 0: never −0
}

// data is a path as SVG has it, with Y growing downwards.
func (s *SVG) data(path Path) string {
	var out strings.Builder
	last := ""
	at := func(p Point) string { return number(p.X) + " " + number(s.Height-p.Y) }
	line := func(p Point) {
		if to := at(p); to != last {
			out.WriteString("L" + to)
			last = to
		}
	}
	for _, step := range path {
		switch step.Kind {
		case Move:
			last = at(step.To)
			out.WriteString("M" + last)
		case Line:
			line(step.To)
		case Curve:
			last = at(step.To)
			out.WriteString("C" + at(step.Control[0]) + " " + at(step.Control[1]) + " " + last)
		case Arc:
			line(step.At(step.Start))
			parts := 1 + int(math.Abs(step.Angle)/3.2) // one arc cannot end where it begins
			for range parts {
				step.Start += step.Angle / float64(parts)
				last = at(step.At(step.Start))
				fmt.Fprintf(&out, "A%s %[1]s 0 0 %d %s", number(step.Radius), map[bool]int{true: 1}[step.Angle < 0], last)
			}
		case Close:
			out.WriteString("Z")
			last = ""
		}
	}
	return out.String()
}
