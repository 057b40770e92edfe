package zoo_test

import (
	"maps"
	"os"
	"slices"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/faultline-go/faultline/pkg/zoo"
)

const schedulesFile = "testdata/schedules.txtar"

// schedules holds the encoded schedule of each mutant's run, by [scheduleName].
type schedules map[string][]byte

func scheduleName(m zoo.Mutant) string { return m.Protocol + "-" + m.Name + ".json" }

// readSchedules leaves out the schedules of mutants that no longer exist.
func readSchedules(t *testing.T) schedules {
	t.Helper()
	archive, err := txtar.ParseFile(schedulesFile)
	if err != nil {
		t.Fatal(err)
	}
	saved, mutants := schedules{}, zoo.All()
	for _, f := range archive.Files {
		if slices.ContainsFunc(mutants, func(m zoo.Mutant) bool { return scheduleName(m) == f.Name }) {
			saved[f.Name] = f.Data
		}
	}
	return saved
}

func (s schedules) write(t *testing.T) {
	t.Helper()
	var archive txtar.Archive
	for _, name := range slices.Sorted(maps.Keys(s)) {
		archive.Files = append(archive.Files, txtar.File{Name: name, Data: s[name]})
	}
	if err := os.WriteFile(schedulesFile, txtar.Format(&archive), 0o644); err != nil {
		t.Fatal(err)
	}
}
