package notebooktest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// home is this clone, with the lessons that the tests read.
func home(t *testing.T) setup.Home {
	t.Helper()
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	h.Folder = committed.Course()
	return h
}

// paths are the notebooks that are committed with their outputs.
func paths(t *testing.T) []string {
	t.Helper()
	var found []string
	for _, name := range layout.LessonsIn(os.DirFS(home(t).Course())) {
		if ours, _ := filepath.Match("[0-9][0-9]*-*.ipynb", filepath.Base(name)); ours {
			found = append(found, filepath.Join(home(t).Course(), name))
		}
	}
	if len(found) == 0 {
		t.Fatal("there are no notebooks")
	}
	return found
}

// notebookFolders are the folders of the clone that hold notebooks.
var notebookFolders = []string{layout.Lessons, layout.Further, "solutions", layout.Blank}

// pathOf returns where the tests read a file or folder of the clone.
func pathOf(t *testing.T, name string) string {
	t.Helper()
	if strings.HasPrefix(name, layout.Lessons) {
		return filepath.Join(committed.Course(), name)
	}
	return filepath.Join(home(t).Root, name)
}

// notebooksIn returns the paths of the notebooks in one of them.
func notebooksIn(t *testing.T, folder string) []string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(pathOf(t, folder), "*.ipynb"))
	if err != nil || len(found) == 0 {
		t.Fatalf("there are no notebooks in %s (%v)", folder, err)
	}
	return found
}

// nameOf returns a notebook's path from the folder of the lessons.
func nameOf(path string) string {
	return path[strings.LastIndex(path, "/notebooks/")+len("/notebooks/"):]
}

// quickLesson is the notebook that the quick tests execute.
const quickLesson = "03-unreliable-networks.ipynb"

// Every notebook, executed in a fresh kernel, gives what is committed, and its controls
// work at both ends of their ranges.
func TestNotebooksGiveTheirCommittedOutputs(t *testing.T) {
	h := setup.Home{Root: home(t).Root}
	prepare := setup.Setup
	if sample.Quick() { // that lesson needs none of ECharts' extensions
		prepare = setup.SetupKernel
	}
	if err := prepare(t.Context(), h, os.Stderr); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(committed.Lesson(quickLesson)); err != nil {
		t.Fatal(err)
	}
	for _, path := range paths(t) {
		t.Run(nameOf(path), func(t *testing.T) {
			if nameOf(path) != quickLesson {
				sample.Slow(t)
			}
			t.Parallel()
			stored, err := notebook.Read(path)
			if err != nil {
				t.Fatal(err)
			}
			executed, err := jupyter.Execute(t.Context(), h, path, jupyter.ExecOptions{TryControls: true})
			if err != nil {
				t.Fatal(err)
			}
			for i, cell := range stored.CodeCells() {
				if diff := DiffOutputs(cell.Outputs, executed.CodeCells()[i].Outputs); diff != "" {
					t.Errorf("cell [%d], %.60q: %s", i+1, cell.Source, diff)
				}
			}
			if t.Failed() {
				t.Logf("if the change is meant: go run . exec --write notebooks/%s", nameOf(path))
			}
		})
	}
}

// Committed notebooks carry no path of a machine and stay small.
func TestNotebooksAreFitToCommit(t *testing.T) {
	const most = 1 << 20 // about twice the largest, so only a runaway output exceeds it
	for _, path := range paths(t) {
		n, err := notebook.Read(path)
		if err != nil {
			t.Fatal(err)
		}
		data, err := n.Bytes()
		if err != nil {
			t.Fatal(err)
		}
		if len(data) > most {
			t.Errorf("%s has %d KB, more than %d", nameOf(path), len(data)>>10, most>>10)
		}
		for _, bad := range []string{"/home/", "/Users/", "/root/", "gonb_0"} {
			if strings.Contains(string(data), bad) {
				t.Errorf("%s contains %q", nameOf(path), bad)
			}
		}
	}
}

// In the web version, a notebook does not open after another one with the same file name has been used.
func TestNoTwoNotebooksShareAFileName(t *testing.T) {
	seen := map[string]string{}
	for _, path := range append(paths(t), exercises(t)...) {
		if other, found := seen[filepath.Base(path)]; found {
			t.Errorf("%s has the same name as %s", path, other)
		}
		seen[filepath.Base(path)] = path
	}
}
