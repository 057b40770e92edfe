package nb

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
)

// This file turns the rows and anchors of a cast into places. It considers the whole run, so
// that nobody has to move when a neighbour begins to speak or is given a prop.

// stageLayout holds the places on a stage of one width, in pixels. The front end takes the
// widest layout that fits, and stretches it sideways.
type stageLayout struct {
	Width  int `json:"width"`
	Height int `json:"height"`
	// Figure is the size of a drawing, Prop that of one without a name beside another, and Font that of a label.
	Figure int          `json:"figure"`
	Prop   int          `json:"prop"`
	Font   int          `json:"font"`
	Steps  []layoutStep `json:"steps"`
}

// layoutStep holds the places that change in a frame, by the actor's index.
type layoutStep struct {
	Frame  int           `json:"f"`
	Places map[int]place `json:"places"`
}

// place is an actor's centre and width. The width of a drawing is the room for its labels.
// A shape adds its height. An actor that is dragged adds a zero and the two ends of its track.
type place []int

var stageSizes = []stageLayout{
	{Width: 740, Figure: 60, Prop: 52, Font: 14},
	{Width: 520, Figure: 50, Prop: 42, Font: 13},
	{Width: 340, Figure: 40, Prop: 30, Font: 12},
}

// moment is the cast from a frame on.
type moment struct {
	frame int
	cast  []Actor
}

// momentsOf returns the whole cast after each beat that changes it.
func momentsOf(beats []cluster.Beat) []moment {
	var moments []moment
	var cast []Actor
	for i, beat := range beats {
		if i > 0 && beat.Cast == nil && beat.Actors == 0 {
			continue
		}
		next := make([]Actor, cmp.Or(beat.Actors, len(cast), len(beat.Cast)))
		copy(next, cast)
		for index, actor := range beat.Cast {
			next[index] = actor.(Actor)
		}
		cast = next
		moments = append(moments, moment{beat.Frame, cast})
	}
	return moments
}

// layOutRun is layOut for a recording, which leaves out a nil. The first actors are the processes.
func layOutRun(processes int, haveRings bool) func([]cluster.Beat) (any, error) {
	return func(beats []cluster.Beat) (any, error) {
		moments := momentsOf(beats)
		for _, m := range moments {
			for i := range min(processes, len(m.cast)) {
				m.cast[i].hasRing = haveRings
			}
		}
		layouts, err := layOut(moments)
		if layouts == nil {
			return nil, err
		}
		return layouts, nil
	}
}

// layOut returns a layout for each size of stage, or none if all actors are placed by hand.
func layOut(moments []moment) ([]stageLayout, error) {
	var trees []*spot
	var frames []int
	looks := map[string][]Actor{}
	for i, m := range moments {
		ids := identities(m.cast)
		for index, actor := range m.cast {
			if !slices.Contains(looks[ids[index]], actor) {
				looks[ids[index]] = append(looks[ids[index]], actor)
			}
		}
		if i > 0 && slices.EqualFunc(m.cast, moments[i-1].cast, standsAlike) {
			continue
		}
		tree, err := treeOf(m.cast, ids)
		if err != nil {
			return nil, err
		}
		trees = append(trees, tree)
		frames = append(frames, m.frame)
	}
	if !slices.ContainsFunc(trees, func(tree *spot) bool { return len(tree.held) > 0 }) {
		return nil, nil
	}
	layouts := slices.Clone(stageSizes)
	for i := range layouts {
		stage := &layouts[i]
		p := newPlanner(*stage, looks)
		stage.Height = p.reserve(trees)
		shown := map[int]place{}
		for k, tree := range trees {
			step := layoutStep{frames[k], map[int]place{}}
			places := p.places(tree, stage.Height)
			for index := range shown {
				if places[index] == nil {
					places[index] = place{} // it has left, or is now placed by hand
				}
			}
			for index, at := range places {
				if !slices.Equal(at, shown[index]) {
					step.Places[index] = at
					shown[index] = at
				}
			}
			if len(step.Places) > 0 {
				stage.Steps = append(stage.Steps, step)
			}
		}
	}
	return layouts, nil
}

func (a Actor) key() string { return cmp.Or(a.Key, a.Name) }

// isArranged reports whether the layout places the actor, and not its author.
func (a Actor) isArranged() bool { return a.Row != 0 || a.Column != 0 || a.In != "" || a.Beside != "" }

// standsAlike reports whether two states of an actor differ only in how it looks.
func standsAlike(a, b Actor) bool {
	stance := func(a Actor) Actor {
		a.Says, a.Mood, a.By, a.Highlight = "", "", "", false
		a.Coins, a.Blocks, a.Votes, a.Needs, a.Hand = 0, 0, 0, 0, 0
		return a
	}
	return stance(a) == stance(b)
}

// identities returns a name for each actor that no other has, and that it keeps between moments.
func identities(cast []Actor) []string {
	ids := make([]string, len(cast))
	seen := map[string]int{}
	for i, a := range cast {
		name := cmp.Or(a.key(), " "+a.Kind)
		seen[name]++
		ids[i] = fmt.Sprint(name, " ", seen[name])
	}
	return ids
}

// spot is an actor with those that it holds and those that stand beside it. The root is the stage.
type spot struct {
	Actor
	index int
	id    string
	held  []*spot
	props []*spot
}

// treeOf checks the rows and anchors of a cast, and returns the stage with what stands on it.
func treeOf(cast []Actor, ids []string) (*spot, error) {
	anchors := make([]int, len(cast))
	spots := make([]*spot, len(cast))
	for i, a := range cast {
		var err error
		if anchors[i], err = anchorOf(a, cast); err != nil {
			return nil, fmt.Errorf("%s %w", describeActor(i, a), err)
		}
		spots[i] = &spot{Actor: a, index: i, id: ids[i]}
	}
	for i, a := range cast {
		for k, steps := anchors[i], 0; k >= 0 && steps < len(cast); k, steps = anchors[k], steps+1 {
			if k == i {
				return nil, fmt.Errorf("%s is In or Beside itself, directly or through others: give one of them only a Row", describeActor(i, a))
			}
		}
	}
	stage := &spot{index: -1}
	for i, s := range spots {
		switch host := anchors[i]; {
		case s.Beside != "":
			for cast[host].Beside != "" {
				host = anchors[host]
			}
			spots[host].props = append(spots[host].props, s)
		case s.In != "":
			spots[host].held = append(spots[host].held, s)
		case s.isArranged():
			stage.held = append(stage.held, s)
		}
	}
	return stage, nil
}

func describeActor(index int, a Actor) string {
	if name := cmp.Or(a.key(), a.Kind); name != "" {
		return fmt.Sprintf("actor %d (%s)", index, name)
	}
	return fmt.Sprint("actor ", index)
}
