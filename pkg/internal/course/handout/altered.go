package handout

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/update"
)

// Altered returns the files in a hand-out that somebody has added or changed there. That includes
// the copies in hidden folders, such as JupyterLab's checkpoints, unless they equal a file that was handed out.
func Altered(dir string) (names []string, err error) {
	r, err := readRecord(dir)
	if err != nil {
		return nil, err
	}
	handedOut := slices.Collect(maps.Values(r))
	files := os.DirFS(dir)
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && belongsToTool(name):
			return fs.SkipDir
		case !entry.Type().IsRegular() || belongsToTool(name):
			return nil
		}
		data, err := fs.ReadFile(files, name)
		fingerprint := update.Fingerprint(name, data)
		isBlankCopy := strings.Contains("/"+name, "/.") && slices.Contains(handedOut, fingerprint)
		isSetting := entry.Name()[0] == '.' && path.Ext(name) != ".ipynb"
		if fingerprint != r[name] && !isBlankCopy && !isSetting {
			names = append(names, name)
		}
		return err
	})
	return names, err
}

// belongsToTool reports whether a path is git's history, a Python environment, or a part of the
// lab's set-up other than the backups of earlier releases.
func belongsToTool(name string) bool {
	return name == ".git" || name == ".venv" || path.Dir(name) == ".faultline" && path.Base(name) != "backup"
}
