package notebooktest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// searchLonger takes the place of nb.Search. It uses other seeds than the lesson. One good instant
// satisfies Spec.Eventually, so it also demands that the property lasts for a Duration, or until the run is at rest.
const searchLonger = `func searchLonger(spec simtest.Spec, _ ...nb.ClusterOptions) {
	spec.Runs, spec.Seed = %d*cmp.Or(spec.Runs, 1000), %d
	if spec.Eventually != nil {
		spec.Eventually = heldFor(cmp.Or(spec.Duration, 4*time.Second), spec.Nodes, spec.Eventually)
	}
	result, err := simtest.Search(context.Background(), spec)
	if err != nil || result.Err != nil {
		panic(fmt.Sprintln(err, result))
	}
}

type runningWorld interface {
	Now() time.Duration
	InFlight() []sim.Envelope
	Timers(sim.ID) []sim.PendingTimer
}

func heldFor(length time.Duration, nodes int, property func(simtest.State) error) func(simtest.State) error {
	var since sync.Map // when the property has begun to hold in each run
	return func(s simtest.State) error {
		if err := property(s); err != nil {
			since.Delete(s)
			return err
		}
		w := s.(runningWorld)
		begun, _ := since.LoadOrStore(s, w.Now())
		hasTimers := func(id sim.ID) bool { return len(w.Timers(id)) > 0 }
		if w.Now()-begun.(time.Duration) < length && (slices.ContainsFunc(lesson.IDs(0, nodes), hasTimers) || len(w.InFlight()) > 0) {
			return errors.New("the property holds, but does not last")
		}
		since.Delete(s)
		return nil
	}
}`

func isClaim(cell *notebook.Cell) bool { return strings.HasPrefix(cell.ID, "claim") }

// A claim must hold, also in many more runs.
func TestLessonsKeepTheirClaims(t *testing.T) {
	sample.Slow(t)
	tools := packages(t)
	for _, path := range lessons(t) {
		for i, cell := range read(t, path).CodeCells() {
			if !isClaim(cell) {
				continue
			}
			t.Run(filepath.Base(path)+"/"+cell.ID, func(t *testing.T) {
				cells := codeOf(t, path)[:i+1]
				if !strings.Contains(cells[i], "nb.Search(") {
					t.Fatal("the cell searches nothing")
				}
				cells[i] = fmt.Sprintf(searchLonger, sample.Size(16), sample.Seed(t)) + "\n" +
					strings.ReplaceAll(cells[i], "nb.Search(", "searchLonger(")
				program := lastProgram(t, tools, cells)
				t.Parallel()
				if shown, err := runProgram(t, tools, program); err != nil {
					t.Errorf("%v: %.9000s", err, shown)
				}
			})
		}
	}
}

func TestAPropertyThatHoldsOnlyBrieflyKeepsNoClaim(t *testing.T) {
	sample.Slow(t)
	const blinking = `
type Lamp struct {
	lesson.Idle
	on bool
}

func (l *Lamp) Start(env sim.Env) { env.SetTimer("switch", time.Second) }

func (l *Lamp) Timer(env sim.Env, name string) {
	l.on = !l.on
	l.Start(env)
}

%%
searchLonger(simtest.Spec{
	Nodes: 1,
	New:   func(sim.ID) sim.Node { return &Lamp{} },
	Eventually: func(s simtest.State) error {
		return lesson.If(s.Node(0).(*Lamp).on, nil, errors.New("it is off"))
	},
})`
	tools := packages(t)
	shown, err := runProgram(t, tools, lastProgram(t, tools, []string{fmt.Sprintf(searchLonger, 1, 0) + blinking}))
	if err == nil || !strings.Contains(shown, "Eventually never holds") {
		t.Errorf("a blinking lamp counts as lit (%v): %.2000s", err, shown)
	}
}

var directive = regexp.MustCompile(`(?m)^// (edit|cell|choose|says|want|never): (.*)$`)

