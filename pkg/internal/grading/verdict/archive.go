package verdict

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// The limits of what is read. Nothing is ever unpacked onto the disk.
const (
	maxFile    = 100 << 20 // bytes of a notebook with its outputs, or of a zip in a zip
	maxEntries = 100_000   // files in a zip
	maxNested  = 2         // zips in one another: that of a class, and a student's
)

// content reads a plain file, also one in a zip, whose path goes on behind the
// zip's as if that were a folder. It follows no link and waits for nothing.
func content(path string) ([]byte, time.Time, error) {
	f, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
	switch {
	case errors.Is(err, syscall.ENOTDIR):
		return packed(path)
	case errors.Is(err, syscall.ELOOP):
		return nil, time.Time{}, errors.New("it is a symbolic link: a submission must be a file")
	case err != nil:
		return nil, time.Time{}, unreadable(err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, time.Time{}, unreadable(err)
	}
	if !info.Mode().IsRegular() {
		return nil, time.Time{}, errors.New("it is not a plain file: a submission must be one")
	}
	if info.Size() > maxFile {
		return nil, info.ModTime(), errTooLarge
	}
	data, err := limited(f)
	return data, info.ModTime(), err
}

var errTooLarge = fmt.Errorf("it is larger than %d MB: clear its outputs", maxFile>>20)

func unreadable(err error) error { return fmt.Errorf("it cannot be read: %w", err) }

func limited(r io.Reader) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(r, maxFile+1))
	if err != nil {
		return nil, unreadable(err)
	}
	if len(data) > maxFile {
		return nil, errTooLarge
	}
	return data, nil
}

// packed reads a file in a zip.
func packed(path string) ([]byte, time.Time, error) {
	archive := filepath.Dir(path)
	for {
		if info, err := os.Lstat(archive); err == nil && info.Mode().IsRegular() {
			break
		}
		if up := filepath.Dir(archive); up != archive {
			archive = up
			continue
		}
		return nil, time.Time{}, unreadable(os.ErrNotExist)
	}
	want := strings.TrimPrefix(path, archive+"/")
	var data []byte
	var at time.Time
	missing := unreadable(os.ErrNotExist)
	err := unzip(archive, want, func(name string, f *zip.File, problem error) {
		if name == want {
			at = f.Modified
			if missing = problem; problem == nil {
				data, missing = unpacked(f)
			}
		}
	})
	return data, at, cmp.Or(err, missing)
}

func unpacked(f *zip.File) ([]byte, error) {
	in, err := f.Open()
	if err != nil {
		return nil, unreadable(err)
	}
	defer in.Close()
	return limited(in)
}

// visitor is called with each file in a zip, and with those that are zips
// themselves only if there is a problem with them.
type visitor func(name string, f *zip.File, problem error)

// unzip visits the files in a zip on the disk and in the zips in it, or only the
// one that is wanted.
func unzip(path, want string, visit visitor) error {
	r, err := zip.OpenReader(path)
	if err != nil {
		return fmt.Errorf("it cannot be opened: %w", err)
	}
	defer r.Close()
	return entries(&r.Reader, "", want, 1, visit)
}

func entries(r *zip.Reader, folder, want string, depth int, visit visitor) error {
	if len(r.File) > maxEntries {
		return fmt.Errorf("there are %d files in it, more than %d: pack only the notebooks", len(r.File), maxEntries)
	}
	for _, f := range r.File {
		if name := entryName(f); !filepath.IsLocal(name) && name != "/" { // some programs list the root as a folder
			return fmt.Errorf("its file %q would be unpacked outside it, so it is not opened", name)
		}
	}
	for _, f := range r.File {
		name := folder + entryName(f)
		switch {
		case !f.Mode().IsRegular() || hidden(name):
		case !isZip(name):
			visit(name, f, nil)
		case want == "" || strings.HasPrefix(want, name+"/"):
			if err := nested(f, name, want, depth, visit); err != nil {
				visit(name, f, err)
			}
		}
	}
	return nil
}

func nested(f *zip.File, name, want string, depth int, visit visitor) error {
	if depth == maxNested {
		return errors.New("it is a zip in a zip in a zip: it is not opened")
	}
	data, err := unpacked(f)
	if err != nil {
		return err
	}
	r, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return fmt.Errorf("it cannot be opened: %w", err)
	}
	return entries(r, name+"/", want, depth+1, visit)
}

// entryName is a file's path in a zip. Some programs for Windows write it with
// backslashes, and umlauts as DOS did. Others begin it with "./", which would look hidden.
func entryName(f *zip.File) string {
	name := f.Name
	if !utf8.ValidString(name) {
		if text, err := charmap.CodePage437.NewDecoder().String(name); err == nil {
			name = text
		}
	}
	return filepath.Clean(strings.ReplaceAll(name, `\`, "/"))
}

func isZip(name string) bool { return strings.EqualFold(filepath.Ext(name), ".zip") }
