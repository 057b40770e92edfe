package setup

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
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
	library, _, _ := strings.Cut(path.Base(pins), ".")
	return filepath.Join(h.Dir(), library)
}

// pinned reads a file of pins.
func (h Home) pinned(pins string) ([]pinnedFile, error) {
	var library struct{ Files []pinnedFile }
	list, err := os.ReadFile(filepath.Join(h.Root, pins))
	if err == nil {
		err = json.Unmarshal(list, &library)
	}
	if err != nil {
		return nil, fmt.Errorf("%s cannot be read: %w", pins, err)
	}
	return library.Files, nil
}

// PinnedFiles returns the files of a JavaScript library by their base names. The JSON file
// pins, below the root, lists their npm packages and hashes. They are downloaded once.
func (h Home) PinnedFiles(ctx context.Context, pins string) (map[string][]byte, error) {
	pinned, err := h.pinned(pins)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, f := range pinned {
		files[path.Base(f.Path)], _ = os.ReadFile(filepath.Join(h.pinnedCache(pins), path.Base(f.Path))) // a missing file has the wrong hash
	}
	wrong := func(f pinnedFile) bool { return !f.matches(files[path.Base(f.Path)]) }
	if slices.ContainsFunc(pinned, wrong) {
		if err := h.downloadPinned(ctx, pinned, h.pinnedCache(pins), files); err != nil {
			return nil, err
		}
	}
	if i := slices.IndexFunc(pinned, wrong); i >= 0 {
		return nil, fmt.Errorf("%s in %s is not the file that %s pins, so it is not used", pinned[i].Path, pinned[i].Package, pins)
	}
	return files, nil
}

// downloadPinned adds the files that have the pinned hashes to found and to the cache.
func (h Home) downloadPinned(ctx context.Context, pinned []pinnedFile, cache string, found map[string][]byte) error {
	if err := os.MkdirAll(cache, 0o755); err != nil {
		return h.writable(err)
	}
	dir, err := scratch.Dir(cache, "download")
	if err != nil {
		return h.writable(err)
	}
	defer os.RemoveAll(dir)
	var packages []string
	for _, f := range pinned {
		packages = append(packages, f.Package)
	}
	archives, err := h.npmPack(ctx, dir, slices.Compact(packages))
	if err != nil {
		return err
	}
	// Package archive/tar needs cgo, which would delay the README's first command.
	tar, err := exec.LookPath("tar")
	if err != nil {
		return errors.New("the library cannot be unpacked: install tar and run this again")
	}
	for _, f := range pinned {
		for _, archive := range archives {
			// Another package may lack the file, or have a different one of this name.
			content, _ := exec.CommandContext(ctx, tar, "-xzOf", archive, "package/"+f.Path).Output()
			if !f.matches(content) {
				continue
			}
			found[path.Base(f.Path)] = content
			if err := atomicfile.Write(filepath.Join(cache, path.Base(f.Path)), content, 0o644); err != nil {
				return h.writable(err)
			}
			break
		}
	}
	return ctx.Err()
}
