package nb

import (
	"encoding/xml"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// stillTexts returns the texts of a still picture, and checks that each lies inside it.
func stillTexts(t *testing.T, picture string) (texts []string) {
	t.Helper()
	var svg struct {
		ViewBox string `xml:"viewBox,attr"`
		Texts   []struct {
			X    int    `xml:"x,attr"`
			Y    int    `xml:"y,attr"`
			Text string `xml:",chardata"`
		} `xml:"text"`
	}
	if err := xml.Unmarshal([]byte(picture), &svg); err != nil {
		t.Fatal(err)
	}
	var width, height int
	if _, err := fmt.Sscanf(svg.ViewBox, "0 0 %d %d", &width, &height); err != nil {
		t.Fatal(err)
	}
	for _, text := range svg.Texts {
		if half := 4 * len([]rune(text.Text)); text.X < half || text.X > width-half || text.Y < 10 || text.Y > height {
			t.Errorf("%q at %d, %d leaves a picture of %d by %d", text.Text, text.X, text.Y, width, height)
		}
		texts = append(texts, text.Text)
	}
	return texts
}

func TestStillsShowTheSituationAndTheEnd(t *testing.T) {
	for _, cast := range [][]Actor{
		{{Name: "Bob", In: "West", Says: "<ready>"}, {Name: "Tokyo", Row: 1}, {Name: "West", Kind: "island", Row: 1}},
		{{Name: "Bob", X: 1, Y: 1, Says: "<ready>"}, {Name: "Tokyo", X: 99, Y: 99}, {Name: "West", Kind: "island", W: 40, H: 90}},
	} {
		o := SceneOptions{Question: "?", Answers: []string{"a", "b"}, Cast: cast,
			End: func(*sim.World) Outcome { return Outcome{Answer: "a"} },
			View: func(w *sim.World, v *View) {
				if w.Now() >= 3*time.Millisecond {
					v.Cast[0].Says = "robbed"
					v.Chains = []Chain{{Name: "ledger", Blocks: append(make([]Block, 20), Block{Text: "newest"})}}
				}
			}}
		c := sim.Config{Nodes: 2, Link: sim.Link{Latency: sim.Constant(time.Millisecond)}}
		spec, err := o.spec(c, func(sim.ID) sim.Node { return rally(3) })
		if err != nil {
			t.Fatal(err)
		}
		_, recording, err := cluster.ServeScene(spec)
		if err != nil {
			t.Fatal(err)
		}
		situation, result := sceneData{Recording: recording}.stills()
		if got, want := stillTexts(t, situation), []string{"West", "Bob", "<ready>", "Tokyo"}; !slices.Equal(got, want) {
			t.Errorf("the situation says %q, want %q", got, want)
		}
		if got, want := stillTexts(t, result), []string{"West", "Bob", "robbed", "Tokyo", "ledger (11 left out)", "newest"}; !slices.Equal(got, want) {
			t.Errorf("the result says %q, want %q", got, want)
		}
	}
}

func TestAStillChartNamesEveryLine(t *testing.T) {
	series := []chart.Series{{Name: "one try", X: []float64{0, 5}, Y: []float64{1, 17}}, {Name: "two tries", X: []float64{0, 5}, Y: []float64{2, 3}}}
	c, err := GuessOptions{Question: "?", At: 5, Y: chart.Axis{Max: 20}}.chart(series)
	if err != nil {
		t.Fatal(err)
	}
	texts := strings.Join(stillTexts(t, c.still()), "\n")
	for _, want := range []string{"one try", "two tries", "17"} {
		if !strings.Contains(texts, want) {
			t.Errorf("the chart lacks %q:\n%s", want, texts)
		}
	}
}
