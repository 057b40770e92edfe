package chart

import (
	"cmp"
	"fmt"
	"image/color"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"sort"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// tracing is a surface that keeps what the first pane of a picture draws of its first series.
type tracing struct {
	spy
	box            draw.Rectangle
	x, y           ruler
	strokes, fills [][]draw.Point
	band           []draw.Point
}

func traced(t *testing.T, p *Picture) *tracing {
	t.Helper()
	if err := p.Err(); err != nil {
		t.Fatal(err)
	}
	s, pane := &tracing{}, p.frame.panes[0]
	whole := pane.layers
	pane.layers = []layer{valueTips(func(c draw.Canvas, a axes) {
		s.box, s.x, s.y, c.Surface = c.Rectangle, a.x.ruler, a.y.ruler, s
		for _, l := range whole {
			l.plot(c, a)
		}
	})}
	p.lettering()
	pane.layers = whole
	return s
}

func piecesOfPath(path draw.Path) (pieces [][]draw.Point) {
	for _, step := range path {
		if step.Kind == draw.Move {
			pieces = append(pieces, nil)
		}
		if step.Kind != draw.Close {
			pieces[len(pieces)-1] = append(pieces[len(pieces)-1], step.To)
		}
	}
	return pieces
}

func (s *tracing) Stroke(path draw.Path, style draw.LineStyle) {
	if style.Color == blue {
		s.strokes = append(s.strokes, piecesOfPath(path)...)
	}
}

func (s *tracing) Fill(path draw.Path, colour color.Color) {
	switch colour {
	case blue:
		s.fills = append(s.fills, piecesOfPath(path)...)
	case bandColour(blue):
		s.band = piecesOfPath(path)[0]
	}
}

// at returns where a value belongs, without the code that draws it.
func (s *tracing) at(x, y float64) draw.Point {
	across := (x - s.x.low) / (s.x.high - s.x.low)
	if s.x.log {
		across = (math.Log(x) - math.Log(s.x.low)) / (math.Log(s.x.high) - math.Log(s.x.low))
	}
	up := (y - s.y.low) / (s.y.high - s.y.low)
	return s.box.Min.Add(draw.Point{X: s.box.Size().X * draw.Length(across), Y: s.box.Size().Y * draw.Length(up)})
}

// pixelsFrom returns the distance in pixels from a point to a line that runs from left to right, if it is below 2.
func pixelsFrom(p draw.Point, line []draw.Point) float64 {
	nearest := 2 * pixel
	first := sort.Search(len(line), func(i int) bool { return line[i].X >= p.X-2*pixel })
	for i := max(first, 1); i < len(line) && line[i-1].X <= p.X+2*pixel; i++ {
		nearest = min(nearest, distanceToSegment(p, line[i-1], line[i]))
	}
	return float64(nearest / pixel)
}

// wantSameShape compares a drawn line with the line through all its data, in both directions.
func wantSameShape(t *testing.T, drawn, data []draw.Point, box draw.Rectangle) {
	t.Helper()
	for _, p := range data {
		if d := pixelsFrom(p, drawn); p.X >= box.Min.X && p.X <= box.Max.X && d > 1.1 {
			t.Fatalf("the point at %v is %.2f pixels or more from the drawn line", p, d)
		}
	}
	for i := 1; i < len(drawn); i++ {
		for _, part := range []float64{0, 0.3, 0.7, 1} {
			if p := between(drawn[i-1], drawn[i], part); pixelsFrom(p, data) > 1.1 {
				t.Fatalf("the drawn line passes %v, where there is no data", p)
			}
		}
	}
	if most := 4 * (pixels(box.Size().X) + 4); len(drawn) > most {
		t.Fatalf("the line has %d corners, but %d are enough", len(drawn), most)
	}
}

// anySignal returns a sawtooth, a random walk, noise or rare spikes, at uneven distances.
func anySignal(r *rand.Rand, kind int) (s Series) {
	x, y, period := 1.0, 0.0, 3+r.IntN(60)
	for i := range 300 + r.IntN(6000) {
		x += r.Float64() + 0.01
		spike := math.Floor(r.Float64() + 0.002)
		y = []float64{float64(i % period), y + r.NormFloat64(), r.NormFloat64(), spike}[kind%4]
		s.Add(x, y)
	}
	return s
}

func TestADrawnLineHasTheShapeOfItsData(t *testing.T) {
	for seed := range 24 {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(uint64(seed), 0))
			s := anySignal(r, seed)
			s.Steps, s.Low, s.High = r.IntN(3) == 0, add(s.Y, -0.5), add(s.Y, 0.25)
			spec := Spec{Width: 600 + r.IntN(1000), X: Axis{Log: r.IntN(4) == 0}, LineWidth: 2}
			if r.IntN(3) == 0 {
				spec.X.Min, spec.X.Max = s.X[s.Len()/3], s.X[s.Len()/2]
			}
			lines := Lines(spec, s, anySignal(r, 0))
			for _, p := range []*Picture{lines, lines.forPhone(), Panels(Spec{}, lines, lines, lines)} {
				drawn := traced(t, p)
				through := func(y []float64) (line []draw.Point) {
					for i, x := range s.X {
						if s.Steps && i > 0 {
							line = append(line, drawn.at(x, y[i-1]))
						}
						line = append(line, drawn.at(x, y[i]))
					}
					return line
				}
				if len(drawn.strokes) != 1 {
					t.Fatalf("the line has %d pieces", len(drawn.strokes))
				}
				wantSameShape(t, drawn.strokes[0], through(s.Y), drawn.box)
				if spec.X.fixed() {
					continue // clipping moves the start of the band's outline
				}
				// The outline runs along the lower edge, and turns in the last pixel column.
				turn := slices.MaxFunc(drawn.band, func(a, b draw.Point) int { return cmp.Compare(a.X, b.X) })
				box := drawn.box
				box.Max.X = turn.X - pixel
				wantSameShape(t, drawn.band[:slices.Index(drawn.band, turn)+1], append(through(s.Low), turn), box)
			}
		})
	}
}

