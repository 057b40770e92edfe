package jupyter

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Jupyter's own nbformat reads and writes a file of ours without changing a
// byte: whoever saves a notebook in JupyterLab makes no noise in a diff.
func TestNbformatWritesTheSameBytes(t *testing.T) {
	h := readyHome(t)
	odd := "tab\t \"quoted\" \\ \a \b \f \v \x1c \x7f é   \u0085 \r\n <&> 世界 🙂\r end"
	n := &notebook.Notebook{FormatMinor: 5, Metadata: map[string]any{"odd": odd}, Cells: []*notebook.Cell{
		{Type: notebook.Markdown, ID: "a", Source: odd, Extra: map[string]any{
			"attachments": map[string]any{"x.svg": map[string]any{"image/svg+xml": odd}},
		}},
		{Type: notebook.Code, ID: "b", Source: odd, ExecutionCount: 1, Outputs: []*notebook.Output{
			{Type: notebook.Stream, Name: "stdout", Text: odd},
			{Type: notebook.DisplayData, Data: map[string]any{
				"text/plain": odd, "text/html": "", "image/png": "QUJD\n", "image/svg+xml": "<svg>\n</svg>\n",
				"application/vnd.x+json": map[string]any{"a": []any{odd}}, "application/javascript": odd, ChartMIME: `{"kind":"x"}` + odd,
			}},
			{Type: notebook.ExecuteResult, ExecutionCount: 1, Data: map[string]any{"text/plain": "1"}},
			{Type: notebook.Error, ErrorName: "E", ErrorValue: odd, Traceback: []string{odd}},
		}},
		{Type: notebook.Code, ID: "c"},
		{Type: notebook.Raw, ID: "d", Source: "\n\n"},
	}}
	path := filepath.Join(t.TempDir(), "odd.ipynb")
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	paths, err := filepath.Glob(committed.Lesson("*.ipynb"))
	if err != nil || len(paths) == 0 {
		t.Fatalf("there are no notebooks (%v)", err)
	}
	paths = append(paths, path)
	const script = `import os, sys, nbformat
for number, path in enumerate(sys.argv[2:]):
    with open(os.path.join(sys.argv[1], str(number)), "wb") as f:
        f.write((nbformat.writes(nbformat.read(path, as_version=4)) + "\n").encode())
`
	written := t.TempDir()
	cmd := exec.Command(h.Python(), append([]string{"-c", script, written}, paths...)...)
	cmd.Env = h.JupyterEnv()
	if said, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	for i, path := range paths {
		ours, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		theirs, err := os.ReadFile(filepath.Join(written, strconv.Itoa(i)))
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(ours, theirs) {
			t.Errorf("%s: nbformat would write other bytes: %d, ours are %d", filepath.Base(path), len(theirs), len(ours))
		}
	}
}
