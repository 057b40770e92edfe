package setup

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// pinnedFile is one file of a JavaScript library.
type pinnedFile struct {
	Package string // on npm, with its version
	Path    string // in the package
	SHA256  string
}

func (f pinnedFile) matches(content []byte) bool {
	return fmt.Sprintf("%x", sha256.Sum256(content)) == f.SHA256
}

// pinnedCache keeps the downloaded files of a library, so that only its first use needs a network.
func (h Home) pinnedCache(pins string) string {
	return filepath.Join(h.Dir(), strings.TrimSuffix(path.Base(pins), ".json"))
}

// PinnedFiles returns the files of a JavaScript library by their base names. The JSON file
// pins, below the root, lists their npm packages and hashes. They are downloaded once.
func (h Home) PinnedFiles(ctx context.Context, pins string) (map[string][]byte, error) {
	var library struct{ Files []pinnedFile }
	list, err := os.ReadFile(filepath.Join(h.Root, pins))
	if err == nil {
		err = json.Unmarshal(list, &library)
	}
	if err != nil {
		return nil, fmt.Errorf("%s cannot be read: %w", pins, err)
	}
	files := map[string][]byte{}
	for _, f := range library.Files {
		files[path.Base(f.Path)], _ = os.ReadFile(filepath.Join(h.pinnedCache(pins), path.Base(f.Path))) // a missing file has the wrong hash
	}
	wrong := func(f pinnedFile) bool { return !f.matches(files[path.Base(f.Path)]) }
	if slices.ContainsFunc(library.Files, wrong) {
		if err := h.downloadPinned(ctx, library.Files, h.pinnedCache(pins), files); err != nil {
			return nil, err
		}
	}
	if i := slices.IndexFunc(library.Files, wrong); i >= 0 {
		return nil, fmt.Errorf("%s in %s is not the file that %s pins, so it is not used", library.Files[i].Path, library.Files[i].Package, pins)
	}
	return files, nil
}

// downloadPinned adds the files that have the pinned hashes to found and to the cache.
func (h Home) downloadPinned(ctx context.Context, pinned []pinnedFile, cache string, found map[string][]byte) error {
	if err := os.MkdirAll(cache, 0o755); err != nil {
		return h.writable(err)
	}
	dir, err := os.MkdirTemp(cache, "download-*")
	if err != nil {
		return h.writable(err)
	}
	defer os.RemoveAll(dir)
	var packages []string
	for _, f := range pinned {
		packages = append(packages, f.Package)
	}
	archives, err := h.npmPack(ctx, dir, slices.Compact(packages))
	for _, archive := range archives {
		err = errors.Join(err, walkArchive(archive, func(name string, entry io.Reader) error {
			i := slices.IndexFunc(pinned, func(f pinnedFile) bool { return name == "package/"+f.Path })
			if i < 0 {
				return nil
			}
			content, err := io.ReadAll(entry)
			if err != nil || !pinned[i].matches(content) { // another package may have a file of this name
				return err
			}
			found[path.Base(name)] = content
			return h.writable(os.WriteFile(filepath.Join(cache, path.Base(name)), content, 0o644))
		}))
	}
	return err
}
