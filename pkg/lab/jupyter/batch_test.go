//go:build full

package jupyter

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/pytools"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// runTool runs a tool in a folder, and returns what the cells of its output file have printed.
// The tools stop at an error, and a check that does not pass writes to stderr.
func runTool(t *testing.T, dir, output, tool string, args ...string) (printed string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), pytools.Path(t, tool), args...)
	h := readyHome(t)
	cmd.Dir, cmd.Env = dir, append(h.JupyterEnv(), "JUPYTER_PATH="+filepath.Join(h.Venv(), "share", "jupyter"))
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	n, err := notebook.Read(filepath.Join(dir, output))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range n.CodeCells() {
		for _, o := range c.Outputs {
			if o.Name == "stderr" {
				t.Errorf("%s, cell %s: %s", tool, c.ID, o.Text)
			}
			printed += o.Text + o.String("text/plain")
		}
	}
	if printed == "" || strings.Contains(printed, "The kernel cannot tell") {
		t.Errorf("%s shows %q", tool, printed)
	}
	return printed
}

func nbconvert(t *testing.T, dir, input string) string {
	output := strings.TrimSuffix(input, "ipynb") + "nbconvert.ipynb"
	return runTool(t, dir, output, "jupyter-nbconvert", "--to", "notebook", "--execute", input)
}

func papermill(t *testing.T, dir, input, output string) string {
	return runTool(t, dir, output, "papermill", input, output)
}

// The tools take turns, so that each solution runs once, beside the other solutions and the files that earlier runs would have left.
// One solution starts alone in its folder instead, and each tool runs it twice.
func TestBatchToolsRunEverySolution(t *testing.T) {
	paths, _ := filepath.Glob("../../../solutions/*.ipynb") // the pattern is valid
	if len(paths) == 0 {
		t.Fatal("there are no solutions")
	}
	for i, path := range paths {
		name := strings.TrimSuffix(filepath.Base(path), ".ipynb")
		t.Run(name, func(t *testing.T) {
			n, err := notebook.Read(path)
			if err != nil {
				t.Fatal(err)
			}
			if len(n.CodeCells()) == 0 {
				t.Skip("a quiz has no code, and names no kernel")
			}
			dir, files, runs := t.TempDir(), []string{name + ".ipynb", name + ".nbconvert.ipynb", "out.ipynb"}, 1
			if name == "20b-full-node" {
				files, runs = files[:1], 4
			} else if err := os.CopyFS(dir, os.DirFS(filepath.Dir(path))); err != nil {
				t.Fatal(err)
			}
			for _, file := range files {
				if err := n.Write(filepath.Join(dir, file)); err != nil {
					t.Fatal(err)
				}
			}
			for run := range runs {
				if (i+run)%2 == 0 {
					nbconvert(t, dir, files[0])
				} else {
					papermill(t, dir, files[0], "out.ipynb")
				}
			}
		})
	}
}

// The outputs of the first round differ from the edited file, and papermill runs in another folder.
func TestBatchToolsRunTheFileThatTheyAreGiven(t *testing.T) {
	dir := t.TempDir()
	for _, word := range []string{"first", "edited"} {
		write(t, filepath.Join(dir, "my work", "a.ipynb"), exercisePrinting(word), 0o644)
		for _, got := range []string{nbconvert(t, dir, "my work/a.ipynb"), papermill(t, dir, "my work/a.ipynb", "my work/out.ipynb")} {
			if got != word {
				t.Errorf("got %q, want %q", got, word)
			}
		}
	}
}
