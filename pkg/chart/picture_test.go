package chart

import (
	"bytes"
	"encoding/xml"
	"flag"
	"fmt"
	"image"
	"image/png"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write testdata/*.svg anew")

// TestGolden compares every kind of picture with the one that was looked at
// and found good. After a change that is meant: -update, and look again.
func TestGolden(t *testing.T) {
	for name, p := range examples() {
		t.Run(name, func(t *testing.T) {
			got, path := mustSVG(t, p), filepath.Join("testdata", name+".svg")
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
		})
	}
}

// TestSameBytes draws every picture twice, SVG before PNG and after, since
// drawing must leave nothing behind.
func TestSameBytes(t *testing.T) {
	again := examples()
	for name, p := range examples() {
		svg, image := mustSVG(t, p), examplePNG(t, name, p)
		if !bytes.Equal(image, mustPNG(t, again[name])) {
			t.Errorf("%s: the PNG differs from that of the same data", name)
		}
		if svg != mustSVG(t, again[name]) {
			t.Errorf("%s: the SVG differs from that of the same data, or the PNG before it left its mark", name)
		}
	}
}

// examplePNGs keeps the examples' images by name, because several tests look at them.
var examplePNGs = map[string][]byte{}

func examplePNG(t testing.TB, name string, p *Picture) []byte {
	t.Helper()
	if examplePNGs[name] == nil {
		examplePNGs[name] = mustPNG(t, p)
	}
	return examplePNGs[name]
}

func mustPNG(t testing.TB, p *Picture) []byte {
	t.Helper()
	data, err := p.PNG()
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// TestSizes keeps a notebook with ten pictures under 300 KB,
// and the largest picture of its kind small.
func TestSizes(t *testing.T) {
	total, charts := 0, 0
	for name, p := range examples() {
		svg := mustSVG(t, p)
		if len(svg) > 60_000 {
			t.Errorf("%s has %d bytes, more than 60 000", name, len(svg))
		}
		if name != "crowd" && name != "fold" {
			total, charts = total+len(svg), charts+1
		}
	}
	if mean := total / charts; mean > 300_000/10 {
		t.Errorf("a picture takes %d bytes of a notebook on average, more than a tenth of 300 000", mean)
	}
	n := 100_000
	x := make([]float64, n)
	for i := range x {
		x[i] = float64(i)
	}
	for kind, p := range map[string]*Picture{
		"lines":  Lines(Spec{}, Series{X: x, Y: normal(n, 0, 1, 1)}, Series{X: x, Y: normal(n, 5, 1, 2)}),
		"points": Lines(Spec{}, Series{X: normal(n, 0, 1, 3), Y: normal(n, 0, 1, 1), Points: true}),
		"cdf":    CDF(Spec{}, Sample{Values: normal(n, 0, 1, 1)}),
		"hist":   Histogram(Spec{}, maxBins, Sample{Values: normal(n, 0, 1, 1)}),
	} {
		if svg := mustSVG(t, p); len(svg) > 70_000 {
			t.Errorf("%s of %d points take %d bytes of SVG", kind, n, len(svg))
		}
	}
}

// TestSVG looks into the documents: well-formed, of the size asked for, with
// a title, real text, and fonts that every system has.
func TestSVG(t *testing.T) {
	for name, p := range examples() {
		svg := mustSVG(t, p)
		if err := wellFormed(svg); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		for _, want := range []string{"<title>", "<desc>", "Arial,Helvetica,sans-serif", "<text "} {
			if !strings.Contains(svg, want) {
				t.Errorf("%s: no %s in the SVG", name, want)
			}
		}
		image, err := png.DecodeConfig(bytes.NewReader(examplePNG(t, name, p)))
		if err != nil {
			t.Fatal(err)
		}
		if size := fmt.Sprintf(`width="%d" height="%d"`, image.Width, image.Height); !strings.Contains(svg, size) {
			t.Errorf("%s: the PNG has %s, the SVG has not", name, size)
		}
		if strings.Contains(p.Text(), "\n") || len(p.Text()) < 40 {
			t.Errorf("%s: the description is %q", name, p.Text())
		}
	}
}

func wellFormed(document string) error {
	d := xml.NewDecoder(strings.NewReader(document))
	for {
		token, err := d.Token()
		if err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		// The decoder leaves a prefix that nothing declares as it is; browsers
		// refuse the document.
		if start, ok := token.(xml.StartElement); ok {
			for _, a := range start.Attr {
				if a.Name.Space != "" && a.Name.Space != "xmlns" && !strings.Contains(a.Name.Space, "/") {
					return fmt.Errorf("<%s> has an attribute with the prefix %q, which nothing declares", start.Name.Local, a.Name.Space)
				}
			}
		}
	}
}

func TestWrite(t *testing.T) {
	p := Lines(Spec{Title: "a"}, Series{X: []float64{1, 2}, Y: []float64{3, 4}})
	dir := t.TempDir()
	for _, name := range []string{"a.svg", "a.PNG"} {
		if err := p.Write(filepath.Join(dir, name)); err != nil {
			t.Error(err)
		}
	}
	if err := p.Write(filepath.Join(dir, "a.pdf")); err == nil || !strings.Contains(err.Error(), ".svg, .png or .csv") {
		t.Errorf("a.pdf: %v", err)
	}
	var none *Picture
	if none.Err() == nil || none.Text() == "" {
		t.Error("a nil picture has no error")
	}
}

// TestHostileText draws names that would break a document or a line.
func TestHostileText(t *testing.T) {
	name := "a<b>&\"'\x00\x1b[1m\n\xff\u202e" + strings.Repeat("w", 300)
	trace := everything()
	trace.Names = []string{name, "", "c"}
	for i := range trace.Events {
		trace.Events[i].Text, trace.Events[i].Value = name, name
	}
	for kind, p := range map[string]*Picture{
		"lines": Lines(Spec{Title: name, Note: name, X: Axis{Label: name, Unit: name, Marks: []Mark{{1, name}}}},
			Series{Name: name, X: []float64{1}, Y: []float64{1}}),
		"bars":      Bars(Spec{Title: name}, Bar{Name: name, Group: name, Value: 1}),
		"spacetime": SpaceTime(trace, View{Title: name, Disk: true, Failure: Failure{At: 1, Text: name}}),
	} {
		if err := wellFormed(mustSVG(t, p)); err != nil {
			t.Errorf("%s: %v", kind, err)
		}
	}
}

// TestCards: every picture is a white card whose corners let the page show
// through, in both forms.
func TestCards(t *testing.T) {
	for name, p := range examples() {
		img, err := png.Decode(bytes.NewReader(examplePNG(t, name, p)))
		if err != nil {
			t.Fatal(err)
		}
		box := img.Bounds()
		for _, at := range []image.Point{box.Min, {box.Max.X - 1, 0}, {0, box.Max.Y - 1}, {box.Max.X - 1, box.Max.Y - 1}} {
			if _, _, _, a := img.At(at.X, at.Y).RGBA(); a != 0 {
				t.Errorf("%s: the corner at %v is not clear", name, at)
			}
		}
		for _, at := range []image.Point{{box.Dx() / 2, 1}, {1, box.Dy() / 2}} {
			if r, g, b, a := img.At(at.X, at.Y).RGBA(); min(r, g, b, a) != 0xffff {
				t.Errorf("%s: the card's edge at %v is not white", name, at)
			}
		}
		if _, first, _ := strings.Cut(mustSVG(t, p), "<path d="); !strings.HasPrefix(first, `"M6 `) {
			t.Errorf("%s: its ground fills the corners", name)
		}
	}
}
