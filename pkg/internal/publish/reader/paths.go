package reader

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/publish/frontend"
)

// coursePath is a path through the course.
type coursePath struct {
	Title, Time, Text string
	Steps             []string // the notebooks, in order
}

// readPaths reads the paths that the lab's home page also offers.
func (w *writer) readPaths() error {
	data, err := os.ReadFile(filepath.Join(w.Home.Root, frontend.Dir, "components/home/paths.json"))
	if err != nil {
		return err
	}
	return json.Unmarshal(data, &w.paths)
}

// after returns the step that follows a notebook, or "" if there is none.
func (p coursePath) after(notebook string) string {
	if i := slices.Index(p.Steps, notebook); i >= 0 && i+1 < len(p.Steps) {
		return p.Steps[i+1]
	}
	return ""
}
