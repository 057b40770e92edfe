package setup

import (
	"encoding/json"
	"os"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/publish/frontend"
)

// extensionName is the extension's name in JupyterLab.
const extensionName = "faultline-charts"

func (h Home) extensionDir() string {
	return filepath.Join(h.Data(), "labextensions", extensionName)
}

// extensionFiles returns our prebuilt JupyterLab extension, by path within its folder.
func (h Home) extensionFiles() (frontend.Files, error) {
	bundler := frontend.Bundler{Root: h.Root}
	modules, err := bundler.Modules("hosts/lab/extension.js", "hosts/lab/style.css")
	if err != nil {
		return nil, err
	}
	loader, err := bundler.Script("hosts/lab/remoteEntry.js")
	if err != nil {
		return nil, err
	}
	version := frontend.Files{"loader": loader, "modules": []byte(modules.Version())}.Version()
	entry := "static/remoteEntry." + version + ".js"
	about, err := json.MarshalIndent(map[string]any{
		"name": extensionName, "version": "1.0.0", "description": "Shows Faultline's pictures, and gives exercises their buttons.",
		"license": "MIT", "jupyterlab": map[string]any{
			"mimeExtension": true, "extension": true,
			"_build": map[string]string{"load": entry, "mimeExtension": "./mimeExtension", "extension": "./extension"},
		},
	}, "", "  ")
	files := frontend.Files{entry: loader, "package.json": append(about, '\n')}
	for name, content := range modules {
		files["static/"+version+"/"+name] = content
	}
	return files, err
}

// extensionKey fingerprints the bundled extension. Bundling takes a few hundredths of a second.
func (h Home) extensionKey() (string, error) {
	files, err := h.extensionFiles()
	return fingerprint("3", h.Root, files.Version()), err
}

// installExtension writes the extension to where JupyterLab looks for prebuilt
// extensions, in place of an older one.
func (h Home) installExtension() error {
	files, err := h.extensionFiles()
	if err != nil {
		return err
	}
	if err := os.RemoveAll(h.extensionDir()); err != nil {
		return err
	}
	return files.Write(h.extensionDir())
}
