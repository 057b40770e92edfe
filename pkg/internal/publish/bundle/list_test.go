package bundle

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// TestListEmbedsExactlyThePublicFiles asks the go command what it would embed in a small clone.
func TestListEmbedsExactlyThePublicFiles(t *testing.T) {
	public := []string{
		"LICENSE", "README.md", "embedded.go", "go.mod", "go.sum", "main.go", "requirements.txt",
		"exercises/.original/09a-paxos.ipynb", "notebooks/10-raft.ipynb", "notebooks/13.2-inside-a-block.ipynb",
		"pkg/consensus/toy/log.go", "pkg/consensus/solana/log.go", "pkg/consensus/saga/log.go", "pkg/consensus/saga/latest.go",
		"pkg/a/very/deep/folder/without-extension", "pkg/web/package.json", "pkg/web/src/two words.js",
	}
	private := []string{
		"solutions/09a-paxos.ipynb", "exercises/09a-paxos.ipynb", "first/main.go",
		"notebooks/10-raft-Copy1.ipynb", "notebooks/Untitled.ipynb", "notebooks/.ipynb_checkpoints/10-raft-checkpoint.ipynb",
		"pkg/exercise/synod/versions/hasty.txt", "pkg/consensus/saga/log_test.go", "pkg/consensus/saga/testdata/run.txt",
		"pkg/consensus/saga/saga.test", "pkg/consensus/saga/cpu.prof", "pkg/consensus/saga/.log.go.swp", "pkg/.DS_Store",
		"pkg/web/node_modules/eslint/index.js", "pkg/web/src/progress.test.js",
	}
	files := fstest.MapFS{}
	for _, name := range slices.Concat(public, private) {
		files[name] = &fstest.MapFile{}
	}
	files["go.mod"].Data, files["main.go"].Data = []byte("module example\n"), []byte("package main\n")
	root := t.TempDir()
	if err := os.CopyFS(root, files); err != nil {
		t.Fatal(err)
	}
	update := func(wantChange bool) {
		t.Helper()
		if changed, err := UpdateList(root); err != nil || changed != wantChange {
			t.Fatalf("UpdateList returns %v and %v, want %v", changed, err, wantChange)
		}
		list := exec.Command("go", "list", "-find", "-f", `{{join .EmbedFiles "\n"}}`, ".")
		list.Dir = root
		out, err := list.CombinedOutput()
		want := strings.Join(slices.Sorted(slices.Values(public)), "\n") + "\n"
		if err != nil || string(out) != want {
			t.Fatalf("the program embeds (%v):\n%swant:\n%s", err, out, want)
		}
	}
	remove := func(name string) {
		t.Helper()
		if err := os.Remove(filepath.Join(root, name)); err != nil {
			t.Fatal(err)
		}
		public = slices.DeleteFunc(public, func(other string) bool { return other == name })
	}
	update(true)
	remove("notebooks/10-raft.ipynb")
	update(false)
	remove("pkg/consensus/toy/log.go")
	update(true)
}
