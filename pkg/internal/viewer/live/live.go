// Package live is a cell's side of live outputs. When the reader moves a control,
// or a viewer needs data, the kernel runs the cell's compiled program again with an
// [Input]. Such a run is called a repeat. Package repeat is the kernel's side.
package live

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"sync"
)

// The media types of the outputs that cause repeats.
const (
	ControlMIME = "application/vnd.faultline.control+json"
	ClusterMIME = "application/vnd.faultline.cluster+json"
	SceneMIME   = "application/vnd.faultline.scene+json"
)

// IsBet reports whether the data of an output of the type SceneMIME is a bet without a stage.
func IsBet(scene string) bool {
	var data struct{ Bet json.RawMessage }
	return json.Unmarshal([]byte(scene), &data) == nil && data.Bet != nil
}

// EChartsMIME is the media type of a go-echarts chart.
const EChartsMIME = "application/vnd.faultline.echarts+json"

// MIMEs lists them.
func MIMEs() []string { return []string{ControlMIME, ClusterMIME, SceneMIME} }

// Variable is the environment variable that holds a repeat's Input as JSON. For an input that
// is too long for that, it holds @ and the path of a file.
const Variable = "FAULTLINE_REPEAT"

// Input is what distinguishes a repeat from the cell's first run.
type Input struct {
	// Values holds the chosen option of each control, by the control's label.
	Values map[string]string `json:"values,omitempty"`
	// Positions says where these options stood, in case their texts are gone.
	Positions map[string]Position `json:"positions,omitempty"`
	// Key names the viewer that asks Question. It is empty if the repeat is to
	// replace the cell's outputs.
	Key      string          `json:"key,omitempty"`
	Question json.RawMessage `json:"question,omitempty"`
	// Marker precedes each record on standard output. Records share that stream
	// with the cell's prints, which keeps them in order. The kernel chooses the
	// marker at random, so printed text is never mistaken for a record.
	Marker string `json:"marker,omitempty"`
}

// Position is the index of an option, and the number of options that its control had.
type Position struct {
	Index int `json:"index"`
	Of    int `json:"of"`
}

// A record is the marker, one of these bytes, JSON, and a line break.
const (
	displayRecord = 'D'
	AnswerRecord  = 'A'
)

// stdout is kept because a recording redirects os.Stdout while it runs.
var stdout io.Writer = os.Stdout

var read struct {
	sync.Once
	Input
}

// input is a function, and not a sync.OnceValue, because a variable would link the JSON
// decoder into every program that imports this package, such as a graded submission.
func input() Input {
	read.Do(func() { read.Input = readInput() })
	return read.Input
}

func readInput() (in Input) {
	if text := inputText(); text != "" {
		if err := json.Unmarshal([]byte(text), &in); err != nil {
			fail(fmt.Errorf("%s cannot be read: %w", Variable, err))
		}
	}
	return in
}

// Repeating reports whether this run is a repeat.
func Repeating() bool { return input().Marker != "" }

// Asked reports whether this run only answers a viewer, so that nobody sees its outputs.
func Asked() bool { return input().Key != "" }

// Value returns the option that the reader has chosen for the control with this label.
func Value(label string) (option string, ok bool) {
	option, ok = input().Values[label]
	return option, ok
}

// PositionOf returns where the chosen option of a control stood. It is zero if that is not known.
func PositionOf(label string) Position { return input().Positions[label] }

var (
	mu   sync.Mutex // a cell may show things from several goroutines
	keys = map[string]int{}
)

// Key returns the next key for a viewer of this kind: "cluster 1", "cluster 2".
// A deterministic program gives each viewer the same key in every run.
func Key(kind string) string {
	mu.Lock()
	defer mu.Unlock()
	keys[kind]++
	return fmt.Sprint(kind, " ", keys[kind])
}

// Question returns the viewer's question if this run was started to answer the
// viewer with this key.
func Question(key string) (json.RawMessage, bool) {
	if in := input(); key != "" && in.Key == key {
		return in.Question, true
	}
	return nil, false
}

// Asking returns the text of an Input that repeats this run, to put a question to the viewer with this key.
func Asking(key string, question any) string {
	in := input()
	in.Key, in.Marker = key, "@"
	in.Question, _ = json.Marshal(question) // a question that cannot be encoded gets no answer
	text, _ := json.Marshal(in)
	return string(text)
}

// Answer sends v to the viewer as JSON and ends the program.
func Answer(v any) {
	write(AnswerRecord, v)
	os.Exit(0)
}

// Display sends one output of a repeat: an object with its forms by media type.
func Display(forms any) {
	if !Asked() {
		write(displayRecord, forms)
	}
}

func write(kind byte, v any) {
	mu.Lock()
	defer mu.Unlock()
	out := json.NewEncoder(prefixed{input().Marker + string(kind)})
	out.SetEscapeHTML(false)
	if err := out.Encode(v); err != nil {
		fail(err)
	}
}

// prefixed writes a record in one piece, so that no print falls inside it.
type prefixed struct{ prefix string }

func (p prefixed) Write(record []byte) (int, error) {
	_, err := stdout.Write(append([]byte(p.prefix), record...))
	return len(record), err
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, err)
	os.Exit(2)
}
