package setup

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// replaceFolder moves the complete folder fresh to dir. The folder that was there is
// removed only once the new one is in place.
func replaceFolder(dir, fresh string) error {
	old := fresh + ".replaced"
	if err := errors.Join(os.RemoveAll(old), os.MkdirAll(filepath.Dir(dir), 0o755)); err != nil {
		return err
	}
	if err := os.Rename(dir, old); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := os.Rename(fresh, dir); err != nil {
		_ = os.Rename(old, dir) // there may have been none
		return err
	}
	_ = os.RemoveAll(old) // what a running program holds on NFS is removed next time
	return nil
}
