package release

import (
	"archive/zip"
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestGradescope lays the zip out as Gradescope does and runs its script with a
// program in Faultline's place, which notes what it is asked for.
func TestGradescope(t *testing.T) {
	sample.Slow(t)
	var packed bytes.Buffer
	if err := Gradescope(t.Context(), &packed, root, &exercise.Exercise{Name: "04b-lamport-clock"}, "--secret", "it's $HOME"); err != nil {
		t.Fatal(err)
	}
	archive, err := zip.NewReader(bytes.NewReader(packed.Bytes()), int64(packed.Len()))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for _, name := range []string{"run_autograder", "setup.sh", "faultline/go.mod", "faultline/solutions/04b-lamport-clock.ipynb"} {
		f, err := archive.Open(name)
		if err != nil {
			t.Fatal(err)
		}
		info, _ := f.Stat()
		data, err := io.ReadAll(f)
		if err != nil || !strings.Contains(name, "/") && info.Mode()&0o111 == 0 {
			t.Errorf("%s: %v, %v", name, info.Mode(), err)
		}
		if name == "run_autograder" {
			err = os.WriteFile(filepath.Join(dir, name), data, 0o755)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	source := filepath.Join(dir, "source", "faultline")
	if err := os.MkdirAll(source, 0o755); err != nil {
		t.Fatal(err)
	}
	for exit, fails := range map[string]bool{"0": false, "1": false, "2": true} {
		fake := "#!/bin/sh\nprintf '%s\\n' \"$@\"\nexit " + exit + "\n"
		if err := os.WriteFile(filepath.Join(source, "faultline"), []byte(fake), 0o755); err != nil {
			t.Fatal(err)
		}
		run := exec.Command("./run_autograder")
		run.Dir = dir
		asked, err := run.Output()
		want := strings.Join([]string{"grade", dir + "/submission", "--exercise", "04b-lamport-clock", "--gradescope", dir + "/results/results.json", "--secret", "it's $HOME", ""}, "\n")
		if string(asked) != want || (err != nil) != fails {
			t.Errorf("exit %s: %v, asked for\n%s", exit, err, asked)
		}
	}
}
