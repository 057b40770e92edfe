package layout

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestACheckoutWithAutocrlfHasTheSameBytes(t *testing.T) {
	files := map[string]string{
		"pkg/internal/grading/verdict/testdata/windows.csv": "name,points\r\nAnn,5\r\n",
		"pkg/internal/grading/verdict/testdata/unix.csv":    "name,points\nAnn,5\n",
	}
	for _, name := range []string{
		".gitattributes", ".ci/run", "main.go", "pkg/internal/course/begin/template/node.go.tmpl",
		"pkg/internal/site/reader/preview.png", Blank + "/04b-lamport-clock.ipynb",
	} {
		files[name] = read(t, root+name)
	}
	dir, checkout := t.TempDir(), t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, args := range [][]string{{"init"}, {"add", "--force", "."}, {"checkout-index", "--all", "--prefix=" + checkout + "/"}} {
		git := exec.Command("git", append([]string{"-c", "core.autocrlf=true"}, args...)...)
		git.Dir, git.Env = dir, []string{"PATH=" + os.Getenv("PATH"), "GIT_CONFIG_NOSYSTEM=1"}
		if said, err := git.CombinedOutput(); err != nil {
			t.Fatalf("git %s: %v\n%s", args[0], err, said)
		}
	}
	for name, text := range files {
		if read(t, filepath.Join(checkout, name)) != text {
			t.Errorf("git has changed %s: correct .gitattributes", name)
		}
	}
}
