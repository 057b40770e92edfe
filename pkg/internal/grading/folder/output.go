package folder

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// lastRunFile lies beside Out, because decisions depend on it and Out may be deleted. It
// changes no grade's number. Commit 4a4bc7aa and earlier ones kept it in Out.
const lastRunFile = ".last-run.json"

// LastRun is what the previous run wrote.
type LastRun struct {
	Files  []string // relative to Out
	Grades []result
	// Lost describes the grades by hand whose table was already missing.
	Lost     []string  `json:",omitempty"`
	Earnings []Earning `json:",omitempty"`
}

// Earning is what a student's work earns in an exercise, if no line by hand changes it.
type Earning struct {
	Student, Number string
	Points          float64
	// Line has the points and the comment of the line that replaces this result, if there is one.
	Line string `json:",omitempty"`
	// Replaced is what the work earned when that line was written.
	Replaced float64 `json:",omitempty"`
	// Stripped is the number in a line that does not count, because it may have lost its sign.
	Stripped float64 `json:",omitempty"`
}

// ByHand describes the grades that the table of points by hand gave when it was last read.
func (last LastRun) ByHand() []string {
	grades := slices.Clone(last.Lost)
	for _, old := range last.Grades {
		if old.ByHand {
			grades = append(grades, fmt.Sprintf("%s, %s: %s", old.Name, Number(old.Exercise), old.Points))
		}
	}
	return grades
}

// Counted returns the student whose grade came from each file, by the file's path in the folder.
func (last LastRun) Counted() map[string]string {
	students := map[string]string{}
	for _, old := range last.Grades {
		if old.File != "" {
			students[old.File] = old.Student
		}
	}
	return students
}

// LastRun returns the zero value if there was no run.
func (f Folder) LastRun() (last LastRun) {
	data, err := os.ReadFile(f.Path(lastRunFile))
	if errors.Is(err, fs.ErrNotExist) {
		data, err = os.ReadFile(f.Path(Out, lastRunFile))
	}
	if err != nil || json.Unmarshal(data, &last) != nil {
		return LastRun{}
	}
	return last
}

// Publish writes files into Out, and removes those of the last run that are not among them.
// The other arguments become the next [LastRun].
func (f Folder) Publish(files map[string][]byte, reports []report.Report, earnings []Earning, lost []string) error {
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
	data, err := json.Marshal(LastRun{Files: names, Grades: resultsOf(reports), Lost: lost, Earnings: earnings})
	if err != nil {
		return err
	}
	if err := write(f.Path(lastRunFile), data); err != nil {
		return err
	}
	return os.RemoveAll(f.Path(Out, lastRunFile))
}

// Follow returns the last run with the students' present IDs. It leaves out those for whom
// present returns "", and returns their names.
func (last LastRun) Follow(present func(id string) string) (_ LastRun, left []string) {
	var grades []result
	for _, old := range last.Grades {
		if old.Student = present(old.Student); old.Student != "" {
			grades = append(grades, old)
		} else if !slices.Contains(left, old.Name) {
			left = append(left, old.Name)
		}
	}
	last.Grades = grades
	return last, left
}

// Entries returns the last run's grades, by student and exercise.
func (last LastRun) Entries() map[[2]string]rules.Entry {
	entries := map[[2]string]rules.Entry{}
	for _, old := range last.Grades {
		key := [2]string{old.Student, old.Exercise}
		if points, err := strconv.ParseFloat(old.Points, 64); err == nil {
			entries[key] = rules.Entry{State: rules.Earned, Points: points}
		} else if old.Points == unknown {
			entries[key] = rules.Entry{State: rules.Unknown}
		}
	}
	return entries
}
