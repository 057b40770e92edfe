package cli

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
)

// outFiles are files that a verb writes all at once at its end: until keep,
// what was there before is untouched, and an interruption leaves it so.
type outFiles struct{ waiting []*atomicfile.File }

// open returns a writer that will become the file of that path, or the
// fallback if there is no path. That the file cannot be written is found now.
func (o *outFiles) open(path string, fallback io.Writer) (io.Writer, error) {
	if path == "" {
		return fallback, nil
	}
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("cannot write %s: it is not a file; give another name", path)
	}
	path = atomicfile.Target(path)
	temp, err := atomicfile.Create(path)
	if err != nil {
		var why *os.PathError
		if errors.As(err, &why) {
			err = why.Err
		}
		return nil, fmt.Errorf("cannot write %s: %w; give a name in a writable folder", path, err)
	}
	o.waiting = append(o.waiting, temp)
	return temp, nil
}

// keep puts all files in place.
func (o *outFiles) keep() error {
	for _, f := range o.waiting {
		if err := f.Commit(0o644); err != nil {
			return fmt.Errorf("cannot write %s: %w", f.Path(), err)
		}
	}
	o.waiting = nil
	return nil
}

// writeFile writes one file, which stays as it was if that fails.
func writeFile(path string, write func(io.Writer) error) error {
	var files outFiles
	defer files.discard()
	w, err := files.open(path, nil)
	if err != nil {
		return err
	}
	if err := write(w); err != nil {
		return writeProblem(path, err)
	}
	return files.keep()
}

// discard removes what was not kept.
func (o *outFiles) discard() {
	for _, f := range o.waiting {
		f.Discard()
	}
}
