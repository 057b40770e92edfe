package collect

import (
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Fate says what has become of a file.
type Fate string

// These are all fates.
const (
	Attempt  Fate = "attempt"
	IsTable  Fate = "table"
	Beside   Fate = "beside the work"
	NotRead  Fate = "unreadable"
	Refused  Fate = "refused"
	IsHidden Fate = "hidden"
)

// File is a file, or a member of an archive or of a backup.
type File struct {
	Path string
	Fate Fate
	// Note explains the Fate. It may be empty.
	Note string

	form     form
	notebook *notebook.Notebook
	content  string
	problem  error  // why it is no notebook, if that is worth saying
	onDisk   string // the file on the disk that is it, or holds it
	clone    string // the git clone in which it lies, or ""
	origin   Origin
	packed   time.Time
}

// hasFolder reports whether the first of the last parts of the file's path is a folder on the disk.
func (f *File) hasFolder(parts []string) bool {
	inArchive := strings.Count(strings.TrimPrefix(f.Path, f.onDisk), "/")
	return len(parts)-inArchive > 1 || f.form == emptyFolder
}

// submission returns the file as a submission. It has a problem unless the file is a notebook.
func (f *File) submission(kind Kind, e *exercise.Exercise) Submission {
	s := Submission{Path: f.Path, Name: sandbox.Shown(f.Path), Kind: kind, Origin: f.origin, Packed: f.packed, notebook: f.notebook, content: f.content}
	if e != nil {
		s.Exercise = e.Name
	}
	if f.problem != nil {
		s.Problem = sandbox.Shown(f.Path + ": " + f.problem.Error())
	}
	if f.Path == f.onDisk && f.origin.Platform == "" {
		s.Repository = f.clone
	}
	return s
}

// groupBy sorts files into groups, in the order in which their keys first appear.
func groupBy[K comparable](files []*File, key func(*File) K) (groups [][]*File) {
	at := map[K]int{}
	for _, f := range files {
		k := key(f)
		if _, seen := at[k]; !seen {
			at[k], groups = len(groups), append(groups, nil)
		}
		groups[at[k]] = append(groups[at[k]], f)
	}
	return groups
}

// partsBelow returns the parts of a path below a folder.
func partsBelow(dir, path string) []string {
	return strings.Split(strings.TrimPrefix(path, strings.TrimSuffix(dir, "/")+"/"), "/")
}
