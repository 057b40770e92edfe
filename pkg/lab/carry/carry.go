// Package carry keeps a copy of an earlier notebook's code in a later part of the project.
//
// The copy is in the metadata of any one cell, so the later notebook is complete on its own.
// Package program decides what of it is used. The lab makes the same copy in
// pkg/internal/viewer/web/src/components/exercise/carried.js, and both are tested with testdata/copies.json.
package carry

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Key is the entry of a cell's metadata that holds a [Copy].
const Key = "faultline_carried"

// Stub is the body of a function that the student has yet to write.
const Stub = `panic("not implemented")`

// Copy is the code of an earlier notebook.
type Copy struct {
	// From is the name of the notebook's file, which lies beside the later one.
	From string `json:"from"`
	// Cells are the texts of its code cells, of which the check cells are empty.
	// There are none if the student has not begun the notebook.
	Cells []string `json:"cells,omitempty"`
	// Missing says that the file could not be read. Cells are then those of an earlier copy.
	Missing bool `json:"missing,omitempty"`
	// Kept says that the file has stubs in place of code in Cells, which are those of an earlier copy.
	Kept bool `json:"kept,omitempty"`
}

// In returns the copy in a cell's decoded metadata, or nil if there is none.
func In(metadata map[string]any) *Copy {
	if metadata[Key] == nil {
		return nil
	}
	var c Copy
	text, err := json.Marshal(metadata[Key])
	if err != nil || json.Unmarshal(text, &c) != nil || filepath.Base(c.From) != c.From {
		return nil
	}
	return &c
}

// Store puts the copy into a cell's metadata.
func (c *Copy) Store(metadata map[string]any) {
	var decoded any
	text, _ := json.Marshal(c)         // its fields cannot fail
	_ = json.Unmarshal(text, &decoded) // and it has just been encoded
	metadata[Key] = decoded
}

// Refresh copies the code again from the notebook in a folder, and reports whether the copy has changed.
// It never replaces code with a stub. A caller that saves the result first asks [Loses].
func (c *Copy) Refresh(folder string) (changed bool) {
	was := *c
	cells, ok := read(filepath.Join(folder, c.From))
	c.Missing, c.Kept = !ok, ok && isBehind(c.Cells, cells)
	if ok && !c.Kept {
		c.Cells = cells
	}
	return c.Missing != was.Missing || c.Kept != was.Kept || !slices.Equal(c.Cells, was.Cells)
}

// Refresh brings the copy in a cell's metadata up to date, if there is one, and reports whether it has changed.
func Refresh(metadata map[string]any, folder string) (changed bool) {
	c := In(metadata)
	if c == nil || !c.Refresh(folder) {
		return false
	}
	c.Store(metadata)
	return true
}

// hasDeclaration matches a check that has been merged with an answer.
var hasDeclaration = regexp.MustCompile(`\n(func|type|var|const|import) `)

func read(path string) (cells []string, ok bool) {
	var file struct {
		Cells []struct {
			Type   string `json:"cell_type"`
			Source source
		}
	}
	text, err := os.ReadFile(path)
	if err != nil || json.Unmarshal(text, &file) != nil || file.Cells == nil {
		return nil, false
	}
	for _, c := range file.Cells {
		if c.Type != "code" {
			continue
		}
		if strings.HasPrefix(string(c.Source), "%%\nnb.Card(") && !hasDeclaration.MatchString(string(c.Source)) {
			c.Source = ""
		}
		cells = append(cells, string(c.Source))
	}
	if isBlank(cells) {
		return nil, true
	}
	return cells, true
}

// source is a cell's text, which a file has as one string or as a list of lines.
type source string

func (s *source) UnmarshalJSON(text []byte) error {
	var lines []string
	if json.Unmarshal(text, &lines) != nil {
		return json.Unmarshal(text, (*string)(s))
	}
	*s = source(strings.Join(lines, ""))
	return nil
}
