package nb

import (
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/sim"
)

// rally passes a ball back and forth until it has been hit so many times.
type rally int

func (r rally) Start(env sim.Env) {
	if env.ID() == 0 {
		env.Send(1, 1)
	}
}
func (rally) Timer(sim.Env, string) {}
func (r rally) Receive(env sim.Env, from sim.ID, hits any) {
	if hits.(int) < int(r) {
		env.Send(from, hits.(int)+1)
	}
}

func TestMistakesInAScene(t *testing.T) {
	for want, change := range map[string]func(*SceneOptions, *rally){
		"Who wins?":                     func(*SceneOptions, *rally) {},
		"two to four Answers":           func(o *SceneOptions, _ *rally) { o.Answers = o.Answers[:1] },
		"needs the function End":        func(o *SceneOptions, _ *rally) { o.End = nil },
		"1 actors for 2 processes":      func(o *SceneOptions, _ *rally) { o.Cast = []Actor{{}} },
		"the IDs go from 0 to 1":        func(o *SceneOptions, _ *rally) { o.Crash = sim.Group{2} },
		"green is kept for outcomes":    func(o *SceneOptions, _ *rally) { o.Colors = map[string]string{"ball": "green"} },
		"which is not among":            func(o *SceneOptions, _ *rally) { o.Answers = []string{"Ben", "Cleo"} },
		"the function View panicked: x": func(o *SceneOptions, _ *rally) { o.View = func(*sim.World, *View) { panic("x") } },
		"the function End panicked: x":  func(o *SceneOptions, _ *rally) { o.End = func(*sim.World) Outcome { panic("x") } },
		"must be finite":                func(o *SceneOptions, _ *rally) { o.Cast = []Actor{{X: math.Inf(1)}, {}} },
		"choose sign, line, area":       func(o *SceneOptions, _ *rally) { o.Cast = []Actor{{Kind: "horse"}, {}} },
		"make the control first":        func(o *SceneOptions, _ *rally) { o.Cast = []Actor{{Control: "absent"}, {}} },
		"needs two different ends":      func(o *SceneOptions, _ *rally) { o.Cast = []Actor{{Track: [2]float64{10, 90}}, {}} },
		"leave it out for a plain":      func(o *SceneOptions, _ *rally) { o.Backdrop = "desert" },
		"leave it out for envelopes":    func(o *SceneOptions, _ *rally) { o.Messages = "pigeon" },
		"needs a Question, with two": func(o *SceneOptions, _ *rally) {
			o.Answers = nil
			o.Chart = func() (GuessOptions, []chart.Series) { return GuessOptions{}, nil }
		},
		"the labels of the Requests are": func(o *SceneOptions, _ *rally) {
			o.View = func(_ *sim.World, v *View) { v.Requests = []string{"serve"} }
		},
		"too many for a scene": func(o *SceneOptions, hits *rally) { *hits, o.Duration = 1e6, time.Hour },
	} {
		hits := rally(3)
		o := SceneOptions{Question: "Who wins?", Answers: []string{"Ann", "Ben"}, End: func(*sim.World) Outcome { return Outcome{Answer: "Ann"} }}
		change(&o, &hits)
		var text string
		var code int
		complaint := stderrOf(t, func() {
			text, code = shownBy(t, func() { Scene(sim.Config{Nodes: 2}, func(sim.ID) sim.Node { return hits }, o) })
		})
		if text += complaint; !strings.Contains(text, want) || (code == 0) != (want == o.Question) {
			t.Errorf("the cell exits with %d and prints %q, want %q", code, text, want)
		}
	}
}

