package watchdog

import (
	"os"
	"testing"
	"testing/fstest"
)

func TestAContainerLimitsTheMachinesMemory(t *testing.T) {
	const host = 64 << 10
	for _, c := range []struct {
		name, groups, file, limit string
		want                      int64
	}{
		{"a container", "0::/", "memory.max", "2048", 2048},
		{"an enclosing group", "0::/user/session", "user/memory.max", "2048", 2048},
		{"another group", "0::/user", "system/memory.max", "2048", host},
		{"no limit", "0::/", "memory.max", "max", host},
		{"version 1", "5:cpu:/\n4:memory:/docker/a", "memory/memory.limit_in_bytes", "2048", 2048},
		{"version 1 without a limit", "4:memory:/", "memory/memory.limit_in_bytes", "9223372036854771712", host},
	} {
		root := t.TempDir()
		if err := os.CopyFS(root, fstest.MapFS{
			"proc/meminfo":            {Data: []byte("MemTotal: 64 kB\n")},
			"proc/self/cgroup":        {Data: []byte(c.groups + "\n")},
			"sys/fs/cgroup/" + c.file: {Data: []byte(c.limit + "\n")},
		}); err != nil {
			t.Fatal(err)
		}
		if got := machineMemory(root); got != c.want {
			t.Errorf("%s: the memory is %d, want %d", c.name, got, c.want)
		}
	}
}
