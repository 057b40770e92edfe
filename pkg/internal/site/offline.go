package site

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/frontend"
)

// The files that Write adds to a site.
const (
	workerFile   = "offline.js"
	manifestFile = "version.json"
)

// manifest describes one version of a site. The worker contains it, and the page
// downloads it to find out whether a newer version has been published.
type manifest struct {
	Version string            `json:"version"`
	Bytes   int64             `json:"bytes"`
	Files   map[string]string `json:"files"` // the first eight bytes of each file's SHA-256, by path
}

// WriteOffline adds the manifest and the service worker to the site in dir, or updates them.
// The worker's source comes from the module at root.
func WriteOffline(root, dir string) error {
	script, err := frontend.Bundler{Root: root}.Script("hosts/site/serviceworker.js")
	if err != nil {
		return err
	}
	m := manifest{Files: map[string]string{}}
	version, site := sha256.New(), os.DirFS(dir)
	version.Write(script)
	err = fs.WalkDir(site, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || name == workerFile || name == manifestFile {
			return err
		}
		if strings.HasPrefix(entry.Name(), ".") { // many servers refuse to serve these
			return nil
		}
		data, err := fs.ReadFile(site, name)
		m.Files[name] = fmt.Sprintf("%.8x", sha256.Sum256(data))
		m.Bytes += int64(len(data))
		fmt.Fprintln(version, name, m.Files[name])
		return err
	})
	if err != nil {
		return err
	}
	m.Version = fmt.Sprintf("%.8x", version.Sum(nil))
	data, err := json.Marshal(m)
	if err != nil {
		return err
	}
	return errors.Join(
		os.WriteFile(filepath.Join(dir, manifestFile), data, 0o644),
		os.WriteFile(filepath.Join(dir, workerFile), fmt.Appendf(nil, "globalThis.site = %s;\n%s", data, script), 0o644))
}
