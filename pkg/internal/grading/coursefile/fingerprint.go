package coursefile

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"go/scanner"
	"go/token"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// exercises are our own folders in pkg/exercise. Any other there is an instructor's.
var exercises = strings.Fields(`
	adversary byzantine capregister certificate clocksync coin crdt doublespend exactlyonce failover
	failureclasses failuredetector finality generals gossiping lamportclock lightclient locking longestchain
	measuring questions raftelection raftlog raftrecovery selfishmining synod totalorder vectorclock warmup`)

// packages are the others in pkg that decide grades: what the checks run on, and what reads a submission.
var packages = strings.Fields(`
	sim check director broadcast clock consensus consensus/benor consensus/casper consensus/flood consensus/generals
	consensus/nakamoto consensus/pbft consensus/raft exercise exercise/play exercise/task internal/network/signing
	internal/library/quota internal/library/steps lab/program lab/linked/guest internal/text/saved internal/text/dates
	internal/course/definition internal/course/quiz internal/course/secret internal/system/cputime`)

// grader is covered as a whole, so that a new or renamed package in it cannot be forgotten.
const grader = "pkg/internal/grading/"

// bystanders are the folders in grader that decide no grade.
var bystanders = strings.Fields("mutation oral report similar validate")

// nodeHelpers is the only file of package lesson that a submission can use.
const nodeHelpers = "pkg/lesson/node.go"

// isPinned reports whether a file, given by its path in a clone, can change a grade.
func isPinned(name string) bool {
	isCode := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go") || path.Base(name) == "answers.json"
	if !isCode || strings.Contains(name, "/testdata/") || strings.Contains(name, "/_") {
		return false
	}
	if inner, isGrader := strings.CutPrefix(name, grader); isGrader {
		top, _, _ := strings.Cut(inner, "/")
		return !slices.Contains(bystanders, top)
	}
	inner, isExercise := strings.CutPrefix(name, "pkg/exercise/")
	top, _, _ := strings.Cut(inner, "/")
	return isExercise && (top == "internal" || slices.Contains(exercises, top)) ||
		slices.Contains(packages, strings.TrimPrefix(path.Dir(name), "pkg/")) || name == nodeHelpers
}

// prefix begins a fingerprint.
const prefix = "checks-"

// fingerprint returns a hash of the covered files, without their comments and spacing.
func fingerprint(sources fs.FS) (string, error) {
	sum := sha256.New()
	err := layout.Walk(sources, "pkg", func(name string, _ fs.DirEntry) error {
		if !isPinned(name) {
			return nil
		}
		content, err := fs.ReadFile(sources, name)
		var s scanner.Scanner // Go's tokens also serve for JSON
		s.Init(token.NewFileSet().AddFile(name, -1, len(content)), content, nil, 0)
		tokens := []byte(name)
		for _, kind, text := s.Scan(); kind != token.EOF; _, kind, text = s.Scan() {
			tokens = append(append(tokens, 0), cmp.Or(text, kind.String())...)
		}
		sum.Write(tokens)
		return err
	})
	return fmt.Sprintf("%s%x", prefix, sum.Sum(nil)[:6]), err
}