// Each archive in testdata/conclusions has cases for the notebook of its name. A case is a last cell,
// which panics if a conclusion of the lesson is false. It may have these lines:
//
//	// edit: OLD => NEW          changes the first OLD in the lesson's code; \n is a line break
//	// cell: ID                  runs that cell of the lesson instead
//	// choose: LABEL => OPTION   sets one of that cell's controls
//	// says: TEXT                must be in the lesson's prose, so that an invitation is tested as it is worded
//	// want: PATTERN             must match what the cell shows
//	// never: PATTERN            must not
//
// The first case always runs, and the others are sampled.
func TestLessonsConcludeWhatIsTrue(t *testing.T) {
	sample.Slow(t)
	tools := packages(t)
	files, err := filepath.Glob("testdata/conclusions/*.txtar")
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no archives (%v)", err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".txtar")
		t.Run(name, func(t *testing.T) {
			archive, err := txtar.ParseFile(file)
			if err != nil || len(archive.Files) == 0 {
				t.Fatalf("there are no cases (%v)", err)
			}
			for _, c := range append(archive.Files[:1:1], sample.Of(t, archive.Files[1:])...) {
				t.Run(c.Name, func(t *testing.T) {
					tryCase(t, tools, notebookCalled(t, name), string(c.Data))
				})
			}
		})
	}
}

// notebookCalled returns the path of a lesson, a further reading or an exercise's solution.
func notebookCalled(t *testing.T, name string) string {
	t.Helper()
	for _, folder := range notebookFolders {
		path := filepath.Join(pathOf(t, folder), name+".ipynb")
		if _, err := os.Stat(path); err == nil {
			return path
		}
	}
	t.Fatalf("there is no notebook %s", name)
	return ""
}

// tryCase runs a case, and returns what its cell shows.
func tryCase(t *testing.T, tools *toolchain.Toolchain, lesson, text string) string {
	cells := editedCode(t, lesson, text)
	options := map[string]string{}
	lines, chosen := directive.FindAllStringSubmatch(text, -1), len(cells)
	for _, line := range lines {
		switch line[1] {
		case "says":
			if !strings.Contains(textOf(t, lesson), line[2]) {
				t.Fatalf("the lesson does not say %q", line[2])
			}
		case "choose":
			label, option, _ := strings.Cut(line[2], " => ")
			options[label] = option
		case "cell":
			chosen = slices.IndexFunc(read(t, lesson).CodeCells(), func(c *notebook.Cell) bool { return c.ID == line[2] })
			if chosen < 0 {
				t.Fatalf("the lesson has no cell %q", line[2])
			}
		}
	}
	program := lastProgram(t, tools, append(cells, text)[:chosen+1])
	if program == "" {
		t.Fatal("the case runs nothing")
	}
	t.Parallel()
	shown, err := runWith(t, buildProgram(t, tools, program), options)
	if err != nil {
		t.Fatalf("%v: %.3000s", err, shown)
	}
	for _, line := range lines {
		if kind := line[1]; (kind == "want" || kind == "never") && regexp.MustCompile(line[2]).MatchString(shown) != (kind == "want") {
			t.Errorf("%s, but the cell shows: %.3000s", line[0], shown)
		}
	}
	return shown
}

// editedCode returns the code cells of a lesson after the edits of a case.
func editedCode(t *testing.T, lesson, text string) []string {
	t.Helper()
	cells := codeOf(t, lesson)
	for _, line := range directive.FindAllStringSubmatch(text, -1) {
		if line[1] != "edit" {
			continue
		}
		old, replacement, _ := strings.Cut(strings.ReplaceAll(line[2], `\n`, "\n"), " =>")
		i := slices.IndexFunc(cells, func(cell string) bool { return strings.Contains(cell, old) })
		if i < 0 {
			t.Fatalf("the lesson has no %q", old)
		}
		cells[i] = strings.Replace(cells[i], old, strings.TrimPrefix(replacement, " "), 1)
	}
	return cells
}

// lastProgram returns the program of the last cell, as the lab builds it from the notebook's text.
func lastProgram(t *testing.T, from program.Packages, cells []string) string {
	t.Helper()
	n := &program.Notebook{Ungraded: true}
	for i, source := range cells {
		n.Cells = append(n.Cells, program.NotebookCell{ID: fmt.Sprint(i), Number: i + 1, Source: source})
	}
	last := n.Cells[len(cells)-1]
	book := program.Book{Packages: from}
	out := book.Run(program.Run{ID: last.ID, Number: last.Number, Source: last.Source, Notebook: n})
	if len(out.Problems) > 0 {
		t.Fatal(out.Problems)
	}
	return string(out.File)
}