func TestACumulativeDistributionHasTheShapeOfItsValues(t *testing.T) {
	for seed := range 5 {
		values := normal(500<<seed, 10, 2, uint64(seed))
		drawn := traced(t, CDF(Spec{}, Sample{Values: values}))
		var data []draw.Point
		for i, v := range slices.Sorted(slices.Values(values)) {
			data = append(data, drawn.at(v, float64(i)/float64(len(values))), drawn.at(v, float64(i+1)/float64(len(values))))
		}
		wantSameShape(t, drawn.strokes[0], data, drawn.box)
	}
}

func TestEveryPointOfACloudIsDrawn(t *testing.T) {
	for seed, n := range []int{440, 460, 3000} {
		s := Series{X: normal(n, 0, 1, uint64(seed)), Y: normal(n, 0, 1, 99), Points: true}
		drawn := traced(t, Lines(Spec{}, s))
		marks := slices.Concat(drawn.strokes, drawn.fills)
		for i := range n {
			p := drawn.at(s.XY(i))
			if !slices.ContainsFunc(marks, func(m []draw.Point) bool { return distanceToSegment(p, m[0], m[1]) <= 1.5*pixel }) {
				t.Fatalf("point %d of %d has no mark", i, n)
			}
		}
	}
}

// sawtooth returns the spread of clocks that are synchronised with a period, for 30 minutes.
func sawtooth(period int) *Picture {
	var lines []Series
	for _, ppm := range []float64{20, 50, 100} {
		s := Series{Name: fmt.Sprint(ppm, " ppm")}
		for t := range 1801 {
			s.Add(float64(t), ppm*float64(t%period)/500)
		}
		lines = append(lines, s)
	}
	return Lines(Spec{Title: fmt.Sprint("every ", period, " s"), X: Axis{Label: "time (s)"}, Y: Axis{Label: "spread (ms)"}}, lines...)
}

func driftPanels() *Picture {
	return Panels(Spec{Title: "Five clocks"}, sawtooth(10), sawtooth(60), sawtooth(600))
}

func TestTheDriftChartHasAllItsTeeth(t *testing.T) {
	longLine := regexp.MustCompile(`<path d="M([^"M]{50,})" fill="none" stroke="(#0072b2|#d55e00|#009e73)" stroke-width="([^"]*)"`)
	for _, p := range []*Picture{driftPanels(), driftPanels().forPhone()} {
		svg := mustSVG(t, p)
		var teeth []int
		for _, line := range longLine.FindAllStringSubmatch(svg, -1) {
			count, last, rising := 0, math.Inf(1), false
			for corner := range strings.SplitSeq(line[1], "L") {
				var x, y float64
				if _, err := fmt.Sscan(corner, &x, &y); err != nil {
					t.Fatal(err)
				}
				if rising && y > last {
					count++
				}
				last, rising = y, y <= last
			}
			if teeth = append(teeth, count); line[3] != "1.5" && line[3] != "0.75" {
				t.Errorf("a line with %d teeth is %s points wide", count, line[3])
			}
		}
		if want := []int{180, 180, 180, 30, 30, 30, 3, 3, 3}; !slices.Equal(teeth, want) {
			t.Errorf("at a width of %d, the lines have %v teeth, want %v", pixels(p.width), teeth, want)
		}
	}
}

func TestLinesThatOnlyStartTogetherAreNotWidened(t *testing.T) {
	x := []float64{0, 6, 10}
	p := Lines(Spec{}, Series{X: x, Y: []float64{0, 0, 1}}, Series{X: x, Y: []float64{0, 0, 5}})
	for _, pane := range append(p.frame.panes, sawtooth(10).frame.panes[0], sawtooth(30).frame.panes[0]) {
		if slices.Max(pane.hidden) > 0 {
			t.Errorf("%q has the depths %v", pane.spec.Title, pane.hidden)
		}
	}
}

func TestALargeChartKeepsItsTooltips(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	svg := mustSVG(t, Lines(Spec{}, anySignal(r, 2), anySignal(r, 2), anySignal(r, 2), anySignal(r, 2), anySignal(r, 2)))
	if tips := strings.Count(svg, "data-colors"); len(svg) < 60_000 || tips != mostColumns {
		t.Errorf("a chart of %d bytes has %d tooltips", len(svg), tips)
	}
}
