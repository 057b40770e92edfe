package folder

import (
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/grade"
)

// lastRunFile is in Out. No grade depends on it.
const lastRunFile = ".last-run.json"

// LastRun is what the previous run wrote.
type LastRun struct {
	Files  []string // relative to Out
	Grades []result
}

// LastRun returns the zero value if there was no run, or if its output has been deleted.
func (f Folder) LastRun() (last LastRun) {
	if data, err := os.ReadFile(f.Path(Out, lastRunFile)); err != nil || json.Unmarshal(data, &last) != nil {
		return LastRun{}
	}
	return last
}

// Publish writes files into Out, and removes those of the last run that are not among them.
func (f Folder) Publish(files map[string][]byte, reports []grade.Report) error {
	for _, name := range f.LastRun().Files {
		if _, current := files[name]; !current && filepath.IsLocal(name) {
			if err := os.Remove(f.Path(Out, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	names := slices.Sorted(maps.Keys(files))
	for _, name := range names {
		if err := write(f.Path(Out, name), files[name]); err != nil {
			return err
		}
	}
	data, err := json.Marshal(LastRun{Files: names, Grades: resultsOf(reports)})
	if err != nil {
		return err
	}
	return write(f.Path(Out, lastRunFile), data)
}
