package tour

import (
	"encoding/json"
	"log"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// cell is the ID of a cell of the notebook, or of one that newCell has made. The tests run it
// as the kernel does, in a process of its own, because controls belong to a process.
type cell string

var testCells = map[cell]func(){}

// newCell registers a cell that the notebook does not have, such as a reader's edit.
// Call it in the declaration of a package's variable.
func newCell(run func()) cell {
	c := cell("test-" + strconv.Itoa(len(testCells)))
	testCells[c] = run
	return c
}

// executable returns the path of the program that contains the cell.
func (c cell) executable() (string, error) {
	if testCells[c] != nil {
		return os.Executable()
	}
	return notebookProgram()
}

const (
	cellVariable = "FAULTLINE_TOUR_CELL"
	recordMarker = "<record>"
)

func TestMain(m *testing.M) {
	if run := testCells[cell(os.Getenv(cellVariable))]; run != nil {
		run()
		return
	}
	var err error
	if buildDir, err = os.MkdirTemp("", "faultline-tour-"); err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(buildDir)
	m.Run()
}

// controls holds the reader's choices by label, as the page shows them, such as "20ms".
type controls map[string]string

// readerMove is a move of the reader. A request is named by its label.
type readerMove struct {
	move.Move
	label string
}

func crashAt(at time.Duration, id sim.ID) readerMove {
	return readerMove{Move: move.Move{Kind: move.Crash, At: at, Process: id}}
}

func restartAt(at time.Duration, id sim.ID) readerMove {
	return readerMove{Move: move.Move{Kind: move.Restart, At: at, Process: id}}
}

func requestAt(at time.Duration, label string) readerMove {
	return readerMove{Move: move.Move{Kind: move.Request, At: at}, label: label}
}

// catch drops a message of an earlier run, just after it has been sent.
func catch(f cluster.Flight) readerMove {
	message := move.Message{
		Name: sim.MessageName{From: f.From, To: f.To, N: f.N},
		Copy: 1, Sent: f.Sent, Delays: []time.Duration{f.Due - f.Sent},
	}
	drop := move.Move{Kind: move.Drop, At: f.Sent + 1, Messages: []move.Message{message}}
	return readerMove{Move: drop}
}

// played is what the reader has seen of a run.
type played struct {
	nb.Outcome
	Question string
	Answers  []string
	Captions []string
	Run      *cluster.Recording
	// Guess is the right guess, if the scene has a chart.
	Guess string
	// Size is the number of bytes that the scene without moves takes in a notebook.
	Size int
}

// reached returns the numbers of the goals that the run has reached, counted from 1.
func (p played) reached() []int {
	var numbers []int
	for i, goal := range p.Goals {
		if goal.Reached {
			numbers = append(numbers, i+1)
		}
	}
	return numbers
}

// play runs the cell with the reader's controls, which may be nil, and moves.
func (c cell) play(t *testing.T, values controls, moves ...readerMove) played {
	t.Helper()
	var shown struct {
		Key, Question string
		Answers       []string
		Requests      []cluster.Request
		Recording     *cluster.Recording
		Chart         struct{ Outcome nb.Outcome }
	}
	var scene string
	for _, record := range c.records(t, live.Input{Values: values}) {
		var forms map[string]string
		decode(t, record, &forms)
		scene += forms[live.SceneMIME]
	}
	decode(t, scene, &shown)
	checkControls(t, scene, values)
	p := played{Question: shown.Question, Answers: shown.Answers, Run: shown.Recording}
	p.Guess, p.Size = shown.Chart.Outcome.Answer, len(scene)
	if len(moves) > 0 {
		resolved := resolve(t, moves, shown.Requests)
		question := encode(t, cluster.Question{Want: "scene", Moves: resolved})
		input := live.Input{Values: values, Key: shown.Key, Question: []byte(question)}
		var answer cluster.Answer
		decode(t, strings.Join(c.records(t, input), ""), &answer)
		if answer.Error != "" {
			t.Fatal(answer.Error)
		}
		p.Run = answer.Recording
	}
	decode(t, encode(t, p.Run.Scene.Outcome), &p.Outcome)
	for _, beat := range p.Run.Scene.Beats {
		if beat.Caption != "" {
			p.Captions = append(p.Captions, beat.Caption)
		}
	}
	return p
}

// checkControls fails the test if it has chosen an option that the scene does not offer.
func checkControls(t *testing.T, scene string, values controls) {
	t.Helper()
	var shown struct {
		Controls []struct {
			Label   string
			Options []string
			Chosen  int
		}
	}
	decode(t, scene, &shown)
	chosen := controls{}
	for _, c := range shown.Controls {
		chosen[c.Label] = c.Options[c.Chosen]
	}
	for label, option := range values {
		if chosen[label] != option {
			t.Fatalf("%q cannot be set to %q; the controls are %v", label, option, shown.Controls)
		}
	}
}

// resolve replaces the labels of requests with their indices.
func resolve(t *testing.T, moves []readerMove, requests []cluster.Request) []cluster.Move {
	t.Helper()
	var resolved []cluster.Move
	for _, m := range moves {
		next, found := cluster.Move{Move: m.Move}, m.label == ""
		for i, request := range requests {
			if request.Label == m.label {
				next.Request, next.Process, found = i, request.On[0], true
			}
		}
		if !found {
			t.Fatalf("the scene has no request %q", m.label)
		}
		resolved = append(resolved, next)
	}
	return resolved
}

// records runs the cell once, and returns the JSON of its outputs or of its answer.
func (c cell) records(t *testing.T, input live.Input) []string {
	t.Helper()
	input.Marker = recordMarker
	path, err := c.executable()
	if err != nil {
		t.Fatal(err)
	}
	command := exec.Command(path)
	command.Env = append(os.Environ(),
		cellVariable+"="+string(c), live.Variable+"="+encode(t, input))
	output, err := command.CombinedOutput()
	if err != nil {
		t.Fatalf("the cell %s fails: %v\n%s", c, err, output)
	}
	var records []string
	for line := range strings.Lines(string(output)) {
		if _, record, ok := strings.Cut(line, recordMarker); ok {
			records = append(records, record[1:]) // the first byte is the record's kind
		}
	}
	return records
}

func encode(t *testing.T, value any) string {
	t.Helper()
	data, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func decode(t *testing.T, data string, into any) {
	t.Helper()
	if err := json.Unmarshal([]byte(data), into); err != nil {
		t.Fatalf("%v in %.200q", err, data)
	}
}
