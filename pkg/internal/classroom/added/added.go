// Package added knows the exercises that a class's folder has added to the running program. They
// are neither compiled into it nor among its sources, so whoever needs an exercise's package,
// notebook or checks asks here first. Package material fills the list.
package added

import (
	"path/filepath"
	"strings"
	"sync"
)

// These are the files of a generated package. A submission is compiled with only the first.
const (
	TypesFile  = "types.go"
	ChecksFile = "checks.go"
)

// Exercise is what has been generated from an instructor's notebook. No part of it has the solution.
type Exercise struct {
	// Problem says why the exercise cannot be used. The other fields are then empty.
	Problem error
	// Blank is the notebook that students get.
	Blank []byte
	// Dir has the files of the exercise's package.
	Dir string
	// Judge is a program that has the exercise's checks, and answers to sandbox.HelperVerb.
	Judge string
	// Fingerprint changes when the package does.
	Fingerprint string
	// CourseFile is the value of --course with which another command finds the exercise.
	CourseFile string
}

var exercises sync.Map

// Set records the exercise whose package has this import path.
func Set(importPath string, e Exercise) { exercises.Store(importPath, e) }

// Lookup returns the exercise whose package has this import path, unless it is one of the program's own.
func Lookup(importPath string) (Exercise, bool) {
	value, _ := exercises.Load(importPath)
	e, ok := value.(Exercise)
	return e, ok
}

const module = "github.com/faultline-go/faultline/"

// Package returns the import path for an exercise's name. It is made of the number, since
// the words might also name another package or a student's variable.
func Package(name string) string {
	number, _, _ := strings.Cut(name, "-")
	return module + "pkg/exercise/ex" + number
}

// Overlay returns the entries of an overlay (go help build) that put the exercise's package among the sources at root.
func (e Exercise) Overlay(root, importPath string) map[string]string {
	replace := map[string]string{}
	for _, name := range []string{TypesFile, ChecksFile} {
		replace[filepath.Join(root, strings.TrimPrefix(importPath, module), name)] = filepath.Join(e.Dir, name)
	}
	return replace
}
