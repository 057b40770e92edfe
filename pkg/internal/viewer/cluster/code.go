package cluster

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Code is the part of the notebook that has run in a recording.
type Code struct {
	Declarations []lines.Declaration `json:"declarations"`
	// Paths are lists of the lines that one handler has run, in the order in which it first reached them.
	Paths [][]Line `json:"paths"`
}

// Line counts the lines of all of a Code's Declarations from 1. Zero is no line of the notebook.
type Line int

// coder adds to a recording which lines ran, and what they did.
type coder struct {
	log     *lines.Log // nil if the run is not logged
	listing lines.Listing
	offsets map[int]Line   // of the listing's declarations that the Code has, by index
	length  Line           // of the Code
	paths   map[string]int // indices of Code.Paths
	armedBy map[timerName]Line
}

type timerName struct {
	process sim.ID
	name    string
}

// startLog makes the world report its lines and lost writes.
func (r *recorder) startLog() {
	r.coder = coder{log: lines.NewLog(r.world), listing: lines.Parse(lines.Source), offsets: map[int]Line{}, paths: map[string]int{}, armedBy: map[timerName]Line{}}
}

// track says whether the lines of the following handlers are needed.
func (r *recorder) track(needed bool) {
	if r.log != nil {
		r.log.Track = needed && len(r.listing) > 0
	}
}

// lineAt adds the declaration around a place to the Code, if that lacks it.
func (r *recorder) lineAt(p lines.Place) Line {
	i := r.listing.Find(p)
	if i < 0 {
		return 0
	}
	d := r.listing[i]
	if _, known := r.offsets[i]; !known {
		if r.Code == nil {
			r.Code = &Code{}
		}
		r.Code.Declarations = append(r.Code.Declarations, d)
		r.offsets[i], r.length = r.length, r.length+Line(len(d.Lines))
	}
	return r.offsets[i] + Line(p.Line-d.First+1)
}

// cause returns the line that has caused the event with this index in the trace.
func (r *recorder) cause(event int) Line {
	if r.log == nil {
		return 0
	}
	return r.lineAt(r.log.Causes[event])
}

// addCode enters into the current frame what the log knows about an event.
func (r *recorder) addCode(e sim.Event, event int) {
	if r.log == nil || r.skipping {
		return
	}
	if h := r.log.Handlers[event]; h != nil {
		r.addPath(h.Ran)
		for _, a := range h.Silent {
			r.addSilent(e.Node, a)
		}
	}
	if e.Kind != sim.EventCrash {
		return
	}
	if i := slices.IndexFunc(r.log.Losses, func(l lines.Loss) bool { return l.Event == event }); i >= 0 {
		for _, w := range r.log.Losses[i].Writes {
			r.addEffect("lost", w.Name, r.lineAt(w.Place))
		}
	}
}

func (r *recorder) addPath(ran []lines.Place) {
	var path []Line
	for _, p := range ran {
		if line := r.lineAt(p); line > 0 {
			path = append(path, line)
		}
	}
	if path == nil {
		return
	}
	key := fmt.Sprint(path)
	if r.paths[key] == 0 {
		r.Code.Paths = append(r.Code.Paths, path)
		r.paths[key] = len(r.Code.Paths)
	}
	r.frame().Path = r.paths[key]
}

func (r *recorder) addSilent(process sim.ID, a lines.Action) {
	switch line := r.lineAt(a.Place); {
	case a.Prevented:
		r.addEffect("prevented", strings.TrimPrefix(a.Method, "Disk."), line)
	case a.Method == "SetTimer":
		r.armedBy[timerName{process, a.Name}] = line
		r.addEffect("timer", fmt.Sprintf("%q to %v", a.Name, a.After), line)
	default:
		r.addEffect("cancel", fmt.Sprintf("%q", a.Name), line)
	}
}

// markCalls gives a failure the chain of calls that its text names.
func (r *recorder) markCalls() {
	if f := r.Failure; f != nil {
		for _, p := range lines.Mentioned(f.Text) {
			if line := r.lineAt(p); line > 0 {
				f.Calls = append(f.Calls, line)
			}
		}
	}
}
