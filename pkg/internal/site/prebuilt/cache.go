package prebuilt

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// cache is the folder that keeps cells' answers between builds. It belongs to one version of the compiled packages.
type cache string

// openCache returns the cache for the packages in the index of h's toolchain, and deletes the other caches.
// The index changes whenever Go, a dependency or a package of the module does.
func openCache(h setup.Home) (cache, error) {
	index, err := os.ReadFile(filepath.Join(h.Dir(), "packages.json"))
	if err != nil {
		return "", err
	}
	parent, name := filepath.Join(h.Dir(), "answers"), fmt.Sprintf("%.8x", sha256.Sum256(index))
	entries, _ := os.ReadDir(parent) // the first build has none
	for _, entry := range entries {
		if entry.Name() != name {
			_ = os.RemoveAll(filepath.Join(parent, entry.Name())) // what is left only takes up space
		}
	}
	return cache(filepath.Join(parent, name)), nil
}

func (dir cache) file(c *Cell) string {
	key := sha256.Sum256(fmt.Appendf(nil, "%q %s", c.choices, c.Source))
	return filepath.Join(string(dir), fmt.Sprintf("%.16x.json", key))
}

// read returns a cell's answers, or nil if they are missing or damaged.
func (dir cache) read(c *Cell) (answers []Answer) {
	data, err := os.ReadFile(dir.file(c))
	if err != nil || json.Unmarshal(data, &answers) != nil {
		return nil
	}
	return answers
}

func (dir cache) write(c *Cell) error {
	data, err := json.Marshal(c.Answers)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(string(dir), 0o755); err != nil {
		return err
	}
	return atomicfile.Write(dir.file(c), data, 0o644)
}
