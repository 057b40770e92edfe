package verdict

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/text/saved"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// wrongFile describes a file that is not an exercise's notebook.
type wrongFile struct {
	kind    string               // it completes the sentence "it is …"
	names   []*exercise.Exercise // the exercises that it is about
	hasWork bool                 // it may hold a newer answer than a notebook in another folder
}

// mostOpened limits the files of one student that are examined. Whoever has more has handed in a
// whole copy of the course, whose own files name every exercise.
const mostOpened = 100

// examine finds out which exercises a file names, by its path or by its content.
func (c Class) examine(f finding) wrongFile {
	w := wrongFile{kind: "another kind of file"}
	name := func(e *exercise.Exercise) {
		if e != nil && !slices.Contains(w.names, e) {
			w.names = append(w.names, e)
		}
	}
	if filepath.Base(filepath.Dir(f.path)) != "pictures" { // the course has one for each exercise
		name(cmp.Or(named(f.path, c.Exercises), withTopic(stem(f.path), c.Exercises)))
	}
	text := textOf(f.path)
	if kind := notebook.FileKind(text); kind != "" {
		w.kind, w.hasWork = kind, true
	}
	inside, isBackup := notebook.BackupPaths(text)
	for _, path := range inside {
		name(named(path, c.Exercises))
	}
	if !isBackup && !strings.EqualFold(filepath.Ext(f.path), ".md") { // a README may quote a check
		name(withPackage(notebook.CheckedPackage(text), c.Exercises))
	}
	return w
}

// examineScratch finds the exercises that a notebook answers although it does not say so.
func (c Class) examineScratch(n *notebook.Notebook) wrongFile {
	w := wrongFile{kind: "a notebook without the exercise's title and checks", hasWork: true}
	var text strings.Builder
	for _, cell := range n.Cells {
		text.WriteString(cell.Source + "\n")
	}
	if notebook.IsLesson(text.String()) {
		return w
	}
	lacks := func(name string) bool {
		return !regexp.MustCompile(`(?m)^(type|func) ` + regexp.QuoteMeta(name) + `\b`).MatchString(text.String())
	}
	for _, e := range c.Exercises {
		if names := asked(e); len(names) > 0 && !slices.ContainsFunc(names, lacks) {
			w.names = append(w.names, e)
		}
	}
	return w
}

// inPlaceOf returns the submission that makes the grade of an exercise unknown.
func (w wrongFile) inPlaceOf(e *exercise.Exercise, f finding) Submission {
	s := f.submission
	s.As = e.Name
	s.Problem = s.Name + ": " + cmp.Or(f.problem, notebook.Instead(w.kind, e.Name+extension).Error())
	return s
}

// withTopic returns the exercise whose name without its number is in a file's name, as in "my warmup".
func withTopic(name string, exercises []*exercise.Exercise) *exercise.Exercise {
	for _, e := range exercises {
		_, topic, _ := strings.Cut(e.Name, "-")
		words := strings.ReplaceAll(regexp.QuoteMeta(topic), "-", ".?")
		if topic != "" && regexp.MustCompile(`(?i)(^|\PL)`+words+`($|\PL)`).MatchString(name) {
			return e
		}
	}
	return nil
}

func withPackage(name string, exercises []*exercise.Exercise) *exercise.Exercise {
	for _, e := range exercises {
		if path.Base(e.Package) == name {
			return e
		}
	}
	return nil
}

// textOf returns the content of a file, decoded if it looks like a notebook, and nothing if it cannot be read.
func textOf(path string) []byte {
	data, _, _ := content(path)
	return saved.Notebook(data)
}
