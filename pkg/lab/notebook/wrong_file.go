package notebook

import (
	"bytes"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
)

// WrongFile explains what to hand in instead, if a file is one that the lab saves besides notebooks.
// Otherwise it returns nil. The data must be UTF-8.
func WrongFile(data []byte) error {
	const wanted = "the exercise's notebook (.ipynb)"
	switch {
	case InBackup(data) != nil:
		return Instead("the backup from Save all my work", wanted)
	case HasCheck(string(data)):
		return Instead("a script or text exported from a notebook", wanted)
	}
	return nil
}

// Instead returns the error that asks for a notebook in place of another kind of file.
func Instead(kind, notebook string) error {
	return errors.New("it is " + kind + ", which cannot be graded: the file to hand in is " + notebook + ", from File → Download")
}

// Saved is a notebook in a backup.
type Saved struct {
	Path    string
	Content json.RawMessage
}

// InBackup returns the notebooks in a file from Save all my work. It returns nil only for another kind of file.
func InBackup(data []byte) []Saved {
	var backup struct {
		Format int `json:"faultline_work"`
		Files  []Saved
	}
	if !bytes.Contains(data, []byte(`"faultline_work"`)) || json.Unmarshal(data, &backup) != nil || backup.Format <= 0 {
		return nil
	}
	return slices.DeleteFunc(append([]Saved{}, backup.Files...), func(file Saved) bool { return !strings.HasSuffix(file.Path, ".ipynb") })
}

var lessonTitle = regexp.MustCompile(`^# (\d\d(\.\d)? · |Start here)`)

// IsLesson reports whether the text of a notebook begins with a lesson's title.
func IsLesson(text string) bool { return lessonTitle.MatchString(text) }
