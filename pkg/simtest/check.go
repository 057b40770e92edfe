//go:build !js

package simtest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/clusterpage"
)

// Check tests the Spec in a subtest called simtest. With -v, it logs what it has tried.
//
// It first replays each failure that it has saved in testdata/TestName/simtest, as a subtest
// with the name of the file. Commit these files, so that they become regression tests. A subtest
// is skipped if the Spec no longer allows its run, or if the nodes have changed so that the
// replay passes on another course than its recording.
//
// If no replay fails, Check calls [Search]. It saves a violation, and reports it with a
// diagram, a command that repeats it, and the path of a page on which you can step through it.
func Check(t *testing.T, spec Spec) {
	t.Helper()
	if err := spec.validate(); err != nil {
		t.Fatalf("simtest: %v", err)
	}
	t.Run("simtest", func(t *testing.T) {
		t.Helper()
		test, dir := t.Name(), folderOf(t.Name())
		files, _ := filepath.Glob(filepath.Join(dir, "*.json")) // folderOf leaves no pattern in dir
		if len(files) > 0 {
			if _, err := spec.checkApart(); err != nil { // a replay could hide it from the search
				t.Fatalf("simtest: %v", err)
			}
			spec.adapt(t.Context())
		}
		for _, file := range files {
			t.Run(strings.TrimSuffix(filepath.Base(file), ".json"), func(t *testing.T) {
				t.Helper()
				spec.checkSaved(t, file)
			})
		}
		if !t.Failed() {
			t.Run("search", func(t *testing.T) {
				t.Helper()
				spec.checkSearch(t, test, dir)
			})
		}
	})
}

func (s *Spec) checkSaved(t *testing.T, file string) {
	t.Helper()
	r, doubt, err := s.replayFile(file)
	switch {
	case err != nil:
		t.Fatalf("simtest: %s: %v", file, err)
	case doubt != "":
		t.Skipf("%s is skipped: %s", file, doubt)
	case r.err != nil:
		t.Fatalf("the run in %s fails\n%s\n\n%s\n%s", file, r.describe(), command(t.Name()), page(t.Name(), r))
	}
}

func (s *Spec) checkSearch(t *testing.T, test, dir string) {
	t.Helper()
	result, err := Search(t.Context(), *s)
	switch {
	case err != nil:
		t.Fatal(err)
	case result.Err == nil:
		t.Log(result)
	case result.run == nil:
		t.Fatal(result)
	default:
		name, err := result.run.save(dir, test)
		again := fmt.Sprintf("saved as:   %s\n%s", filepath.Join(dir, name+".json"), command(test+"/"+name))
		if err != nil {
			again = fmt.Sprintf("not saved:  %v\n%s", err, command(t.Name()))
		}
		t.Fatalf("%v\n\n%s\n%s", result, again, page(test, result.run))
	}
}

var unusual = regexp.MustCompile(`[^\pL\pN_#=+,-]`)

// folderOf returns the folder for the saved failures of a test. Different tests get different
// folders, whose names are valid on every system.
func folderOf(test string) string {
	path := "testdata"
	for name := range strings.SplitSeq(test, "/") {
		path = filepath.Join(path, unusual.ReplaceAllStringFunc(name, func(r string) string { return fmt.Sprintf("%%%X", r) }))
	}
	return path
}

// command returns a line with the command that runs only this subtest, from any folder.
func command(test string) string {
	pattern := convert.All(strings.Split(test, "/"), func(name string) string { return "^" + regexp.QuoteMeta(name) + "$" })
	dir, _ := os.Getwd()
	return fmt.Sprintf("repeat it:  go test -C %s -run %s", terminal.Quote(dir), terminal.Quote(strings.Join(pattern, "/")))
}

// page writes the debugger's page for a run, and returns a line with its path.
func page(title string, r *run) string {
	path, err := writePage(title, r)
	if err != nil {
		return fmt.Sprintf("there is no page to debug it: %v", err)
	}
	return "debug it:   " + path
}

func writePage(title string, r *run) (path string, err error) {
	view := cluster.Spec{Title: title, MaxEvents: 4000}
	r.prepare(&view)
	recording, err := cluster.Record(view)
	if err != nil {
		return "", err
	}
	file, err := os.CreateTemp("", "simtest-*.html")
	if err != nil {
		return "", err
	}
	if err := clusterpage.Write(file, recording); err != nil {
		file.Close()
		return "", err
	}
	return file.Name(), file.Close()
}
