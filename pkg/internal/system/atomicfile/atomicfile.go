// Package atomicfile replaces files so that a reader sees either the old content
// or the new one, never a part, even after a power failure.
package atomicfile

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"syscall"

	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
)

// Target returns the file that a symbolic link leads to, and any other path as it is.
// Renaming a file to the link itself would destroy the link.
func Target(path string) string {
	if info, err := os.Lstat(path); err != nil || info.Mode()&fs.ModeSymlink == 0 {
		return path
	}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}

// File is a temporary file that Commit puts in the place of another.
type File struct {
	*os.File
	path string
}

// Create starts a replacement for the file at path, whose folder must exist. The old file
// is unchanged until Commit. The caller must call Commit or Discard.
func Create(path string) (*File, error) {
	temp, err := scratch.File(filepath.Dir(path), ".new")
	if err != nil {
		return nil, err
	}
	return &File{temp, path}, nil
}

// Path returns the path that the file will have after Commit.
func (f *File) Path() string { return f.path }

// Commit syncs and closes the file, renames it to its path, and syncs the folder. If it
// fails before the renaming, it removes the temporary file and the old file is unchanged.
func (f *File) Commit(mode fs.FileMode) error {
	err := cmp.Or(f.Chmod(mode), syncIfSupported(f.File), f.Close())
	if err == nil {
		err = os.Rename(f.Name(), f.path)
	}
	if err != nil {
		f.Discard()
		return err
	}
	return SyncFolder(filepath.Dir(f.path))
}

// Discard removes the temporary file. It has no effect after Commit.
func (f *File) Discard() {
	f.Close()
	os.Remove(f.Name())
}

// Write replaces the file at path with data, as Create and Commit do.
func Write(path string, data []byte, mode fs.FileMode) error {
	f, err := Create(path)
	if err != nil {
		return err
	}
	if _, err := f.Write(data); err != nil {
		f.Discard()
		return err
	}
	return f.Commit(mode)
}

// Replace commits a file that another program has written beside path. The file keeps its mode.
func Replace(path, written string) error {
	info, err := os.Stat(written)
	if err != nil {
		return err
	}
	temp, err := os.OpenFile(written, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return (&File{temp, path}).Commit(info.Mode().Perm())
}

// SyncFolder makes the names in a folder durable. It does nothing where that is impossible:
// on Windows, and in a folder that may be written but not read.
func SyncFolder(path string) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	folder, err := os.Open(path)
	if errors.Is(err, fs.ErrPermission) {
		return nil
	} else if err != nil {
		return err
	}
	return cmp.Or(syncIfSupported(folder), folder.Close())
}

// Fsync syncs an open file or folder. It is a variable so that tests can see what is synced.
var Fsync = (*os.File).Sync

// syncIfSupported tolerates the shared folders and network file systems that cannot sync.
func syncIfSupported(f *os.File) error {
	err := Fsync(f)
	if errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.EINVAL) {
		return nil
	}
	return err
}