// A run waits after every second hit, until the reader lets it go on or cuts the link.
func TestASceneTakesTurns(t *testing.T) {
	hits, seen := 0, 0
	o := SceneOptions{Question: "?", Answers: []string{"a", "b"}, Duration: time.Minute,
		Requests: []Request{{Label: "go on", Message: 100}, {Label: "cut", Message: sim.Partition(0, sim.Group{0}, sim.Group{1})}},
		View: func(w *sim.World, v *View) {
			for _, e := range w.EventsFrom(seen) {
				if seen++; e.Kind == sim.EventDeliver && e.Peer != sim.Outside {
					hits++
				}
			}
			if v.Waits = hits > 0 && hits%2 == 0; !v.Waits {
				v.Requests = nil
			}
		},
		End: func(*sim.World) Outcome { return Outcome{Answer: "a"} }}
	spec, err := o.spec(sim.Config{Nodes: 2, Link: sim.Link{Latency: sim.Constant(time.Second)}}, func(sim.ID) sim.Node { return rally(7) })
	if err != nil {
		t.Fatal(err)
	}
	request := func(index int, after time.Duration) cluster.Move {
		return cluster.Move{Move: move.Move{Kind: move.Request, At: after + 1}, Request: index}
	}
	for _, c := range []struct {
		moves []cluster.Move
		hits  int
		waits bool
	}{
		{nil, 2, true},
		{[]cluster.Move{request(0, 2*time.Second)}, 4, true},
		{[]cluster.Move{request(0, 2*time.Second), request(0, 4*time.Second), request(0, 6*time.Second)}, 7, false},
		{[]cluster.Move{request(0, 2*time.Second), request(1, 3*time.Second)}, 3, false},
	} {
		hits, seen = 0, 0
		answer := spec.Answer(cluster.Question{Want: "scene", Moves: c.moves})
		if answer.Error != "" {
			t.Fatal(answer.Error)
		}
		scene := answer.Recording.Scene
		if offered := scene.Beats[len(scene.Beats)-1].Requests; hits != c.hits || scene.Waits != c.waits || (len(offered) == 2) != c.waits {
			t.Errorf("after %d moves, there are %d hits, the scene waits: %v, and it offers %q; want %d and %v", len(c.moves), hits, scene.Waits, offered, c.hits, c.waits)
		}
	}
}

func TestEveryKindOfActorHasADrawing(t *testing.T) {
	for _, kind := range kinds {
		file := "drawings.js"
		if kind == "sign" || kind == "line" {
			continue // the stage draws these itself
		} else if slices.Contains(shapes, kind) {
			file = "shapes.js"
		}
		script, err := os.ReadFile("../internal/viewer/web/src/components/scene/" + file)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(script), "\n  "+kind+": ") && !strings.Contains(string(script), "\n  "+kind+",") {
			t.Errorf("%s has no %s", file, kind)
		}
	}
}

func TestEveryBackdropHasADrawing(t *testing.T) {
	script, err := os.ReadFile("../internal/viewer/web/src/components/scene/backdrops.js")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range backdrops {
		if !strings.Contains(string(script), "\n  "+name+": ") {
			t.Errorf("backdrops.js has no %s", name)
		}
	}
}

func TestAGuessIsPlacedOnItsAxis(t *testing.T) {
	series := []chart.Series{{X: []float64{0, 5, 20}, Y: []float64{1, 10, 1e9}}}
	for _, c := range []struct {
		axis  chart.Axis
		truth float64
	}{{chart.Axis{Max: 40}, 0.25}, {chart.Axis{Min: 1, Max: 100, Log: true}, 0.5}} {
		got, err := GuessOptions{Question: "?", At: 5, Y: c.axis}.chart(series)
		if err != nil {
			t.Fatal(err)
		}
		first, last := got.Stops[0], got.Stops[len(got.Stops)-1]
		if got.At != 0.25 || got.Truth != (tick{c.truth, "10"}) || first.At != 0 || last.At != 1 || got.Lines[0].Points[2] != [2]float64{1, 1} {
			t.Errorf("with the axis %+v, the chart is %+v", c.axis, got)
		}
	}
	for want, o := range map[string]GuessOptions{
		"would give the answer away": {Question: "?", At: 5},
		"no point at 6":              {Question: "?", At: 6, Y: chart.Axis{Max: 1}},
		"always fits the data":       {Question: "?", X: chart.Axis{Log: true}, Y: chart.Axis{Max: 1}},
		"one value for each":         {Question: "?", Y: chart.Axis{Max: 1}, Names: []string{"a"}},
	} {
		if _, err := o.chart(series); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
}

func TestAGuessRefusesAPointWithoutAValue(t *testing.T) {
	s := chart.Series{X: []float64{0, 1}, Y: []float64{1, math.Inf(1)}}
	_, err := GuessOptions{Question: "?", Y: chart.Axis{Max: 2}}.chart([]chart.Series{s})
	if err == nil || !strings.Contains(err.Error(), "NaN or infinite") {
		t.Errorf("the error is %v", err)
	}
}
