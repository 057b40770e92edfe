package setup

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// extensionName is the extension's name in JupyterLab.
const extensionName = "faultline-charts"

const staleExtension = layout.FrontEnd + " has changed, but JupyterLab shows the earlier version until you run " +
	"`go test ./pkg/internal/viewer/frontend -update` and start the lab again"

// packedExtension is the content of [layout.LabExtension]. That file is generated and
// committed, because compiling esbuild would take longer than the rest of the way to the home page.
type packedExtension struct {
	Inputs map[string]string `json:"inputs"` // the fingerprint of each bundled source, by its path below layout.FrontEnd
	Files  map[string]string `json:"files"`  // by path within the extension's folder
}

func (h Home) extensionDir() string {
	return filepath.Join(h.Data(), "labextensions", extensionName)
}

// PackExtension returns the content of [layout.LabExtension] for the bundled loader and modules.
// The inputs are the paths of their sources below [layout.FrontEnd].
func (h Home) PackExtension(loader []byte, modules map[string][]byte, inputs []string) ([]byte, error) {
	parts := []string{string(loader)}
	for _, name := range slices.Sorted(maps.Keys(modules)) {
		parts = append(parts, name, string(modules[name]))
	}
	version := fingerprint(parts...)[:16] // keeps a browser's cache from mixing two versions
	entry := "static/remoteEntry." + version + ".js"
	about, err := json.MarshalIndent(map[string]any{
		"name": extensionName, "version": "1.0.0", "description": "Shows Faultline's pictures, and gives exercises their buttons.",
		"license": "MIT", "jupyterlab": map[string]any{
			"mimeExtension": true, "extension": true,
			"_build": map[string]string{"load": entry, "mimeExtension": "./mimeExtension", "extension": "./extension"},
		},
	}, "", "  ")
	if err != nil {
		return nil, err
	}
	packed := packedExtension{Files: map[string]string{entry: string(loader), "package.json": string(about) + "\n"}}
	for name, content := range modules {
		packed.Files["static/"+version+"/"+name] = string(content)
	}
	if packed.Inputs, err = h.fingerprintInputs(inputs); err != nil {
		return nil, err
	}
	content, err := json.MarshalIndent(packed, "", "\t")
	return append(content, '\n'), err
}

// fingerprintInputs returns the fingerprints of files below [layout.FrontEnd], by their paths.
func (h Home) fingerprintInputs(names []string) (map[string]string, error) {
	fingerprints := map[string]string{}
	for _, name := range names {
		content, err := os.ReadFile(filepath.Join(h.Root, layout.FrontEnd, filepath.FromSlash(name)))
		if err != nil {
			return nil, err
		}
		fingerprints[name] = fingerprint(string(content))[:16]
	}
	return fingerprints, nil
}

func (h Home) readExtension() (packed packedExtension, err error) {
	content, err := os.ReadFile(filepath.Join(h.Root, layout.LabExtension))
	if err == nil {
		err = json.Unmarshal(content, &packed)
	}
	if err == nil && packed.Files["package.json"] == "" {
		err = errors.New("it has no package.json")
	}
	if err != nil {
		return packed, fmt.Errorf("%s cannot be read (%v): restore the file with git and run this again", layout.LabExtension, err)
	}
	return packed, nil
}

// extensionIsStale reports whether a source of the extension has been edited or removed since it was bundled.
func (h Home) extensionIsStale() bool {
	packed, unreadable := h.readExtension() // installExtension reports that
	inputs, err := h.fingerprintInputs(slices.Collect(maps.Keys(packed.Inputs)))
	return unreadable == nil && (err != nil || !maps.Equal(inputs, packed.Inputs))
}

func (h Home) extensionKey() (string, error) {
	content, _ := os.ReadFile(filepath.Join(h.Root, layout.LabExtension)) // installExtension reports a missing file
	return fingerprint("4", string(content)), nil
}

// installExtension writes the extension to where JupyterLab looks for prebuilt
// extensions, in place of an older one.
func (h Home) installExtension() error {
	packed, err := h.readExtension()
	if err != nil {
		return err
	}
	fresh := filepath.Join(h.Data(), extensionName+".new") // where JupyterLab does not look
	if err := os.RemoveAll(fresh); err != nil {
		return h.writable(err)
	}
	defer os.RemoveAll(fresh)
	for name, content := range packed.Files {
		path := filepath.Join(fresh, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return h.writable(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
			return h.writable(err)
		}
	}
	return h.writable(replaceFolder(h.extensionDir(), fresh))
}

// LinkExtension gives our extension to each JupyterLab that reads a data folder, such as the
// one that [UserData] returns. It returns the path of the link, which follows later updates.
func (h Home) LinkExtension(data string) (string, error) {
	link := filepath.Join(data, "labextensions", extensionName)
	ours, err := os.Stat(h.extensionDir())
	if err != nil {
		return "", err
	}
	if there, err := os.Stat(link); err == nil && os.SameFile(there, ours) {
		return link, nil
	}
	fresh := filepath.Join(data, extensionName+".new")
	if err := errors.Join(os.MkdirAll(data, 0o755), os.RemoveAll(fresh)); err != nil {
		return "", err
	}
	if err := os.Symlink(h.extensionDir(), fresh); err != nil {
		return "", err
	}
	return link, replaceFolder(link, fresh)
}
