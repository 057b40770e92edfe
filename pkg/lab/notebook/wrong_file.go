package notebook

import (
	"encoding/json"
	"errors"
	"regexp"
	"strings"
)

// WrongFile explains what to hand in instead, if a file is one that the lab saves besides notebooks.
// Otherwise it returns nil. The data must be UTF-8.
func WrongFile(data []byte) error {
	if kind := FileKind(data); kind != "" {
		return Instead(kind, "the exercise's notebook (.ipynb)")
	}
	return nil
}

// FileKind describes a file that the lab saves besides notebooks. It returns "" for any other file.
func FileKind(data []byte) string {
	if _, isBackup := BackupPaths(data); isBackup {
		return "the backup from Save all my work"
	}
	if HasCheck(string(data)) {
		return "a script or text exported from a notebook"
	}
	return ""
}

// Instead returns the error that asks for a notebook in place of another kind of file.
func Instead(kind, notebook string) error {
	return errors.New("it is " + kind + ", which cannot be graded: the file to hand in is " + notebook + ", from File → Download")
}

// BackupPaths returns the paths of the notebooks in a file from Save all my work.
func BackupPaths(data []byte) (paths []string, isBackup bool) {
	var backup struct {
		Format int `json:"faultline_work"`
		Files  []struct{ Path string }
	}
	if json.Unmarshal(data, &backup) != nil || backup.Format <= 0 {
		return nil, false
	}
	for _, file := range backup.Files {
		if strings.HasSuffix(file.Path, ".ipynb") {
			paths = append(paths, file.Path)
		}
	}
	return paths, true
}

var (
	checkedPackage = regexp.MustCompile(card + `(\w+)\.Check\(`)
	lessonTitle    = regexp.MustCompile(`^# (\d\d(\.\d)? · |Start here)`)
)

// CheckedPackage returns the name of the package whose check a script runs first, or "".
func CheckedPackage(script []byte) string {
	if m := checkedPackage.FindSubmatch(script); m != nil {
		return string(m[1])
	}
	return ""
}

// IsLesson reports whether the text of a notebook begins with a lesson's title.
func IsLesson(text string) bool { return lessonTitle.MatchString(text) }
