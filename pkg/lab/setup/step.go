package setup

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// step is one part of set-up. It is done when its stamp holds its key, so a
// step whose inputs change is done again, and one that was cut short too,
// since the stamp is written last, after a look at the result.
type step struct {
	name string // of the stamp file
	says string // what the reader is told: "building gonb"

	// key fingerprints all that the result depends on.
	key func() (string, error)
	// makes lists what must exist for the stamp to count.
	makes []string
	// check, if set, returns an error if the result exists but does not work. It runs at every start.
	check func(ctx context.Context) error
	do    func(ctx context.Context) error

	// optional turns a failure into a warning; missing says what one does without.
	optional bool
	missing  string

	// keepsOld says that do leaves an earlier result alone unless it succeeds. If that
	// result works, a failure is only a warning.
	keepsOld bool

	// background says that the lab may open before the step is done.
	background bool
}

var errInterrupted = errors.New("set-up was interrupted; run the same command again to continue where it stopped")

// done reports whether the step's result is there, for the key given.
func (s step) done(ctx context.Context, h Home, key string) bool {
	stamp, err := os.ReadFile(h.stamp(s.name))
	return err == nil && strings.TrimSpace(string(stamp)) == key && s.works(ctx) == nil
}

// works returns an error that says what is wrong with the step's result.
func (s step) works(ctx context.Context) error {
	for _, path := range s.makes {
		if !exists(path) {
			return fmt.Errorf("%s is missing", path)
		}
	}
	if s.check == nil {
		return nil
	}
	return s.check(ctx)
}

// perform does the step unless it is done; ran says whether it had to.
func (s step) perform(ctx context.Context, h Home, out *reporter) (ran bool, err error) {
	key, err := s.key()
	if err != nil {
		return false, err
	}
	if s.done(ctx, h, key) {
		return false, nil
	}
	if ctx.Err() != nil { // an interrupted check says nothing about the result
		return false, errInterrupted
	}
	oldStamp, _ := os.ReadFile(h.stamp(s.name)) // a step that was never done has none
	if err := os.Remove(h.stamp(s.name)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return false, h.writable(err)
	}
	start := time.Now()
	finish := out.begin(s.says)
	if err = s.do(ctx); err == nil {
		if err = s.works(ctx); err != nil {
			err = fmt.Errorf("the step %q reported no error, but %w: look for the cause in %s and run this again", s.says, err, h.log())
		}
	} else if s.keepsOld && s.works(context.WithoutCancel(ctx)) == nil {
		s.optional, s.missing = true, "the previous version stays in use"
		_ = os.WriteFile(h.stamp(s.name), oldStamp, 0o644) // without it, the step is merely done again
	}
	switch {
	case err == nil:
		finish(fmt.Sprintf("%.1f s", time.Since(start).Seconds()))
	case ctx.Err() != nil:
		finish("interrupted")
		return true, errInterrupted
	case s.optional:
		finish("not available")
		out.warn(fmt.Sprintf("%s (%v)", s.missing, err))
		return true, nil
	default:
		finish("failed")
		return true, err
	}
	return true, h.writable(os.WriteFile(h.stamp(s.name), []byte(key+"\n"), 0o644))
}

func (h Home) stamp(name string) string { return filepath.Join(h.stamps(), name) }

// writable turns a refusal to write into a sentence.
func (h Home) writable(err error) error {
	if err == nil {
		return nil
	}
	if noSpace.MatchString(err.Error()) {
		return h.diskFull()
	}
	return fmt.Errorf("%s cannot be written (%v): make the folder writable, or clone into a folder that you own", h.Dir(), plain(err))
}

// Unwritable explains an error from writing below [Home.Dir].
func (h Home) Unwritable(err error) error { return h.writable(err) }

// noSpace matches how Go, Python and uv report a full disk.
var noSpace = regexp.MustCompile(`(?i)no space left on device|dis[ck] quota exceeded`)

func (h Home) diskFull() error {
	return fmt.Errorf("the disk is full, or your quota is used up: free about 2 GB for %s, Go's caches and %s, and run this again", h.Dir(), os.TempDir())
}

// plain strips the operation and path from a file error: "permission denied".
func plain(err error) error {
	var pathErr *os.PathError
	if errors.As(err, &pathErr) {
		return pathErr.Err
	}
	return err
}

// fingerprint hashes its parts, in order.
func fingerprint(parts ...string) string {
	sum := sha256.New()
	for _, part := range parts {
		fmt.Fprintf(sum, "%d:%s\n", len(part), part)
	}
	return hex.EncodeToString(sum.Sum(nil))
}
