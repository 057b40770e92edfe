package collect

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"

	"github.com/faultline-go/faultline/pkg/internal/text/saved"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// maxSize is how large a notebook may be without its outputs, in bytes.
const maxSize = 10 << 20

// decode returns the notebook in a file's content.
func decode(data []byte) (*notebook.Notebook, error) {
	text := saved.Notebook(data)
	n, err := parse(text)
	if err != nil {
		return nil, cmp.Or(notebook.WrongFile(text), err)
	}
	return n, nil
}

// parse reads a notebook of format 3 or 4, which must be UTF-8.
func parse(data []byte) (*notebook.Notebook, error) {
	if plain, err := withoutOutputs(data); err == nil {
		data = plain
	}
	if len(data) > maxSize {
		return nil, fmt.Errorf("it is larger than %d MB, even without its outputs", maxSize>>20)
	}
	return notebook.Parse(data)
}

// withoutOutputs drops the outputs of a notebook, and makes one of format 3
// one of format 4.
func withoutOutputs(data []byte) ([]byte, error) {
	var top map[string]json.RawMessage
	if err := json.Unmarshal(data, &top); err != nil {
		return nil, err
	}
	type cells []map[string]json.RawMessage
	var list cells
	var sheets []struct{ Cells cells }
	if err := json.Unmarshal(top["worksheets"], &sheets); err == nil {
		for _, sheet := range sheets {
			list = append(list, sheet.Cells...)
		}
		delete(top, "worksheets")
		top["nbformat"], top["nbformat_minor"] = json.RawMessage("4"), json.RawMessage("0")
	} else if err := json.Unmarshal(top["cells"], &list); err != nil {
		return nil, err
	}
	for _, cell := range list {
		if source, ok := cell["input"]; ok {
			cell["source"], cell["execution_count"] = source, cell["prompt_number"]
		}
		switch string(cell["cell_type"]) {
		case `"code"`:
			cell["outputs"] = json.RawMessage("[]")
		case `"heading"`:
			cell["cell_type"] = json.RawMessage(`"markdown"`)
		}
	}
	var err error
	if top["cells"], err = json.Marshal(list); err != nil {
		return nil, err
	}
	return json.Marshal(top)
}

// Unreadable is the [Submission.Content] of every file that is no notebook.
const Unreadable = "unreadable"

// contentOf returns a hash of a notebook's cells. It has only letters, so that no spreadsheet
// takes it for a number. A class's records store it.
func contentOf(n *notebook.Notebook) string {
	sum := sha256.New()
	for _, c := range n.Cells {
		fmt.Fprintf(sum, "%q %q\n", c.Type, c.Source)
	}
	letters := sum.Sum(nil)[:12]
	for i := range letters {
		letters[i] = 'a' + letters[i]%26
	}
	return string(letters)
}
