package sandbox

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestKeepNewest(t *testing.T) {
	dir := t.TempDir()
	for i, name := range []string{"c", "b", "a"} {
		path := filepath.Join(dir, name)
		made := time.Now().Add(-time.Duration(i) * time.Minute)
		if err := os.WriteFile(path, make([]byte, 100), 0o644); err != nil {
			t.Fatal(err)
		}
		if err := os.Chtimes(path, made, made); err != nil {
			t.Fatal(err)
		}
	}
	keepNewest(dir, 250)
	left, err := os.ReadDir(dir)
	if err != nil || len(left) != 2 || left[0].Name() != "b" || left[1].Name() != "c" {
		t.Errorf("%v, %v", left, err)
	}
}

// The store is full of newer code, so all that this judging compiles is beyond its limit.
func TestJudgingKeepsTheLimitOfCompiledCode(t *testing.T) {
	sample.Slow(t)
	wasm, err := workshop(t).Build(t.Context(), Source{Code: []byte(twoPassesAnswer), Functions: twoPasses.Functions})
	if err != nil {
		t.Fatal(err)
	}
	job := Job{Exercise: twoPasses, WASM: wasm, Solution: wasm, First: exercise.Hidden, Compiled: t.TempDir(), CompiledSolution: t.TempDir()}
	full, unfinished := filepath.Join(job.Compiled, "full"), filepath.Join(job.Compiled, "unfinished.tmp")
	later := time.Now().Add(time.Hour)
	err = errors.Join(os.WriteFile(full, nil, 0o644), os.Truncate(full, keptCompiled), os.Chtimes(full, later, later),
		os.WriteFile(unfinished, []byte("of another judge"), 0o644))
	if err != nil {
		t.Fatal(err)
	}
	if verdicts, err := Judge(t.Context(), job); err != nil || !verdicts[0].Passed {
		t.Fatal(verdicts, err)
	}
	for pattern, want := range map[string]int{job.Compiled + "/*/*": 0, full: 1, unfinished: 1, job.CompiledSolution + "/*/*": 1} {
		if left, _ := filepath.Glob(pattern); len(left) != want {
			t.Errorf("%s: %d files are left, not %d", pattern, len(left), want)
		}
	}
}
