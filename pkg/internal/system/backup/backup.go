// Package backup keeps the versions of a reader's files that Faultline replaces. They lie in
// one folder of the course, where the lab shows them and puts its own.
//
// Paths are relative to the course and have slashes. The package imports little, because
// set-up and the upgrade compile it before anything has been downloaded.
package backup

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
)

// Folder is the folder of all backups.
const Folder = "backups"

const mark = "-backup-"

// File keeps a version of the file with this name, unless a backup has it already, and returns the backup's path.
func File(course, name string, data []byte) (string, error) {
	return fileAt(course, filepath.Base(name), data, time.Now())
}

func fileAt(course, name string, data []byte, at time.Time) (string, error) {
	ending := path.Ext(name)
	stem := strings.TrimSuffix(name, ending)
	others, _ := os.ReadDir(filepath.Join(course, Folder)) // reserve reports a folder that cannot be used
	for _, other := range others {
		if !strings.HasPrefix(other.Name(), stem+mark) {
			continue
		}
		if there, err := os.ReadFile(filepath.Join(course, Folder, other.Name())); err == nil && bytes.Equal(there, data) {
			return path.Join(Folder, other.Name()), nil
		}
	}
	to, err := reserve(course, stem, ending, at, func(path string) error { return createFile(path, nil) })
	if err != nil {
		return "", err
	}
	if err := atomicfile.Write(filepath.Join(course, to), data, 0o644); err != nil {
		return "", errors.Join(err, os.Remove(filepath.Join(course, to)))
	}
	return to, nil
}

// NewFolder makes an empty folder for several files that belong together, and returns its path.
func NewFolder(course, name string) (string, error) { return folderAt(course, name, time.Now()) }

// folderAt begins the name with an underscore, so that Go takes no file in the folder for a part of the module.
func folderAt(course, name string, at time.Time) (string, error) {
	return reserve(course, "_"+name, "", at, func(path string) error { return os.Mkdir(path, 0o755) })
}

// reserve creates a new backup under a name like those of backupPath in the lab's documents.js.
// If the name is taken, create must fail, and the next millisecond is tried.
func reserve(course, stem, ending string, at time.Time, create func(path string) error) (string, error) {
	if err := os.MkdirAll(filepath.Join(course, Folder), 0o755); err != nil {
		return "", err
	}
	// The course may lie in the reader's own repository. A backup is also of use without this file.
	_ = createFile(filepath.Join(course, Folder, ".gitignore"), []byte("*\n"))
	for ; ; at = at.Add(time.Millisecond) {
		stamp := strings.Replace(at.UTC().Format("20060102150405.000"), ".", "", 1)
		to := path.Join(Folder, stem+mark+stamp+ending)
		if err := create(filepath.Join(course, to)); !errors.Is(err, fs.ErrExist) {
			return to, err
		}
	}
}

// createFile fails if the file exists.
func createFile(path string, data []byte) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	return errors.Join(err, file.Close())
}

// oldName matches a backup in the hidden folder: its stem, the local time, and its ending.
var oldName = regexp.MustCompile(`^(.+)-(\d{8}-\d{6})(?:-\d+|\.\d{3})?(\.ipynb)?$`)

// MoveOld moves the backups that earlier releases have left in .faultline/backup, which the lab
// cannot open, into [Folder]. Each is removed only after it has been copied.
func MoveOld(course string) error {
	old := filepath.Join(course, ".faultline", "backup")
	entries, err := os.ReadDir(old)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, entry := range entries {
		err = errors.Join(err, move(course, filepath.Join(old, entry.Name()), entry.IsDir()))
	}
	if err != nil {
		return err
	}
	return os.Remove(old)
}

func move(course, from string, isFolder bool) error {
	name, at := filepath.Base(from), time.Now()
	if parts := oldName.FindStringSubmatch(name); parts != nil {
		if made, err := time.ParseInLocation("20060102-150405", parts[2], time.Local); err == nil {
			name, at = parts[1]+parts[3], made
		}
	}
	var err error
	if isFolder {
		var to string
		if to, err = folderAt(course, name, at); err == nil {
			err = os.CopyFS(filepath.Join(course, to), os.DirFS(from))
		}
	} else {
		var data []byte
		if data, err = os.ReadFile(from); err == nil {
			_, err = fileAt(course, name, data, at)
		}
	}
	if err != nil {
		return err
	}
	return os.RemoveAll(from)
}
