//go:build !windows

package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// addedExercises returns the numbers of the exercises that an earlier release did not have. A
// class that names no exercises gets all of them, so an upgrade in mid-term can change its
// totals. The commands say so until the instructor names the exercises.
func addedExercises() (numbers []string) {
	for _, e := range course.Exercises {
		if e.Added != "" {
			number, _, _ := strings.Cut(e.Name, "-")
			numbers = append(numbers, number)
		}
	}
	return numbers
}

// hasOlderSite reports whether a version with other exercises has built a site here. Before the
// first site, it records today's exercises, so that a new user is told nothing about an upgrade.
func hasOlderSite(h setup.Home) bool {
	tools := filepath.Join(h.Dir(), "site") // every release keeps the browser's compiler there
	record := filepath.Join(tools, "exercises")
	today := strings.Join(addedExercises(), " ")
	if _, err := os.Stat(tools); err != nil {
		if os.MkdirAll(tools, 0o755) == nil {
			_ = os.WriteFile(record, []byte(today), 0o644) // a missing record only causes a needless note
		}
		return false
	}
	first, _ := os.ReadFile(record)
	return string(first) != today
}

// noteAddedInHandout is for a command that has handed out all exercises.
func noteAddedInHandout(w io.Writer) {
	fmt.Fprintf(w, "note: this includes exercises that earlier versions of Faultline did not have: %s. To choose what the class gets, list the exercises in the course file or give --only.\n",
		strings.Join(addedExercises(), ", "))
}

// noteAddedInGrades names the added exercises that have reports although nobody asked for them.
func noteAddedInGrades(w io.Writer, named []string, reports []verdict.Verdict) {
	var found []string
	for _, number := range addedExercises() {
		if slices.ContainsFunc(reports, func(r verdict.Verdict) bool {
			return strings.HasPrefix(r.Exercise, number+"-") && !slices.Contains(named, r.Exercise)
		}) {
			found = append(found, number)
		}
	}
	if found != nil {
		fmt.Fprintf(w, "note: these results include exercises that earlier versions of Faultline did not have: %s. To choose what counts, give --exercise.\n",
			strings.Join(found, ", "))
	}
}
