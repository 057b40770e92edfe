package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// maxSceneEvents keeps a scene short enough to watch, and small enough to store in a notebook.
const maxSceneEvents = 3000

// Script makes a run a scene. Its values are package nb's, and only have to have a JSON form.
type Script struct {
	// View describes the moment. It gets the latest note of a process.
	View func(w *sim.World, note string) Moment
	// End judges the finished run.
	End func(w *sim.World) (any, error)
	// Layout, if not nil, places the actors of the finished run.
	Layout func(beats []Beat) (any, error)
	// Timer is the name of the only timer that is shown.
	Timer string
}

// Moment is what a scene shows after one step.
type Moment struct {
	Caption string
	Cast    []any
	Chains  any
	// Requests are the labels of the requests that the reader is offered.
	Requests []string
	// Waits ends the recording at the first step after the reader's last move in which it becomes true.
	Waits bool
}

// Scene is the part of a recording that says what a scene shows.
type Scene struct {
	Beats   []Beat `json:"beats"`
	Outcome any    `json:"outcome"`
	Layouts any    `json:"layouts,omitempty"`
	// Waits means that the run has ended only until the reader's next move.
	Waits bool `json:"waits,omitempty"`
}

// Beat holds what changes on the stage in one frame.
type Beat struct {
	Frame   int         `json:"f"`
	Caption string      `json:"caption,omitempty"`
	Cast    map[int]any `json:"cast,omitempty"`
	// Actors is the new size of the cast. It is left out if the cast never changes its size.
	Actors int `json:"actors,omitempty"`
	Chains any `json:"chains,omitempty"`
	// Requests is nil if the requests that are offered stay the same. At first, all of them are.
	Requests []string `json:"requests,omitzero"`
}

// director follows a run with a Script.
type director struct {
	note  string
	shown Moment
	beats []Beat
	stops bool // the recording ends here
	err   error
}

// direct records how the latest step has changed the scene.
func (r *recorder) direct(events []sim.Event) {
	d := &r.director
	for _, e := range events {
		if e.Kind == sim.EventNote {
			d.note = e.Text
		}
	}
	beat := Beat{Frame: r.last()}
	err := guard(func() {
		now, before := r.spec.Script.View(r.world, d.note), d.shown
		if now.Caption = cmp.Or(now.Caption, before.Caption); now.Caption != before.Caption {
			beat.Caption = now.Caption
		}
		for i, actor := range now.Cast {
			if i >= len(before.Cast) || actor != before.Cast[i] {
				if beat.Cast == nil {
					beat.Cast = map[int]any{}
				}
				beat.Cast[i] = actor
			}
		}
		if len(d.beats) > 0 && len(now.Cast) != len(before.Cast) {
			beat.Actors, d.beats[0].Actors = len(now.Cast), len(d.beats[0].Cast)
		}
		if !reflect.DeepEqual(now.Chains, before.Chains) {
			beat.Chains = now.Chains
		}
		if len(d.beats) == 0 && len(now.Requests) < len(r.spec.Requests) || len(d.beats) > 0 && !slices.Equal(now.Requests, before.Requests) {
			beat.Requests = append([]string{}, now.Requests...)
		}
		d.shown, d.stops = now, now.Waits && !before.Waits && r.moved == len(r.moves)
	})
	if err != nil && d.err == nil {
		d.err = fmt.Errorf("at %v, the function View %w", r.world.Now(), err)
	}
	if beat.Caption != "" || beat.Cast != nil || beat.Actors > 0 || beat.Chains != nil || beat.Requests != nil {
		d.beats = append(d.beats, beat)
	}
}

// ServeScene is [Serve] for a Spec with a Script. It returns the viewer's key, and the run
// without the reader's moves, which is nil if nobody would see it.
func ServeScene(spec Spec) (key string, run *Recording, err error) {
	key = spec.answerIfAsked("scene")
	if live.Asked() {
		return key, nil, nil
	}
	r, err := spec.recorder(Question{Want: "scene"})
	if err == nil {
		err = r.run()
	}
	if err == nil {
		run, err = r.scene()
	}
	return key, run, err
}

// scene returns the recording with its Scene, and without what only the full viewer shows.
func (r *recorder) scene() (*Recording, error) {
	switch {
	case r.Failure != nil:
		return nil, errors.New(r.Failure.Text)
	case r.director.err != nil:
		return nil, r.director.err
	case len(r.Frames) >= r.limit:
		return nil, fmt.Errorf("the run has more than %d events, which is too many for a scene: start again, or shorten its Duration", r.limit)
	}
	s := &Scene{Beats: r.director.beats, Waits: r.director.shown.Waits}
	var err error
	if panicked := guard(func() { s.Outcome, err = r.spec.Script.End(r.world) }); panicked != nil {
		return nil, fmt.Errorf("the function End %w", panicked)
	} else if err != nil {
		return nil, err
	}
	small := &Recording{Version: r.Version, Processes: r.Processes, Kinds: []Kind{}, Flights: []Flight{}, Texts: []string{""}, Axis: r.Axis, End: r.End, Scene: s}
	needed := map[int]bool{0: true, r.last(): true}
	for _, f := range r.Flights {
		if text := r.Texts[f.Text]; f.travels() && text != unseen {
			if !slices.Contains(small.Texts, text) {
				small.Texts = append(small.Texts, text)
			}
			f.Text, f.Kind = Text(slices.Index(small.Texts, text)), 0
			small.Flights, needed[f.First], needed[f.Last] = append(small.Flights, f), true, true
		}
	}
	for _, t := range r.Timers {
		if name := r.spec.Script.Timer; name != "" && r.Texts[t.Name] == name {
			t.Name = 0
			small.Timers, needed[t.First], needed[t.Last] = append(small.Timers, t), true, true
		}
	}
	for _, beat := range s.Beats {
		needed[beat.Frame] = true
	}
	index := map[int]int{-1: -1}
	for i, f := range r.Frames {
		kept := Frame{At: f.At, X: f.X, Step: f.Step, Process: f.Process, Move: f.Move, Cuts: f.Cuts}
		for _, state := range f.States {
			if state.Life == "down" || state.Life != "" && f.At > 0 {
				kept.States = append(kept.States, State{Process: state.Process, Life: state.Life})
			}
		}
		if needed[i] || kept.Move > 0 || kept.Cuts != nil || kept.States != nil {
			index[i], small.Frames = len(small.Frames), append(small.Frames, kept)
		}
	}
	for i, f := range small.Flights {
		small.Flights[i].First, small.Flights[i].Last = index[f.First], index[f.Last]
	}
	for i, t := range small.Timers {
		small.Timers[i].First, small.Timers[i].Last = index[t.First], index[t.Last]
	}
	for i, beat := range s.Beats {
		s.Beats[i].Frame = index[beat.Frame]
	}
	if layout := r.spec.Script.Layout; layout != nil {
		if s.Layouts, err = layout(s.Beats); err != nil {
			return nil, err
		}
	}
	return small, nil
}

// unseen is the label of a message that a scene does not draw.
const unseen = "\x00"
