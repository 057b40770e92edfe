package chart

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// spy is a surface that keeps where texts are, and finds what cannot be drawn.
type spy struct {
	texts []inscription
	wrong []string
}

type inscription struct {
	text string
	box  draw.Rectangle
}

func (s *spy) Fill(p draw.Path, _ color.Color)      { s.look(p) }
func (s *spy) Stroke(p draw.Path, _ draw.LineStyle) { s.look(p) }
func (s *spy) Image(draw.Rectangle, image.Image)    {}
func (s *spy) Tip(t draw.Tip)                       { s.look(t.Shape) }

func (s *spy) look(path draw.Path) {
	for _, c := range path {
		for _, v := range []draw.Length{c.To.X, c.To.Y, c.Radius} {
			if !finite(float64(v)) {
				s.wrong = append(s.wrong, fmt.Sprintf("a path has the coordinate %v", v))
			}
		}
	}
}

func (s *spy) Text(at draw.Point, up draw.Length, style draw.TextStyle, text string) {
	if strings.TrimSpace(text) == "" {
		return
	}
	// Between the base line and the height of a capital, since rows of digits
	// may stand as close as their capitals allow.
	w, h := style.Width(text), style.Size*0.7
	box := boxAt(draw.Length(style.XAlign)*w, up, draw.Length(style.XAlign+1)*w, up+h)
	if style.Upright {
		box = boxAt(-box.Max.Y, box.Min.X, -box.Min.Y, box.Max.X)
	}
	box = box.Add(at)
	if !finite(float64(box.Min.X+box.Min.Y+box.Max.X+box.Max.Y)) || box.Max.X < -1 {
		s.wrong = append(s.wrong, fmt.Sprintf("text %q is at %v", text, box))
	}
	s.texts = append(s.texts, inscription{text, box})
}

// checkPicture tells what is wrong with a picture: texts on texts or outside,
// coordinates that are no numbers, a document that is malformed or too large.
func checkPicture(p *Picture) error {
	data, err := p.SVG()
	if err != nil {
		return err
	}
	if err := wellFormed(string(data)); err != nil || len(data) > 100_000 {
		return fmt.Errorf("SVG of %d bytes: %v", len(data), err)
	}
	s := &spy{}
	p.paintOn(s)
	if len(s.wrong) > 0 {
		return fmt.Errorf("%s", s.wrong[0])
	}
	for i, a := range s.texts {
		b := a.box
		if b.Min.X < -0.5 || b.Min.Y < -0.5 || b.Max.X > p.width+0.5 || b.Max.Y > p.height+0.5 {
			return fmt.Errorf("text %q is outside the picture: %v of %v × %v", a.text, b, p.width, p.height)
		}
		for _, other := range s.texts[:i] {
			if overlap(shrink(b, 0.3), shrink(other.box, 0.3)) {
				return fmt.Errorf("texts %q and %q overlap: %v and %v", a.text, other.text, b, other.box)
			}
		}
	}
	if text := p.Text(); strings.Contains(text, "\n") || len(text) < 30 || strings.Contains(text, "NaN") {
		return fmt.Errorf("the description is %q", text)
	}
	return nil
}

func shrink(b draw.Rectangle, by draw.Length) draw.Rectangle {
	return draw.Rectangle{Min: draw.Point{X: b.Min.X + by, Y: b.Min.Y + by}, Max: draw.Point{X: b.Max.X - by, Y: b.Max.Y - by}}
}

// TestGalleryGolden compares each example with the one that was looked at, and
// its PNG with that of the same data.
func TestGalleryGolden(t *testing.T) {
	again := gallery()
	for name, p := range gallery() {
		got, path := mustSVG(t, p), filepath.Join("testdata", "gallery-"+name+".svg")
		if *update {
			if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		want, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if got != string(want) {
			t.Errorf("%s differs from what it was; run go test -update and look at it", path)
		}
		image := mustPNG(t, p)
		if !bytes.Equal(image, mustPNG(t, again[name])) {
			t.Errorf("%s: the PNG differs from that of the same data", name)
		}
	}
}

// TestGalleryLayout: in every picture with a layout of its own, texts have
// their room.
func TestGalleryLayout(t *testing.T) {
	for name, p := range gallery() {
		if err := checkPicture(p); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
