package setup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"time"
)

// lock makes set-ups of one clone take turns.
func (h Home) lock(ctx context.Context, report *reporter) (unlock func(), err error) {
	file, err := os.OpenFile(filepath.Join(h.Dir(), "lock"), os.O_CREATE|os.O_RDWR, 0o600)
	if errors.Is(err, os.ErrPermission) || errors.Is(err, syscall.EROFS) { // Only NFS needs a writable file.
		if existing, readErr := os.Open(filepath.Join(h.Dir(), "lock")); readErr == nil {
			file, err = existing, nil
		}
	}
	if err != nil {
		return nil, h.writable(err)
	}
	for waiting := false; ; waiting = true {
		err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
		if err == nil {
			return func() {
				_ = syscall.Flock(int(file.Fd()), syscall.LOCK_UN) // A child that is just starting may share the file.
				file.Close()
			}, nil
		}
		if !errors.Is(err, syscall.EWOULDBLOCK) {
			file.Close()
			return nil, h.writable(err)
		}
		if !waiting {
			report.say("Another set-up of this clone is running; waiting for it.")
		}
		select {
		case <-ctx.Done():
			file.Close()
			return nil, fmt.Errorf("interrupted while waiting for another set-up of %s", h.Root)
		case <-time.After(200 * time.Millisecond):
		}
	}
}
