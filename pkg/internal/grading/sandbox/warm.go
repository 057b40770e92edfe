package sandbox

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/gofrs/flock"

	"github.com/faultline-go/faultline/pkg/internal/source/codehash"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines/instrument"
)

// Warm builds everything that a submission to an exercise may import, so that
// later builds only compile the submission itself. The argument is the
// exercises' packages. It does nothing where all is built already.
func (w *Workshop) Warm(ctx context.Context, packages ...string) error {
	lock := flock.New(filepath.Join(w.dir, "warm.lock"))
	if _, err := lock.TryLockContext(ctx, 50*time.Millisecond); err != nil {
		return fmt.Errorf("grading needs to write below %s: %w", w.dir, err)
	}
	defer lock.Unlock()
	if w.IsWarm(packages...) {
		return nil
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
	args := slices.Concat([]string{overlay, guestPackage, guestLesson, simPackage, instrument.Package}, Imports, packages)
	said, err := w.run(ctx, warmTime, warmTime, w.root, w.warm(), args...)
	if err != nil {
		return fmt.Errorf("the packages that submissions use do not build: %s (%w)", tidy(said), err)
	}
	return os.WriteFile(w.stamp(packages), []byte(w.Sources(packages...)), 0o644)
}

// IsWarm says whether Warm has nothing to do.
func (w *Workshop) IsWarm(packages ...string) bool {
	then, err := os.ReadFile(w.stamp(packages))
	return err == nil && string(then) == w.Sources(packages...)
}

// stamp is a file for each list of packages.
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
