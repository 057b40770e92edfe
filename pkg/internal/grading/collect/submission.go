// Package collect finds what was handed in. It reads every file and archive once, gives each file
// one [Fate], and takes the owner from one part of its path. Start with [Scan] for a class's
// folder, or with [Paths] for any other files.
package collect

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Kind says what a submission can mean for a grade.
type Kind int

const (
	// Work is a notebook of the exercise, or a file that may hide one.
	Work Kind = iota
	// Empty stands for a folder without files.
	Empty
	// OtherFiles stands for files in place of the exercise's notebook.
	OtherFiles
	// Elsewhere is a notebook in the assignment of another exercise. It never counts.
	Elsewhere
	// Ownerless stands for files that were refused, and that may be anybody's work.
	Ownerless
)

// Submission is one notebook, or what was found in its place. One that has only a Path is the
// notebook in that file.
type Submission struct {
	Path string // it continues through an archive as if that were a folder
	Name string // the path as it is shown
	Kind Kind
	// Assignment is the name of its folder in a class. It is empty in a repository.
	Assignment string
	// Exercise is the full name of its exercise, or "" if that is unknown.
	Exercise string
	Origin   Origin
	// Problem says why there is no notebook to judge. It is empty if there is one.
	Problem string

	// Packed is when the zip that holds the file was made, in an unknown time zone. It may be zero.
	Packed time.Time

	// Repository is the folder of the student's git clone, if the file lies in one.
	Repository string
	// Commit is the commit that has this version. It is zero if there is none.
	Commit Revision
	// IsEarlier reports that the Commit is not the file's last one.
	IsEarlier bool

	notebook *notebook.Notebook
	content  string
}

// Read returns the notebook without its outputs. The caller must not change it.
func (s Submission) Read() (*notebook.Notebook, error) {
	switch {
	case s.Problem != "":
		return nil, errors.New(s.Problem)
	case s.notebook != nil:
		return s.notebook, nil
	}
	file, err := openPlain(s.Path)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.Name, err)
	}
	defer file.Close()
	data, err := limited(file)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.Name, err)
	}
	n, err := decode(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.Name, err)
	}
	return n, nil
}

// Content identifies the version of a collected notebook.
func (s Submission) Content() string { return cmp.Or(s.content, Unreadable) }
