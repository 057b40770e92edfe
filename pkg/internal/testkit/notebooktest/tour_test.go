package notebooktest

import (
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func tour(t *testing.T) *notebook.Notebook {
	t.Helper()
	n, err := notebook.Read(filepath.Join(home(t).Notebooks(), "00-blockchain-tour.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func TestTourStaysShort(t *testing.T) {
	n := tour(t)
	for _, cell := range n.Cells {
		cell.Source = folded.ReplaceAllString(cell.Source, "") // the story can be followed without the folds
	}
	e := effortOf(n)
	withGoals := e.minutes()
	e.goals = 0
	if e.minutes() < 45 || e.minutes() > 60 || withGoals > 80 {
		t.Errorf("the tour takes %.1f minutes (%+v), and %.1f with every goal; want 45 to 60, and at most 80", e.minutes(), e, withGoals)
	}
}

// A reader can start anywhere, also in the web version: each cell compiles in an empty
// notebook, and imports only what a browser can run.
func TestTourCellsStandAlone(t *testing.T) {
	compiled := packages(t)
	for _, cell := range tour(t).CodeCells() {
		t.Run(cell.ID, func(t *testing.T) {
			source := programs(t, compiled, []string{cell.Source})[0]
			file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.ImportsOnly)
			if err != nil {
				t.Fatalf("the cell is not a complete program: %v", err)
			}
			for _, spec := range file.Imports {
				path, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "github.com/faultline-go/faultline/")
				if ours && layout.CellsOf(path) != layout.LabAndWeb {
					t.Errorf("the web version does not have the package %s", path)
				}
			}
		})
	}
}

// JupyterLab shows the first line of a folded cell as its label.
func TestTourCodeIsFoldedAndLive(t *testing.T) {
	for _, cell := range tour(t).CodeCells() {
		if jupyter, _ := cell.Metadata["jupyter"].(map[string]any); jupyter["source_hidden"] != true {
			t.Errorf("the code of cell %s is not folded", cell.ID)
		}
		if !strings.HasPrefix(cell.Source, "// ") {
			t.Errorf("cell %s does not begin with a comment that labels it", cell.ID)
		}
		if sceneOf(cell) == "" {
			t.Errorf("cell %s shows no scene", cell.ID)
		}
	}
}

// sceneOf returns the data of the scene or the guess that a cell shows, or "".
func sceneOf(cell *notebook.Cell) string {
	for _, o := range cell.Outputs {
		if o.Data[live.SceneMIME] != nil {
			return o.String(live.SceneMIME)
		}
	}
	return ""
}

// The scenes do the explaining, so nearly all of them play a run.
func TestTourScenesMove(t *testing.T) {
	moving := 0
	for _, cell := range tour(t).CodeCells() {
		if strings.Contains(sceneOf(cell), `"recording":`) {
			moving++
		}
	}
	if moving < 14 {
		t.Errorf("the tour has %d scenes that move, want at least 14", moving)
	}
}

func TestTourHasSlideTypes(t *testing.T) {
	for _, cell := range tour(t).Cells {
		slideshow, _ := cell.Metadata["slideshow"].(map[string]any)
		if kind, _ := slideshow["slide_type"].(string); !slices.Contains([]string{"slide", "subslide", "fragment", "skip", "notes", "-"}, kind) {
			t.Errorf("cell %s has the slide type %q", cell.ID, kind)
		}
	}
}

func TestTourChaptersAreComplete(t *testing.T) {
	var text strings.Builder
	for _, cell := range tour(t).Cells {
		if cell.Type == notebook.Markdown {
			text.WriteString(cell.Source + "\n")
		} else {
			text.WriteString(sceneOf(cell) + "\n")
		}
	}
	parts := 0
	for part := range strings.SplitSeq(text.String(), "\n## ") {
		title, _, _ := strings.Cut(part, "\n")
		if !strings.Contains(title, " · ") {
			continue // the introduction or the conclusion
		}
		parts++
		for _, want := range []string{`"question":`, `"goals":`, "**Takeaway:**", "](https://", ".ipynb)"} {
			if !strings.Contains(part, want) {
				t.Errorf("chapter %q has no %s", title, want)
			}
		}
	}
	if parts != 5 {
		t.Errorf("the tour has %d chapters, want 5", parts)
	}
}

// The course was commissioned for a module with these topics.
func TestTourCoversTheModule(t *testing.T) {
	text := textOf(t, filepath.Join(home(t).Notebooks(), "00-blockchain-tour.ipynb"))
	text = regexp.MustCompile(`<a id=".*?"></a>|(?m)^Go deeper.*$|\]\([^)]*\)|\*`).ReplaceAllString(text, "") // a link teaches nothing
	for _, topic := range []string{
		"distributed system", "internet", "search", "streaming",
		"partial failure", "slow", "lose|loss|lost", "delay", "duplicate", "reorder|overtake", "partition",
		"drift", "ppm|parts per million", "crash", "omission", "Byzantine fault",
		`\bCAP\b`, "consistency", "availab", "partition tolerance", `\bCP\b`, `\bAP\b`, "longest chain",
		"consensus", "Two Generals", "Byzantine Generals", `3f \+ 1`,
		"Paxos", "Raft", "PBFT", "Nakamoto", "Tendermint",
		"primary.backup", "state machine replication",
		`\bsynchronous`, "asynchronous", "FLP", "partially synchronous",
		"eventual consistency", "idempoten", "atomic broadcast",
		"traditional database", "Bitcoin",
	} {
		if !regexp.MustCompile("(?i)" + topic).MatchString(text) {
			t.Errorf("the tour does not cover %q", topic)
		}
	}
}

// The module asks for three charts. A scene without answers begins with a guess on its chart.
func TestTourHasThreeChartsToGuessOn(t *testing.T) {
	var charts []string
	for _, cell := range tour(t).CodeCells() {
		if s := parseScene(t, sceneOf(cell)); s.Chart != nil && s.Answers == nil {
			charts = append(charts, cell.ID)
		}
	}
	if want := []string{"timestamps", "retries", "latency"}; !slices.Equal(charts, want) {
		t.Errorf("the reader guesses on the charts of %q, want %q", charts, want)
	}
}
