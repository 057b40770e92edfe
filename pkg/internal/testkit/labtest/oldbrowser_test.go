//go:build browser

package labtest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// Safari before 16.4 has no DecompressionStream, so the kernels' worker needs pako, also in the offline copy.
func TestSiteRunsACellInAnOldBrowser(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(wholeSite(t))); err != nil {
		t.Fatal(err)
	}
	workers, _ := filepath.Glob(filepath.Join(dir, "page/*/kernels.js")) // the pattern is valid
	if len(workers) != 1 {
		t.Fatalf("the scripts of the kernels' worker are %q, want one", workers)
	}
	script, err := os.ReadFile(workers[0])
	if err == nil {
		err = os.WriteFile(workers[0], append([]byte("delete self.DecompressionStream;"), script...), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	site := publish(t, dir)
	site.release()
	lab := site.browser()
	lab.follow(clockExercise)
	lab.barSays("Go is ready")
	if problem := lab.storeOffline(); problem != "" {
		t.Fatal(problem)
	}

	lab.loseNetwork(site.Server)
	page := lab.follow(clockExercise)
	cell := page.firstAnswer()
	page.Type(cell, "%%\nfmt.Print(6 * 7)")
	page.StartCell(cell)
	page.cellSays(cell, "42")
}
