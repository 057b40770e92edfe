package nb

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// Slider shows a slider from one value to another, and returns its position. The
// values may be integers, floats or durations; the slider stops at round ones, in
// at most a hundred steps.
//
//	loss := nb.Slider("message loss", 0, 0.6, 0.1)
//
// When the reader moves it, the cell's program runs again from the start, Slider
// returns the new value, and the cell's output is replaced. Where nobody can move it,
// Slider returns the initial value. The label identifies the control within its cell.
//
// The range may depend on another control, and may be a single value. When it
// changes, the slider moves to the nearest stop.
func Slider[T ~int | ~int64 | ~uint64 | ~float64](label string, from, to, initial T) T {
	if live.Repeating() && from <= to { // another control may have moved an end past it
		initial = min(max(initial, from), to)
	}
	values, options, err := stops(from, to, initial)
	if err != nil {
		fail(fmt.Errorf("nb.Slider(%q, …): %w", label, err))
		return initial
	}
	c := control{Kind: "slider", Label: label, Options: options, Chosen: slices.Index(values, initial)}
	return values[resolve(c, func(option string) (int, bool) { return nearest(values, option) }).Chosen]
}

// Choice shows a choice among the options, and returns the chosen one. The first
// option is the initial value. A new choice runs the cell again, as with [Slider].
// The options may have any type; give it a String method to choose how they are shown.
// An empty string is shown as "(none)".
//
//	algorithm := nb.Choice("algorithm", "raft", "pbft")
func Choice[T any](label string, options ...T) T {
	names, err := optionNames(options)
	if err != nil {
		fail(fmt.Errorf("nb.Choice(%q, …): %w", label, err))
		return *new(T)
	}
	return options[resolve(control{Kind: "choice", Label: label, Options: names}, nil).Chosen]
}

// Text shows a text field, and returns what the reader has typed into it. Every change
// runs the cell again, as with [Slider].
//
//	name := nb.Text("name", "Ann")
//
// If the initial text contains a line break, the field has several lines, and a button
// that fills it from a file. A picture in the same cell can show a one-line field inside
// itself: see [chart.ChainBlock].
func Text(label, initial string) string {
	c := resolve(control{Kind: "text", Label: label, Options: []string{initial}, Multiline: strings.Contains(initial, "\n")}, nil)
	return c.Options[0]
}

// Die shows a die, and returns a seed: the initial one at first, and a fresh random one after
// each roll. A roll runs the cell again, as with [Slider]. In a [Scene], a click on an actor
// whose Control is the label rolls it.
//
//	seed := nb.Die("the dice", 7)
func Die(label string, initial uint64) uint64 {
	c := resolve(control{Kind: "text", Label: label, Options: []string{fmt.Sprint(initial)}, Die: true}, nil)
	seed, err := strconv.ParseUint(c.Options[0], 10, 64)
	if err != nil {
		fail(fmt.Errorf("nb.Die(%q, …): %q is not a seed: roll the die again", label, c.Options[0]))
		return initial
	}
	return seed
}

// control is what the front end gets. Go formats the options, so the front end
// treats sliders of every type and choices alike, as lists of texts. The only option
// of a text control is its current text.
type control struct {
	Kind    string   `json:"kind"`
	Label   string   `json:"label"`
	Options []string `json:"options"`
	Chosen  int      `json:"chosen"`

	Multiline bool `json:"multiline,omitempty"`
	Die       bool `json:"die,omitempty"` // the text is a seed, which the front end draws
}

var (
	choosing sync.Mutex
	controls = map[string]control{} // by label, with their initial values
	resolved []control              // in the order in which they were shown, with the reader's values
)

// resolve returns the control with the reader's value. It shows the control the first
// time only, so a function that has a control may be called many times. For a slider,
// nearest finds the stop for an option that it no longer has.
func resolve(c control, nearest func(option string) (int, bool)) control {
	choosing.Lock()
	defer choosing.Unlock()
	first, shown := controls[c.Label]
	switch {
	case strings.TrimSpace(c.Label) == "":
		fail(fmt.Errorf("a %s has no label: say what it changes, such as \"message loss\"", c.Kind))
	case shown && (first.Kind == "text") != (c.Kind == "text"), shown && (first.Chosen != c.Chosen || !slices.Equal(first.Options, c.Options)):
		fail(fmt.Errorf("two different controls have the label %q: give each its own", c.Label))
	}
	controls[c.Label] = c
	switch option, ok := live.Value(c.Label); {
	case ok && c.Kind == "text":
		c.Options = []string{option}
	case ok:
		c.Chosen = c.find(option, nearest)
	}
	if !shown {
		resolved = append(resolved, c)
		data, _ := json.Marshal(c) // strings and an int cannot fail
		send(Output{live.ControlMIME: string(data), "text/plain": c.text()})
	}
	return c
}

func shownControls() []control {
	choosing.Lock()
	defer choosing.Unlock()
	return slices.Clone(resolved)
}

// find returns the index of the reader's option. Its text may be gone, because the options
// depend on another control or are not the same in every run.
func (c control) find(option string, nearest func(string) (int, bool)) int {
	if i := slices.Index(c.Options, option); i >= 0 {
		return i
	}
	if nearest != nil {
		if i, ok := nearest(option); ok {
			return i
		}
	}
	if was := live.PositionOf(c.Label); was.Of == len(c.Options) || was.Of > 0 && nearest != nil {
		return min(max(was.Index, 0), len(c.Options)-1)
	}
	return c.Chosen
}

func (c control) text() string {
	if c.Die {
		return fmt.Sprintf("%s: seed %s", c.Label, c.Options[0])
	}
	if c.Kind == "text" {
		return fmt.Sprintf("%s: %q", c.Label, c.Options[0])
	}
	offered := strings.Join(c.Options, ", ")
	if c.Kind == "slider" {
		offered = c.Options[0] + " to " + c.Options[len(c.Options)-1]
	}
	return fmt.Sprintf("%s: %s (%s)", c.Label, c.Options[c.Chosen], offered)
}
