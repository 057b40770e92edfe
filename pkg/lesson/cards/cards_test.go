package cards

import (
	"encoding/xml"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// document is what the tests read of an SVG.
type document struct {
	Texts []string `xml:"g>text"`
	Boxes []struct {
		X     float64 `xml:"x,attr"`
		Width float64 `xml:"width,attr"`
	} `xml:"g>rect"`
	Arrows []struct{} `xml:"g>path"`
}

func parse(t *testing.T, title string, rows ...Row) (d document) {
	t.Helper()
	if err := xml.Unmarshal([]byte(render(title, "a note", describe(title, rows), rows)), &d); err != nil {
		t.Fatal(err)
	}
	return d
}

func TestTextStaysText(t *testing.T) {
	row := Row{Name: "A & B", Linked: true}
	row.Add("blue", "<b>%d</b>\nsecond line", 1)
	row.Add("", "100%%")
	d := parse(t, "</svg>", row)
	if want := []string{"</svg>", "A & B", "<b>1</b>", "second line", "100%", "a note"}; !slices.Equal(d.Texts, want) {
		t.Errorf("the texts are %q, want %q", d.Texts, want)
	}
	if len(d.Boxes) != 2 || len(d.Arrows) != 1 {
		t.Errorf("there are %d boxes and %d arrows, want 2 and 1", len(d.Boxes), len(d.Arrows))
	}
}

func TestEverythingFitsTheWidth(t *testing.T) {
	for _, columns := range []int{1, 4, maxColumns} {
		row := Row{Cards: slices.Repeat([]Card{{Text: "traitor"}}, columns)}
		d := parse(t, strings.Repeat("a long title ", 20), row)
		end := 0.0
		for _, box := range d.Boxes {
			if box.X < end || box.X+box.Width > float64(width) {
				t.Errorf("%d columns: the box %+v overlaps its neighbour or the edge", columns, box)
			}
			end = box.X + box.Width
		}
		if text := (draw.TextStyle{Size: newGrid([]Row{row}).size, Bold: true}).Width("traitor"); float64(text) > d.Boxes[0].Width {
			t.Errorf("%d columns: a text of width %.1f is in a box of width %.1f", columns, text, d.Boxes[0].Width)
		}
		if first := (draw.TextStyle{Size: titleSize, Bold: true}).Width(d.Texts[0]); first > width {
			t.Errorf("the title is not wrapped: %q", d.Texts[0])
		}
	}
}

func TestInvalidRowsAreExplained(t *testing.T) {
	for _, c := range []struct {
		rows []Row
		want string
	}{
		{nil, "no rows"},
		{make([]Row, maxRows+1), "13 rows"},
		{[]Row{{Cards: make([]Card, maxColumns+1)}}, "31 cards"},
		{[]Row{{Cards: []Card{{Color: "mauve"}}}}, `"mauve": use blue`},
	} {
		if err := check(c.rows); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("the error is %v, want one with %q", err, c.want)
		}
	}
}
