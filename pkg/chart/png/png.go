// Package png draws charts as PNG images. It registers itself with pkg/chart,
// which a program can do without: in a notebook, a cell that writes a PNG
// imports this package.
package png

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"unicode"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/font/liberation"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/vgimg"

	stdfont "golang.org/x/image/font"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

func init() { draw.PNG = encode }

// fonts are gonum's usual ones. Its package plot has them too, but would make every
// program compile writers of PDF and other formats.
var fonts = font.NewCache(liberation.Collection())

// encode leaves the image clear around the card's round corners.
func encode(width, height draw.Length, paint func(draw.Surface)) ([]byte, error) {
	s := &surface{Canvas: vgimg.NewWith(vgimg.UseWH(vg.Length(width), vg.Length(height)), vgimg.UseBackgroundColor(color.Transparent))}
	paint(s)
	if s.missing != nil {
		return nil, s.missing
	}
	var out bytes.Buffer
	if err := png.Encode(&out, s.Canvas.Image()); err != nil {
		return nil, fmt.Errorf("chart: write PNG: %w", err)
	}
	return out.Bytes(), nil
}

// surface draws on gonum's image.
type surface struct {
	*vgimg.Canvas
	missing error // names the first character that the font cannot draw
}

func point(p draw.Point) vg.Point { return vg.Point{X: vg.Length(p.X), Y: vg.Length(p.Y)} }

func pathOf(path draw.Path) (out vg.Path) {
	for _, s := range path {
		switch s.Kind {
		case draw.Move:
			out.Move(point(s.To))
		case draw.Line:
			out.Line(point(s.To))
		case draw.Curve:
			out.CubeTo(point(s.Control[0]), point(s.Control[1]), point(s.To))
		case draw.Arc:
			out.Arc(point(s.To), vg.Length(s.Radius), s.Start, s.Angle)
		case draw.Close:
			out.Close()
		}
	}
	return out
}

func (s *surface) Fill(path draw.Path, colour color.Color) {
	s.SetColor(colour)
	s.Canvas.Fill(pathOf(path))
}

func (s *surface) Stroke(path draw.Path, style draw.LineStyle) {
	var dashes []vg.Length
	for _, d := range style.Dashes {
		dashes = append(dashes, vg.Length(d))
	}
	s.SetColor(style.Color)
	s.SetLineWidth(vg.Length(style.Width))
	s.SetLineDash(dashes, 0)
	s.Canvas.Stroke(pathOf(path))
}

func (s *surface) Text(at draw.Point, up draw.Length, style draw.TextStyle, line string) {
	f := font.From(font.Font{Typeface: "Liberation", Variant: "Sans"}, vg.Length(style.Size))
	if style.Bold {
		f.Weight = stdfont.WeightBold
	}
	face := fonts.Lookup(f, f.Size)
	for _, r := range line {
		if glyph, _ := face.Face.GlyphIndex(nil, r); glyph == 0 && s.missing == nil && unicode.IsPrint(r) {
			s.missing = fmt.Errorf("chart: the font for PNG has no character %q, which %q needs: write the picture as SVG, which uses the reader's fonts", r, line)
		}
	}
	s.Push()
	s.Translate(point(at))
	s.Rotate(style.Turn())
	s.SetColor(style.Color)
	s.FillString(face, vg.Point{X: vg.Length(style.Width(line) * draw.Length(style.XAlign)), Y: vg.Length(up)}, line)
	s.Pop()
}

func (s *surface) Image(box draw.Rectangle, img image.Image) {
	s.DrawImage(vg.Rectangle{Min: point(box.Min), Max: point(box.Max)}, img)
}

func (*surface) Tip(draw.Tip) {}
