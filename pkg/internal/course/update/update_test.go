package update

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func file(t *testing.T, cells ...*notebook.Cell) []byte {
	t.Helper()
	data, err := (&notebook.Notebook{FormatMinor: 5, Cells: cells}).Bytes()
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func text(source string) *notebook.Cell {
	return &notebook.Cell{Type: notebook.Markdown, Source: source}
}

func code(source string) *notebook.Cell { return &notebook.Cell{Type: notebook.Code, Source: source} }

func asking(source, question string, answers ...string) *notebook.Cell {
	data, _ := json.Marshal(map[string]any{"question": question, "answers": answers})
	c := code(source)
	c.Outputs = []*notebook.Output{{Type: notebook.DisplayData, Data: map[string]any{live.SceneMIME: string(data)}}}
	return c
}

func guessed(c *notebook.Cell) *notebook.Cell {
	setMetadata(c, guessKey, "my guess")
	return c
}

func betOn(c *notebook.Cell) *notebook.Cell {
	setMetadata(c, BetsKey, map[string]any{"Q": map[string]any{"guess": "yes"}})
	return c
}

func TestFolderLosesNothing(t *testing.T) {
	type cells = []*notebook.Cell
	ran := code("a")
	ran.ExecutionCount = 7
	scene := func() *notebook.Cell { return asking("a", "Q", "yes", "no") }
	for name, x := range map[string]struct {
		was, mine, fresh, want cells // want is fresh if it is nil
		needsCopy              bool
	}{
		"run to the end":    {was: cells{code("a")}, mine: cells{ran, code("")}, fresh: cells{code("b")}},
		"edited":            {was: cells{code("a")}, mine: cells{code("mine")}, fresh: cells{code("b")}, needsCopy: true},
		"a guess that fits": {was: cells{text("P")}, mine: cells{guessed(text("P"))}, fresh: cells{code("b"), text("P")}, want: cells{code("b"), guessed(text("P"))}},
		"a lost prediction": {was: cells{text("P")}, mine: cells{guessed(text("P"))}, fresh: cells{text("other")}, needsCopy: true},
		"a bet that fits": {was: cells{scene()}, mine: cells{betOn(scene())},
			fresh: cells{asking("b", "Q", "yes", "no")}, want: cells{betOn(asking("b", "Q", "yes", "no"))}},
		"a bet whose outputs were cleared": {was: cells{scene()}, mine: cells{betOn(code("a"))}, fresh: cells{text("new"), scene()}, want: cells{text("new"), betOn(scene())}},
		"another question":                 {was: cells{scene()}, mine: cells{betOn(scene())}, fresh: cells{text("new"), asking("a", "R", "yes", "no")}, needsCopy: true},
		"other answers":                    {was: cells{scene()}, mine: cells{betOn(scene())}, fresh: cells{asking("b", "Q", "1", "2")}, needsCopy: true},
		"another chart":                    {was: cells{asking("a", "Q")}, mine: cells{betOn(asking("a", "Q"))}, fresh: cells{asking("b", "Q")}, needsCopy: true},
		"only the bet fits": {was: cells{text("P"), scene()}, mine: cells{guessed(text("P")), betOn(scene())},
			fresh: cells{scene()}, want: cells{betOn(scene())}, needsCopy: true},
	} {
		t.Run(name, func(t *testing.T) {
			const lesson, exercise, gone = "notebooks/further/a.ipynb", "exercises/a.ipynb", "notebooks/gone.ipynb"
			dir, mine, fresh := t.TempDir(), file(t, x.mine...), file(t, x.fresh...)
			was := map[string]string{}
			for _, name := range []string{lesson, exercise, gone} {
				was[name] = Fingerprint(name, file(t, x.was...))
				if err := Write(filepath.Join(dir, name), mine); err != nil {
					t.Fatal(err)
				}
			}
			merged := fresh
			if x.want != nil {
				merged = file(t, x.want...)
			}
			want := map[string][]byte{lesson: merged, exercise: merged, gone: nil, "backups/a-*": nil, "backups/gone-*": mine}
			if x.needsCopy {
				want[exercise], want["backups/a-*"] = mine, mine
			} else if x.want == nil {
				want["backups/gone-*"] = nil
			}
			for range 2 { // the second time, as after an interruption, nothing changes
				result, err := Folder(dir, was, map[string][]byte{lesson: fresh, exercise: fresh})
				if err != nil || slices.Contains(result.Kept, exercise) != x.needsCopy {
					t.Fatalf("%+v, %v", result, err)
				}
				for name, content := range want {
					paths, _ := fs.Glob(os.DirFS(dir), name)
					if got, _ := os.ReadFile(filepath.Join(dir, strings.Join(paths, " and "))); string(got) != string(content) {
						t.Errorf("%s is\n%s\nwant\n%s", name, got, content)
					}
				}
			}
		})
	}
}

func TestCopiesAreNeverOverwritten(t *testing.T) {
	const name = "notebooks/a.ipynb"
	dir, was := t.TempDir(), map[string]string{name: "older"}
	versions := map[string]string{}
	for _, mine := range []string{"<<<<<<< HEAD", string(file(t, code("mine")))} {
		if err := Write(filepath.Join(dir, name), []byte(mine)); err != nil {
			t.Fatal(err)
		}
		result, err := Folder(dir, was, map[string][]byte{name: file(t, code("new"))})
		to := result.Copied[name]
		var said strings.Builder
		if result.Print(&said); err != nil || !strings.Contains(said.String(), to) || versions[to] != "" {
			t.Errorf("%s, %v", &said, err)
		}
		versions[to] = mine
	}
	for to, want := range versions {
		if got, _ := os.ReadFile(filepath.Join(dir, to)); string(got) != want {
			t.Errorf("%s is %q", to, got)
		}
	}
}

func TestEditedLessonStaysIfTheCourseHasNothingNew(t *testing.T) {
	const name = "notebooks/a.ipynb"
	dir, original, mine := t.TempDir(), file(t, code("a")), file(t, code("mine"))
	if err := Write(filepath.Join(dir, name), mine); err != nil {
		t.Fatal(err)
	}
	result, err := Folder(dir, map[string]string{name: Fingerprint(name, original)}, map[string][]byte{name: original})
	if got, _ := os.ReadFile(filepath.Join(dir, name)); err != nil || len(result.Copied) > 0 || string(got) != string(mine) {
		t.Errorf("%+v, %v: %s", result, err, got)
	}
}

func TestAReleasedBetStaysInTheToursFirstScene(t *testing.T) {
	const name = "notebooks/00-blockchain-tour.ipynb"
	fresh, err := os.ReadFile(filepath.Join(committed.Course(), name))
	if err != nil {
		t.Fatal(err)
	}
	released := scene{
		Title:    "Alice has one coin, and promises it to both shops.",
		Question: "Each computer believes the first payment that it hears of. Alice pays Bob first. Who hands over a bike?",
		Answers:  []string{"Only Bob", "Only Dave", "Both do", "Neither does"},
	}
	data, _ := json.Marshal(released)
	mine := asking("", released.Question)
	mine.Outputs[0].Data[live.SceneMIME] = string(data)
	if !placeBet(parse(name, fresh), mine, released.Question, "my bet") {
		t.Error("the bet has no place, because the scene's title, question or answers have changed")
	}
}

// The test data has the scenes of the tour of 7caf8003 without their code and runs, each with a bet.
func TestEveryBetOnAnEarlierTourStaysInTheTour(t *testing.T) {
	const name = "notebooks/00-blockchain-tour.ipynb"
	read := func(path string) []byte {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	betsIn := func(data []byte) map[string]any {
		all := map[string]any{}
		for _, c := range parse(name, data).Cells {
			bets, _ := c.Metadata[BetsKey].(map[string]any)
			maps.Copy(all, bets)
		}
		return all
	}
	dir, mine, fresh := t.TempDir(), read("testdata/tour-7caf8003.json"), read(filepath.Join(committed.Course(), name))
	if err := Write(filepath.Join(dir, name), mine); err != nil {
		t.Fatal(err)
	}
	was := mine
	for i, version := range [][]byte{fresh, bytes.Replace(fresh, []byte("Bob"), []byte("Robert"), 1)} {
		result, err := Folder(dir, map[string]string{name: Fingerprint(name, was)}, map[string][]byte{name: version})
		if err != nil || i > 0 && len(result.Copied) > 0 {
			t.Fatalf("update %d: %+v, %v", i+1, result, err)
		}
		if got, want := betsIn(read(filepath.Join(dir, name))), betsIn(mine); len(want) != 27 || !reflect.DeepEqual(got, want) {
			t.Errorf("after update %d, the bets are %v, want %v", i+1, got, want)
		}
		was = version
	}
}
