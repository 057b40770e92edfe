// Package vscode packs pkg/internal/viewer/web/src/hosts/vscode as an extension for VS Code. It needs no Node.
package vscode

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/source/notices"
	"github.com/faultline-go/faultline/pkg/internal/viewer/frontend"
)

const host = "hosts/vscode/"

// Pack returns the .vsix file for the module at root. Its commands run the given program
// unless the user's settings name another.
func Pack(root, program string) ([]byte, error) {
	files, err := contents(root, program)
	if err != nil {
		return nil, err
	}
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		header := &zip.FileHeader{Name: name, Method: zip.Deflate}
		header.SetMode(0o644)
		w, err := archive.CreateHeader(header)
		if err == nil {
			_, err = w.Write(files[name])
		}
		if err != nil {
			return nil, err
		}
	}
	err = archive.Close()
	return packed.Bytes(), err
}

func contents(root, program string) (frontend.Files, error) {
	bundler := frontend.Bundler{Root: root}
	main, err := bundler.CommonJS(host+"extension.js", "vscode")
	if err != nil {
		return nil, err
	}
	page, err := bundler.Modules(host+"page/renderer.js", host+"page/panel.js", host+"page/style.css")
	if err != nil {
		return nil, err
	}
	manifest, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(frontend.Dir), filepath.FromSlash(host), "manifest.json"))
	if err != nil {
		return nil, err
	}
	var about struct{ Name, Publisher, Version, DisplayName string }
	if err := json.Unmarshal(manifest, &about); err != nil {
		return nil, fmt.Errorf("%smanifest.json cannot be read: %w", host, err)
	}
	quoted, _ := json.Marshal(program) // a string cannot fail
	files := frontend.Files{
		"[Content_Types].xml":    []byte(contentTypes),
		"extension.vsixmanifest": fmt.Appendf(nil, vsixManifest, about.Name, about.Version, about.Publisher, about.DisplayName),
		"extension/package.json": bytes.Replace(manifest, []byte(`"default": "faultline"`), append([]byte(`"default": `), quoted...), 1),
		"extension/extension.js": main,
		"extension/LICENSE.txt":  []byte(notices.Text),
	}
	for name, content := range page {
		files["extension/page/"+name] = content
	}
	return files, nil
}

const contentTypes = `<?xml version="1.0" encoding="utf-8"?>
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
  <Default Extension=".css" ContentType="text/css"/>
  <Default Extension=".js" ContentType="application/javascript"/>
  <Default Extension=".json" ContentType="application/json"/>
  <Default Extension=".txt" ContentType="text/plain"/>
  <Default Extension=".vsixmanifest" ContentType="text/xml"/>
</Types>
`

const vsixManifest = `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="%s" Version="%s" Publisher="%s"/>
    <DisplayName>%s</DisplayName>
    <License>extension/LICENSE.txt</License>
  </Metadata>
  <Installation><InstallationTarget Id="Microsoft.VisualStudio.Code"/></Installation>
  <Dependencies/>
  <Assets><Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/></Assets>
</PackageManifest>
`
