package vscode

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io/fs"
	"path"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/notices"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

func TestPackHasWhatItsManifestNames(t *testing.T) {
	const program = `/a "folder"/$HOME/faultline`
	packed, err := Pack("../../..", program)
	if err != nil {
		t.Fatal(err)
	}
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		t.Fatal(err)
	}
	read := func(name string) []byte {
		content, err := fs.ReadFile(archive, path.Join("extension", name))
		if err != nil {
			t.Fatal(err)
		}
		return content
	}
	var manifest struct {
		Main        string
		Contributes struct {
			NotebookRenderer []struct {
				Entrypoint string
				MimeTypes  []string
			}
			Commands      []struct{ Command string }
			Configuration struct {
				Properties map[string]struct{ Default, Scope string }
			}
		}
	}
	if err := json.Unmarshal(read("package.json"), &manifest); err != nil {
		t.Fatal(err)
	}
	// With any other scope, the settings in a folder from somebody else could choose the program.
	if got := manifest.Contributes.Configuration.Properties["faultline.program"]; got.Default != program || got.Scope != "machine" {
		t.Errorf("the setting is %+v, want the default %s for the machine", got, program)
	}
	for _, c := range manifest.Contributes.Commands {
		if !bytes.Contains(read(manifest.Main), []byte(`registerCommand("`+c.Command+`"`)) {
			t.Errorf("nothing implements the command %s", c.Command)
		}
	}
	if string(read("LICENSE.txt")) != notices.Text {
		t.Error("the extension lacks the licences")
	}
	renderer := manifest.Contributes.NotebookRenderer[0]
	read(renderer.Entrypoint)
	for _, mime := range live.MIMEs() {
		if !slices.Contains(renderer.MimeTypes, mime) {
			t.Errorf("the renderer does not take %s", mime)
		}
	}
}
