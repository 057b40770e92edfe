package layout

import (
	"io/fs"
	"slices"
	"testing"
	"testing/fstest"
)

func TestWalkVisitsExactlyTheSources(t *testing.T) {
	sources := []string{
		"pkg/a/very/deep/folder/without-extension", "pkg/consensus/saga/latest.go", "pkg/consensus/saga/log.go",
		"pkg/course/blank/09a-paxos.ipynb", "pkg/internal/viewer/web/package.json", "pkg/internal/viewer/web/src/two words.js", "versions/list.go",
	}
	others := []string{
		"pkg/exercise/synod/_versions/hasty.txt", "pkg/exercise/mine/versions/hasty.txt",
		"pkg/consensus/saga/log_test.go", "pkg/consensus/saga/testdata/run.txt", "pkg/consensus/saga/saga.test",
		"pkg/consensus/saga/cpu.prof", "pkg/internal/viewer/web/node_modules/eslint/index.js", "pkg/internal/viewer/web/src/progress.test.js",
		"pkg/internal/testkit/labtest/lab.go", "notebooks/.ipynb_checkpoints/10-raft-checkpoint.ipynb",
	}
	files := fstest.MapFS{}
	for _, name := range slices.Concat(sources, others) {
		files[name] = &fstest.MapFile{}
	}
	var visited []string
	err := Walk(files, ".", func(name string, _ fs.DirEntry) error {
		visited = append(visited, name)
		return nil
	})
	if err != nil || !slices.Equal(visited, sources) {
		t.Errorf("Walk visits %q (%v), want %q", visited, err, sources)
	}
}
