//go:build !windows

package cli

import (
	"bytes"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/source/notices"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// embeddedIn returns the files that `go build` embeds in the program at root.
func embeddedIn(t *testing.T, root string) fstest.MapFS {
	t.Helper()
	var stderr bytes.Buffer
	list := exec.Command("go", "list", "-find", "-f", `{{join .EmbedFiles "\n"}}`, ".")
	list.Dir, list.Stderr = root, &stderr
	out, err := list.Output()
	if err != nil {
		t.Fatalf("the program in %s does not build: %v\n%s", root, err, &stderr)
	}
	files := fstest.MapFS{}
	for name := range strings.SplitSeq(strings.TrimSpace(string(out)), "\n") {
		data, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			t.Fatal(err)
		}
		files[name] = &fstest.MapFile{Data: data}
	}
	return files
}

var (
	teachersOnly = regexp.MustCompile(`^solutions/|^docs/(teach|internals)/|/_?versions/|^exercises/`)
	// A solution has this line, and code that only looks for it does not.
	solutionMark = regexp.MustCompile(`(?m)^\s*"?(\s|\\t)*(//|#+) BEGIN SOLUTION`)
)

// sampleExercise shows instructors how to write an exercise, so the program needs it with its solution.
const sampleExercise = "pkg/internal/grading/folder/sample/exercises/07x-two-phase-commit.ipynb"

// TestEmbeddedSources compares what the program embeds with what a class gets.
func TestEmbeddedSources(t *testing.T) {
	sample.Slow(t)
	embedded, size := embeddedIn(t, clone), 0
	for _, name := range layout.LessonsIn(embedded) { // a reader's changes do not count
		var err error
		if embedded[name].Data, err = os.ReadFile(filepath.Join(committed.Course(), name)); err != nil {
			delete(embedded, name)
		}
	}
	for name, file := range embedded {
		size += len(file.Data)
		if teachersOnly.MatchString(name) || strings.HasSuffix(name, ".ipynb") && name != sampleExercise && solutionMark.Match(file.Data) {
			t.Errorf("%s is embedded, but it may give away solutions: move it to a folder _versions", name)
		}
	}
	// Only package main embeds them, so their size decides what they add to a build. The limit
	// is about twice that size, so it catches only a large file that was added by mistake.
	if most := 50 << 20; size > most {
		t.Errorf("%d bytes are embedded, more than %d: every build of the program pays for them", size, most)
	}

	noSolutionIn(t, "the program", embedded)

	exercises, err := release.Exercises(clone, course.Exercises)
	if err != nil {
		t.Fatal(err)
	}
	class, unpacked := filepath.Join(t.TempDir(), "class"), filepath.Join(t.TempDir(), "unpacked")
	if _, err := release.StudentsFrom(t.Context(), clone, committed.Course(), class, exercises); err != nil {
		t.Fatal(err)
	}
	noSolutionIn(t, "a class's folder", os.DirFS(class))
	bundle.Sources = embedded
	defer func() { bundle.Sources = nil }()
	if err := install(t.Context(), unpacked, io.Discard); err != nil {
		t.Fatal(err)
	}
	for _, dir := range []string{"pkg", "notebooks", "exercises", "docs", "go.mod", "go.sum", "main.go", "requirements.txt"} {
		sameFiles(t, class, unpacked, dir)
	}
	if files, err := startingFiles(unpacked, ""); err != nil || files["first/main.go"] == nil {
		t.Errorf("a reader's folder does not get the README's first program (%v)", err)
	}

	// Set-up builds the program again from the unpacked sources.
	embeddedIn(t, unpacked)
}

func noSolutionIn(t *testing.T, what string, files fs.FS) {
	t.Helper()
	found, err := handout.FindLeaks(clone, files)
	if err != nil || len(found) > 0 {
		t.Errorf("%s gives away solutions (%v):\n%s", what, err, strings.Join(found, "\n"))
	}
}

// sameFiles checks that each file below dir in class has an equal copy in unpacked.
func sameFiles(t *testing.T, class, unpacked, dir string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS(class), dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.Contains(name, "/testdata/") || filepath.Base(name) == "stamp.json" {
			return err
		}
		if strings.HasPrefix(name, "notebooks/") && !courseNotebook.MatchString(name) {
			return nil // a reader's own file
		}
		want, err := os.ReadFile(filepath.Join(class, name))
		switch got, missing := os.ReadFile(filepath.Join(unpacked, name)); {
		case strings.HasPrefix(name, "exercises/") && !bytes.Equal(got, want):
			t.Errorf("an installed program has a stale %s: run `go run . release`", name)
		case missing != nil && !strings.HasPrefix(entry.Name(), "."):
			t.Errorf("an installed program lacks %s: Go embeds no name that begins with an underscore", name)
		case missing == nil && !bytes.Equal(got, want):
			t.Errorf("an installed program has a different %s", name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

var courseNotebook = regexp.MustCompile(`^notebooks/(further/)?\d[a-z\d.-]*\.ipynb$`)

func TestLicences(t *testing.T) {
	code, out, errs := call("licences")
	if code != 0 || out != notices.Text || !strings.Contains(out, readText(t, "../../LICENSE")) {
		t.Errorf("exit code %d, %d of %d bytes, %s", code, len(out), len(notices.Text), errs)
	}
}

func TestVersionFlag(t *testing.T) {
	code, out, errs := call("--version")
	if code != 0 || !regexp.MustCompile(`^faultline \S+ \(commit \w+\)\n$`).MatchString(out) {
		t.Fatalf("--version ends with %d and prints %q %q", code, out, errs)
	}
	if commit, err := exec.Command("git", "-C", clone, "rev-parse", "HEAD").Output(); err == nil && !strings.Contains(out, "(commit "+string(commit[:12])) {
		t.Errorf("--version prints %q in a clone at %s", out, commit)
	}
}
