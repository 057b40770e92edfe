package setup

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
)

// CourseFile marks a reader's folder and says what was put into it. It lies in
// the folder's .faultline.
const CourseFile = "course.json"

// Version is the module version that `go install` fetched this program from. It is ""
// for a program that was built in a clone.
func Version() string {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Path != Module || info.Main.Sum == "" {
		return ""
	}
	return info.Main.Version
}

// FindInstalled is the home of a program that is used outside of a clone: the
// clone that it lies in, or the copy of its own sources that all folders of a user
// share, which may not have been unpacked yet. The reader's folder is the
// one around the working directory that has a course; "" if there is none.
func FindInstalled() (Home, error) {
	dir, err := os.Getwd()
	if err != nil {
		return Home{}, fmt.Errorf("the working directory cannot be read (%v): go to one of your own folders and run this again", err)
	}
	h := Home{Folder: courseAround(dir)}
	if self, err := os.Executable(); err == nil {
		if built, err := Find(filepath.Dir(self)); err == nil {
			h.Root = built.Root
			return h, nil
		}
	}
	name := Version()
	if name == "" {
		if bundle.Sources == nil {
			return Home{}, fmt.Errorf("%s is not inside a clone of Faultline, and this program does not contain Faultline's sources: run it in a clone, or run `go install .` there and use that program", dir)
		}
		// Two builds of one commit may differ, so the sources are part of the name.
		name = strings.TrimSuffix(bundle.Running("").Name, "-"+bundle.Fingerprint()) + "-" + bundle.Fingerprint()
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return Home{}, fmt.Errorf("set-up has nowhere to put its files (%v): set HOME or XDG_CACHE_HOME to a writable folder", err)
	}
	h.Root = filepath.Join(cache, "faultline", name)
	return h, nil
}

// courseAround is the nearest folder upwards that has a course.
func courseAround(dir string) string {
	if real, err := filepath.EvalSymlinks(dir); err == nil {
		dir = real
	}
	for {
		if _, err := os.Stat(filepath.Join(dir, ".faultline", CourseFile)); err == nil {
			return dir
		}
		if dir == filepath.Dir(dir) {
			return ""
		}
		dir = filepath.Dir(dir)
	}
}
