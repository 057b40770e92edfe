package scratch

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

func TestOnlyWhatIsAbandonedIsRemoved(t *testing.T) {
	ended := exec.Command(os.Args[0], "-test.run=^$")
	if err := ended.Run(); err != nil {
		t.Fatal(err)
	}
	name := func(machine string, pid, n int) string { return fmt.Sprintf(".new%s%s-%d-%d", marker, machine, pid, n) }
	parent, old := t.TempDir(), time.Now().Add(-2*longestRun)
	cases := []struct {
		name         string
		isOld, stays bool
	}{
		{name(machine(), ended.Process.Pid, 1), false, false},
		{name(machine(), os.Getppid(), 2), true, true},
		{name("0000abcd", ended.Process.Pid, 3), false, true},
		{name("0000abcd", os.Getpid(), 4), true, false},
		{"my-scratch-notebook-1-final", true, true},
	}
	for _, c := range cases {
		path := filepath.Join(parent, c.name)
		err := os.MkdirAll(filepath.Join(path, "inner"), 0o755)
		if c.isOld {
			err = errors.Join(err, os.Chtimes(path, old, old))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	own, err := Dir(parent, "build")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		if _, err := os.Stat(filepath.Join(parent, c.name)); (err == nil) != c.stays {
			t.Errorf("%+v: %v", c, err)
		}
	}
	Sweep(parent)
	if _, err := os.Stat(own); err != nil {
		t.Error(err)
	}
}
