package atomicfile

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"syscall"
	"testing"
)

func TestWriteReplacesContentAndMode(t *testing.T) {
	path := filepath.Join(t.TempDir(), "script")
	if err := os.WriteFile(path, []byte("old and longer"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := Write(path, []byte("new"), 0o755); err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(path); string(got) != "new" {
		t.Errorf("the file holds %q (%v)", got, err)
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o755 {
		t.Errorf("the file is %v (%v), want mode 755", info, err)
	}
}

func TestFailedWriteLeavesNoTemporaryFile(t *testing.T) {
	dir := t.TempDir()
	taken := filepath.Join(dir, "folder")
	if err := os.Mkdir(taken, 0o755); err != nil {
		t.Fatal(err)
	}
	if Write(taken, []byte("new"), 0o644) == nil {
		t.Error("a folder was replaced by a file")
	}
	if left, _ := os.ReadDir(dir); len(left) != 1 {
		t.Errorf("the folder holds %v", left)
	}
}

// oldFile returns a file that holds "old", in a folder of its own.
func oldFile(t *testing.T) string {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte("old"), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

func replaceFsync(t *testing.T, fsync func(*os.File) error) {
	original := Fsync
	t.Cleanup(func() { Fsync = original })
	Fsync = fsync
}

func wantOnly(t *testing.T, path, want string) {
	t.Helper()
	left, _ := os.ReadDir(filepath.Dir(path))
	if got, _ := os.ReadFile(path); string(got) != want || len(left) != 1 {
		t.Errorf("the file holds %q and its folder %v, want %q in the only file", got, left, want)
	}
}

func TestTheFileIsSyncedBeforeTheRenamingAndTheFolderAfter(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows cannot sync a folder")
	}
	path := oldFile(t)
	var synced []string
	replaceFsync(t, func(f *os.File) error {
		own, _ := os.ReadFile(f.Name())
		visible, _ := os.ReadFile(path)
		synced = append(synced, fmt.Sprintf("folder=%v own=%s visible=%s", f.Name() == filepath.Dir(path), own, visible))
		return nil
	})
	if err := Write(path, []byte("new"), 0o644); err != nil {
		t.Fatal(err)
	}
	if want := []string{"folder=false own=new visible=old", "folder=true own= visible=new"}; !slices.Equal(synced, want) {
		t.Errorf("synced %q, want %q", synced, want)
	}
}

func TestOnlyAnUnsupportedSyncIsTolerated(t *testing.T) {
	for failure, want := range map[error]string{syscall.EIO: "old", syscall.EINVAL: "new", errors.ErrUnsupported: "new"} {
		path := oldFile(t)
		replaceFsync(t, func(*os.File) error { return failure })
		if err := Write(path, []byte("new"), 0o644); (err == nil) != (want == "new") {
			t.Errorf("after the sync failed with %q, Write returns %v", failure, err)
		}
		wantOnly(t, path, want)
	}
}

func TestDiscardUndoesOnlyAnUncommittedFile(t *testing.T) {
	for _, want := range []string{"old", "new"} {
		path := oldFile(t)
		f, err := Create(path)
		if err == nil {
			_, err = f.WriteString("new")
		}
		if err == nil && want == "new" {
			err = f.Commit(0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
		f.Discard()
		wantOnly(t, path, want)
	}
}

func TestReplaceKeepsTheModeOfTheNewFile(t *testing.T) {
	path := oldFile(t)
	if err := os.WriteFile(path+".new", []byte("new"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := Replace(path, path+".new"); err != nil {
		t.Fatal(err)
	}
	wantOnly(t, path, "new")
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o700 {
		t.Errorf("the file is %v (%v), want mode 700", info, err)
	}
}
