package sandbox

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
)

// Limits of what is kept between gradings.
const (
	keptCompiled  = 128 << 20 // bytes of submissions' machine code
	keptSolutions = 256 << 20 // bytes of solutions' machine code: enough for all of them
	keptVerdicts  = 64 << 20  // bytes: some ten thousand submissions
)

// sweep removes what killed builds and judges left, and the machine code that was
// not made lately. What cannot be removed stays: it only takes room.
func (w *Workshop) sweep() {
	scratch.Sweep(w.dir)
	scratch.Sweep("")
	keepNewest(w.Compiled(), keptCompiled)
	keepNewest(w.CompiledSolutions(), keptSolutions)
	keepNewest(w.Verdicts(), keptVerdicts)
}

// keepNewest removes the oldest files below a folder until the rest take no
// more than that many bytes. It spares a temporary file that a judge may still be
// writing, because wazero refuses a program whose file it cannot rename.
func keepNewest(dir string, most int64) {
	type file struct {
		path string
		size int64
		made time.Time
	}
	var files []file
	_ = filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return nil // gone meanwhile, or no matter
		}
		if info, err := e.Info(); err == nil {
			files = append(files, file{path, info.Size(), info.ModTime()})
		}
		return nil
	})
	slices.SortFunc(files, func(a, b file) int { return b.made.Compare(a.made) })
	kept := int64(0)
	for _, f := range files {
		kept += f.size
		inUse := filepath.Ext(f.path) == ".tmp" && time.Since(f.made) < longest
		if kept > most && !inUse {
			os.Remove(f.path)
		}
	}
}
