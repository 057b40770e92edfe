// Package added describes the exercises that a class's folder adds to the running program. They
// are neither compiled into it nor among its sources, so such an exercise carries its package,
// notebook and checks as [Parts]. So do its submissions' sources and reports. Package material makes them.
package added

import (
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// These are the files of a generated package. A submission is compiled with only the first.
const (
	TypesFile  = "types.go"
	ChecksFile = "checks.go"
)

// Parts are what has been generated from an instructor's notebook. Only Problem can have the solution.
type Parts struct {
	// Problem says why the exercise can be neither graded nor handed out. No other field is then valid.
	Problem error
	// Blank is the notebook that students get.
	Blank []byte
	// Dir has the files of the exercise's package.
	Dir string
	// Program is the judge: it has the exercise's checks, and answers to sandbox.HelperVerb.
	Program string
	// Fingerprint changes when the package's code does.
	Fingerprint string
	// Given changes when the given code does, whoever uses it.
	Given string
	// CourseFile is the value of --course with which another command finds the exercise.
	CourseFile string
	// Reader reads submissions.
	Reader Reader
}

// Reader compares a student's notebook with the exercise as it is today.
type Reader interface {
	Fit(*notebook.Notebook) Fit
	WrittenAnswer(*notebook.Notebook) WrittenAnswer
}

// Fit says how the given code in a notebook differs from today's. It is zero if it does not.
type Fit struct {
	// Versions are copies that may suit today's checks better. The first has all of today's code.
	Versions []Version
	// Adapted names what differs, but does no harm if the code compiles.
	Adapted []string
	// Unfit names what differs, and may make a check fail correct work.
	Unfit []string
	// Regraded names what differs, but counts like a changed check: the work keeps what the checks give.
	Regraded []string
}

// Version is a copy of a notebook, with today's version of some given code.
type Version struct {
	Notebook *notebook.Notebook
	// Corrected names that code.
	Corrected []string
}

// WrittenAnswer is the text that a student has written in a notebook.
type WrittenAnswer struct {
	// Text is empty if there is no answer.
	Text string
	// Tag consists of a few letters, which change when the text does.
	Tag string
	// IsModel reports that the text has the instructor's solutions, with their markers.
	IsModel bool
}

// Of returns the parts that an exercise has in its field Own. It returns false for the program's own exercises.
func Of(e *exercise.Exercise) (Parts, bool) {
	if e.Own == nil {
		return Parts{}, false
	}
	return *e.Own.(*Parts), true
}

const module = "github.com/faultline-go/faultline/"

// Package returns the import path for an exercise's name. It is made of the number, since
// the words might also name another package or a student's variable.
func Package(name string) string {
	number, _, _ := strings.Cut(name, "-")
	return module + "pkg/exercise/ex" + number
}

// Overlay returns the entries of an overlay (go help build) that put the exercise's package among the sources at root.
func (p Parts) Overlay(root, importPath string) map[string]string {
	replace := map[string]string{}
	for _, name := range []string{TypesFile, ChecksFile} {
		replace[filepath.Join(root, strings.TrimPrefix(importPath, module), name)] = filepath.Join(p.Dir, name)
	}
	return replace
}
