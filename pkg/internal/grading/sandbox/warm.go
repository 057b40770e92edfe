package sandbox

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/gofrs/flock"

	"github.com/faultline-go/faultline/pkg/internal/source/codehash"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
)

// Warm builds everything that a submission to an exercise may import, so that
// later builds only compile the submission itself. The argument is the
// exercises' packages. It builds nothing twice. Call it before Build, and not beside it.
func (w *Workshop) Warm(ctx context.Context, packages ...string) error {
	lock := flock.New(filepath.Join(w.dir, "warm.lock"))
	if _, err := lock.TryLockContext(ctx, 50*time.Millisecond); err != nil {
		return fmt.Errorf("grading needs to write below %s: %w", w.dir, err)
	}
	defer lock.Unlock()
	sources := w.Sources(packages...)
	if list, ok := w.stored(packages, sources); ok {
		w.warmed = list
		return nil
	}
	if w.Compiling != nil {
		w.Compiling()
	}
	dir, err := scratch.Dir(w.dir, "build")
	if err != nil {
		return fmt.Errorf("grading needs to write below %s: %w", w.dir, err)
	}
	defer os.RemoveAll(dir)
	overlay, err := w.overlay(dir, packages...)
	if err != nil {
		return fmt.Errorf("the packages that submissions use cannot be prepared: %w", err)
	}
	if w.warmed, err = w.listPackages(ctx, dir, w.warm(), overlay, packages); err != nil {
		return err
	}
	return WriteWhole(w.stamp(packages), []byte(sources+"\n"+w.warmed))
}

// stored returns the list of packages that Warm has stored, and whether it is for these sources
// and all its files are there.
func (w *Workshop) stored(packages []string, sources string) (list string, ok bool) {
	data, _ := os.ReadFile(w.stamp(packages)) // a missing file fits no sources
	list, ok = strings.CutPrefix(string(data), sources+"\n")
	for line := range strings.Lines(list) {
		if _, err := os.Stat(filepath.Join(w.warm(), filepath.Base(strings.TrimSpace(line)))); err != nil {
			return "", false
		}
	}
	return list, ok
}

// stamp is the file of a list of packages. It has their Sources, and then where each is compiled.
func (w *Workshop) stamp(packages []string) string {
	sum := sha256.Sum256([]byte(strings.Join(packages, " ")))
	return filepath.Join(w.warm(), "stamp-"+hex.EncodeToString(sum[:8]))
}

// Sources returns a fingerprint of what submissions are compiled with: the version of Go, and
// the content of the module's code and its dependencies. The dates of files do not count, and
// neither do notebooks, the manual or the front end.
func (w *Workshop) Sources(packages ...string) string {
	sum := sha256.New()
	fmt.Fprintln(sum, w.version, packages, Imports, codehash.At(w.root))
	return hex.EncodeToString(sum.Sum(nil))
}
