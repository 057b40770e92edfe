//go:build !windows

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/gofrs/flock"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
)

// install unpacks the program's own sources into root, unless they are there already.
// All folders of a user share that copy, and what set-up adds to it.
func install(ctx context.Context, root string, out io.Writer) error {
	if _, err := os.Stat(filepath.Join(root, "go.mod")); err == nil {
		return nil
	}
	if bundle.Sources == nil {
		return errors.New("this program does not contain Faultline's sources: run it inside a clone of Faultline")
	}
	if err := os.MkdirAll(filepath.Dir(root), 0o755); err != nil {
		return fmt.Errorf("%s cannot be written (%w): set XDG_CACHE_HOME to a writable folder", filepath.Dir(root), plainPath(err))
	}
	lock := flock.New(root + ".lock")
	if err := lock.Lock(); err != nil {
		return fmt.Errorf("%s cannot be written (%w): set XDG_CACHE_HOME to a writable folder", filepath.Dir(root), plainPath(err))
	}
	defer lock.Unlock()
	if _, err := os.Stat(filepath.Join(root, "go.mod")); err == nil {
		return nil // another process was quicker
	}
	fmt.Fprintf(out, "Putting the packages of Faultline %s into %s (once)\n", bundle.Running("").Name, root)
	// A cleaner of caches may have removed go.mod and left other files.
	if err := os.RemoveAll(root); err != nil {
		return fmt.Errorf("%s is incomplete and cannot be replaced: %w", root, err)
	}
	return unpack(ctx, root)
}

// unpack writes the program's sources into root in the form that a class gets.
func unpack(ctx context.Context, root string) error {
	raw, err := scratch.Dir(filepath.Dir(root), ".unpack")
	if err != nil {
		return err
	}
	defer os.RemoveAll(raw)
	if err := bundle.Extract(raw); err != nil {
		return fmt.Errorf("the sources cannot be unpacked: %w", err)
	}
	if err := handout.UnpackPictures(raw); err != nil {
		return err
	}
	names, err := fs.Glob(bundle.Sources, layout.Blank+"/*"+release.NotebookFile)
	if err != nil {
		return err
	}
	exercises := make([]release.File, len(names))
	for i, name := range names {
		exercises[i].Path = filepath.Join(release.ExerciseDir, filepath.Base(name))
		if exercises[i].Data, err = fs.ReadFile(bundle.Sources, name); err != nil {
			return err
		}
	}
	return release.Students(ctx, raw, root, exercises)
}
