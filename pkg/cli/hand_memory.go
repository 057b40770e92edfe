//go:build !windows

package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// handMemory lists the files of points by hand that have been used for each path of
// submissions, the latest first. All paths are absolute. The tables of course files
// are listed under "", because they count only while a course file names them.
type handMemory map[string][]string

func handMemoryFile(h setup.Home) string { return filepath.Join(h.Own(), "by-hand.json") }

func readHandMemory(h setup.Home) handMemory {
	var memory handMemory
	if data, err := os.ReadFile(handMemoryFile(h)); err != nil || json.Unmarshal(data, &memory) != nil || memory == nil {
		return handMemory{}
	}
	return memory
}

// usedFor returns the files that were used for these paths, for folders in them, or for
// folders around them.
func (memory handMemory) usedFor(submissions []string) (files []string) {
	within := func(outer, inner string) bool {
		rest, err := filepath.Rel(outer, inner)
		return err == nil && filepath.IsLocal(rest)
	}
	for _, known := range slices.Sorted(maps.Keys(memory)) {
		if slices.ContainsFunc(submissions, func(path string) bool {
			return within(known, folder.Absolute(path)) || within(folder.Absolute(path), known)
		}) {
			files = append(files, memory[known]...)
		}
	}
	return files
}

// rememberByHand records the files that this run has used. It forgets only the files that no
// longer exist, because submissions may have moved.
func (f gradeFlags) rememberByHand(h setup.Home, plan coursefile.Course, files []grading.HandFile, submissions []string) error {
	if len(files) == 0 {
		return nil
	}
	memory := readHandMemory(h)
	for _, file := range slices.Backward(files) {
		var keys []string
		switch {
		case file.Remembered:
		case file.Path == plan.ByHand.Text:
			keys = []string{""}
		default:
			keys = convert.All(submissions, folder.Absolute)
		}
		for _, key := range keys {
			path := folder.Absolute(file.Path)
			memory[key] = slices.Insert(slices.DeleteFunc(memory[key], func(other string) bool { return other == path }), 0, path)
		}
	}
	for key, paths := range memory {
		memory[key] = slices.DeleteFunc(paths, func(path string) bool {
			_, err := os.Stat(path)
			return err != nil
		})
	}
	maps.DeleteFunc(memory, func(_ string, paths []string) bool { return len(paths) == 0 })
	if err := os.MkdirAll(h.Own(), 0o755); err != nil {
		return err
	}
	return writeFile(handMemoryFile(h), func(w io.Writer) error { return writeIndented(w, memory) })
}

// warnOfOtherTables names the remembered files that this run has not read, although they give
// points for its grades. They are not used, because they may be those of another class.
func (f gradeFlags) warnOfOtherTables(w io.Writer, h setup.Home, files []grading.HandFile, run *grading.Run) {
	if !f.forClass() || f.seed != 0 {
		return
	}
	paths := slices.Concat(slices.Collect(maps.Values(readHandMemory(h)))...)
	slices.Sort(paths)
	known := slices.Concat(gradable, run.Book.Course.Added)
	for _, path := range slices.Compact(paths) {
		if slices.ContainsFunc(files, func(file grading.HandFile) bool { return folder.Absolute(file.Path) == path }) {
			continue
		}
		marks, _ := report.ReadMarks(path, known) // a run that uses the file reports its mistakes
		if fitting := run.Omitted(marks); fitting > 0 {
			fmt.Fprintf(w, "%s is not used, although an earlier run used it and it has points by hand for %s of this run: "+
				"if they should count, put them in the table that the course file's by_hand names, or else rename the file\n",
				fromHere(path), wording.Count(fitting, "grade"))
		}
	}
}
