package reader

import (
	"compress/gzip"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// switchLesson returns a lesson whose cell has a choice, runs a statement, and searches.
func switchLesson(statement string) map[string]*notebook.Notebook {
	cell := codeCell(`type Idle struct{}

func (Idle) Start(sim.Env)                {}
func (Idle) Receive(sim.Env, sim.ID, any) {}
func (Idle) Timer(sim.Env, string)        {}

%%
rule := nb.Choice("rule", "kept", "broken", "<bent>")
`+statement+`
nb.Search(simtest.Spec{
	Nodes: 2, Runs: 5, Duration: time.Second,
	New: func(sim.ID) sim.Node { return Idle{} },
	Invariant: func(simtest.State) error {
		if rule != "kept" {
			return errors.New("the rule is " + rule)
		}
		return nil
	},
})
fmt.Println("searched with", rule)`, "the saved result")
	const saved = `{"kind":"choice","label":"rule","options":["kept","broken","<bent>"],"chosen":0}`
	control := &notebook.Output{Type: notebook.DisplayData, Data: map[string]any{live.ControlMIME: saved}}
	cell.Outputs = append([]*notebook.Output{control}, cell.Outputs...)
	return map[string]*notebook.Notebook{"01-a.ipynb": {Cells: []*notebook.Cell{cell}}}
}

// storedAnswers returns the outputs that the page of switchLesson offers, by option.
func storedAnswers(t *testing.T, dir string) map[string]string {
	t.Helper()
	match := regexp.MustCompile(`data-answers="([^"]*)"`).FindStringSubmatch(readFile(t, dir, folder, "01-a.html"))
	if match == nil {
		t.Fatal("the page has no answers")
	}
	var answers []answer
	if err := json.Unmarshal([]byte(html.UnescapeString(match[1])), &answers); err != nil {
		t.Fatal(err)
	}
	stored := map[string]string{}
	for _, a := range answers {
		file, err := gzip.NewReader(strings.NewReader(readFile(t, dir, folder, a.File)))
		if err != nil {
			t.Fatal(err)
		}
		outputs, err := io.ReadAll(file)
		if err != nil {
			t.Fatal(err)
		}
		stored[a.Values["rule"]] = string(outputs)
	}
	return stored
}

func TestAnswersAreComputedOnce(t *testing.T) {
	sample.Slow(t)
	log := filepath.Join(t.TempDir(), "runs")
	count := fmt.Sprintf(`runs, _ := os.ReadFile(%q); os.WriteFile(%[1]q, append(runs, '.'), 0o644)`, log)
	for _, build := range []struct {
		text string
		runs int
	}{{"first edition", 3}, {"first edition", 3}, {"second edition", 6}} {
		dir := writeCourse(t, Site{Lab: fstest.MapFS{}}, switchLesson(fmt.Sprintf("%s; fmt.Println(%q)", count, build.text)))
		stored := storedAnswers(t, dir)
		wantAll(t, stored["kept"], build.text, "searched with kept")
		wantAll(t, stored["broken"], build.text, "the rule is broken")
		wantAll(t, readFile(t, dir, folder, "01-a.html"), `id="programs">[]<`)
		if runs := len(readFile(t, log)); runs != build.runs {
			t.Errorf("after building the %s, the cell has run %d times, want %d", build.text, runs, build.runs)
		}
	}
}

func TestACellWithoutAnswersKeepsItsProgram(t *testing.T) {
	sample.Slow(t)
	var notes strings.Builder
	dir := writeCourse(t, Site{Lab: fstest.MapFS{}, Notes: &notes}, map[string]*notebook.Notebook{
		"01-a.ipynb": switchLesson(`if rule == "broken" { panic("on purpose") }`)["01-a.ipynb"],
		"02-b.ipynb": switchLesson(`if rule == "broken" { nb.Slider("loss", 0, 9, 1) }`)["01-a.ipynb"],
	})
	wantAll(t, notes.String(), "01-a.ipynb", `code cell 1 fails with the choices {"rule":"broken"}`, "on purpose", "02-b.ipynb", "other controls")
	for _, page := range []string{"01-a.html", "02-b.html"} {
		wantAll(t, readFile(t, dir, folder, page), `data-program="0"`)
	}
}
