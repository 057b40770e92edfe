package realnode

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/sim"
)

func open(t *testing.T, path string) *disk {
	t.Helper()
	d, err := openDisk(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(d.close)
	return d
}

func get(d *disk, key string) (n int) { d.Get(key, &n); return n }

// replaceSync records the names of what is synced, and makes each sync return err.
func replaceSync(t *testing.T, err error) *[]string {
	names, original := new([]string), atomicfile.Fsync
	t.Cleanup(func() { atomicfile.Fsync = original })
	atomicfile.Fsync = func(f *os.File) error {
		name := filepath.Base(f.Name())
		if strings.HasPrefix(name, ".new-") {
			name = ".new-*"
		}
		*names = append(*names, name)
		return err
	}
	return names
}

func TestOnlySyncedWritesSurvive(t *testing.T) {
	dir := t.TempDir()
	synced := replaceSync(t, nil)
	d := open(t, filepath.Join(dir, "disk"))
	d.Put("x", 1)
	d.Sync()
	d.Put("x", 2)
	if want := []string{".new-*", filepath.Base(dir), "disk"}; runtime.GOOS != "windows" && !slices.Equal(*synced, want) {
		t.Errorf("synced %q, want %q", *synced, want)
	}
	if _, err := openDisk(filepath.Join(dir, "disk")); err == nil {
		t.Error("a disk can be opened twice")
	}
	d.close()
	if x := get(open(t, filepath.Join(dir, "disk")), "x"); x != 1 {
		t.Errorf("x is %d, want 1", x)
	}
}

func TestATornRecordIsDroppedAndOtherDamageRefused(t *testing.T) {
	replaceSync(t, nil)
	path := filepath.Join(t.TempDir(), "disk")
	d := open(t, path)
	d.Put("x", 1)
	d.Sync()
	before, _ := os.ReadFile(path)
	markBefore, _ := os.ReadFile(path + ".synced")
	d.Put("x", 2)
	d.Sync()
	d.close()
	whole, _ := os.ReadFile(path)
	for i := range whole {
		flipped := slices.Clone(whole)
		flipped[i] ^= 0x40
		if i < len(before) {
			os.WriteFile(path, flipped, 0o600)
			if _, err := openDisk(path); err == nil || !strings.Contains(err.Error(), "damaged") {
				t.Fatalf("byte %d is damaged: %v", i, err)
			}
			continue
		}
		for _, torn := range [][]byte{whole[:i], flipped, slices.Concat(whole[:i], make([]byte, 100))[:len(whole)-3]} {
			os.WriteFile(path, torn, 0o600)
			os.WriteFile(path+".synced", markBefore, 0o600)
			d := open(t, path)
			d.Put("y", 3)
			d.Sync()
			if d.crash(); get(d, "x") != 1 || get(d, "y") != 3 {
				t.Fatalf("torn at byte %d: x is %d and y is %d, want 1 and 3", i, get(d, "x"), get(d, "y"))
			}
			d.close()
		}
	}
}

func TestLostSyncedWritesAreRefused(t *testing.T) {
	replaceSync(t, nil)
	path := filepath.Join(t.TempDir(), "disk")
	d, last := open(t, path), 0
	for i := range 10 {
		last = d.journal.(*fileJournal).size
		d.Append("log", i)
		d.Sync()
	}
	d.close()
	whole, _ := os.ReadFile(path)
	mark, _ := os.ReadFile(path + ".synced")
	refused := func(what string, journal, mark []byte) {
		t.Helper()
		os.WriteFile(path, journal, 0o600)
		os.WriteFile(path+".synced", mark, 0o600)
		_, err := openDisk(path)
		if after, _ := os.ReadFile(path); err == nil || !strings.Contains(err.Error(), "synced writes are lost") || !slices.Equal(after, journal) {
			t.Fatalf("%s at byte %d: %v", what, len(journal), err)
		}
	}
	zeroedFrom := func(i int) []byte { return slices.Concat(whole[:i], make([]byte, len(whole)-i)) }
	for i := range whole {
		if refused("cut", whole[:i], mark); !slices.Equal(zeroedFrom(i), whole) {
			refused("zeroed", zeroedFrom(i), mark)
		}
	}
	// Release d25d40fa wrote no mark.
	refused("empty", nil, nil)
	refused("zeroed in the last but one record", zeroedFrom(last-8), nil)
	os.WriteFile(path, whole[:len(whole)-1], 0o600)
	var said string
	h := NewHost(Config{Disk: path}, nil)
	h.Report = func(e Event) { said += e.Text }
	if err := h.OpenDisk(); err != nil || !strings.Contains(said, "dropped the last") {
		t.Fatalf("a torn write: %v, %q", err, said)
	}
	h.disk.close()
}

func TestADeletedJournalIsRefusedUntilItsMarkIsDeleted(t *testing.T) {
	replaceSync(t, nil)
	path := filepath.Join(t.TempDir(), "disk")
	d := open(t, path)
	d.Put("x", 1)
	d.Sync()
	d.close()
	os.Remove(path)
	if _, err := openDisk(path); err == nil || !strings.Contains(err.Error(), "is missing, and synced writes are lost") {
		t.Fatal(err)
	}
	os.Remove(path + ".synced")
	if x := get(open(t, path), "x"); x != 0 {
		t.Errorf("x is %d on a new disk", x)
	}
}

func TestCompactionKeepsTheContents(t *testing.T) {
	replaceSync(t, nil)
	file := filepath.Join(t.TempDir(), "disk")
	for _, path := range []string{"", file} {
		d := open(t, path)
		d.Keep("log", 5, 5)
		for i := range 300 {
			d.Put("large", strings.Repeat("x", 10_000))
			d.Append("log", i)
			d.Sync()
		}
		if info, err := os.Stat(file); err == nil && info.Size() > 2*slack {
			t.Errorf("the file has %d bytes", info.Size())
		}
		var last int
		err := d.crash()
		if first, end := d.Bounds("log"); err != nil || first != 5 || end != 305 || !d.At("log", 304, &last) || last != 299 {
			t.Errorf("the log holds %d to %d and ends with %d: %v", first, end, last, err)
		}
	}
}

func TestAFailedSyncEndsTheProcess(t *testing.T) {
	h := NewHost(config(0, t.TempDir()), func(sim.ID) sim.Node {
		return script{receive: func(env sim.Env, _ sim.ID, _ any) {
			replaceSync(t, errors.New("no space"))
			env.Disk().Put("x", 1)
			env.Disk().Sync()
		}}
	})
	h.Deliver(1, number{}, nil)
	if err := h.Run(t.Context()); err == nil || !strings.Contains(err.Error(), "no space") {
		t.Error(err)
	}
}
