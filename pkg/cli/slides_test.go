//go:build !windows

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/site/reader"
)

func TestSlidesReplaceOnlySlides(t *testing.T) {
	dir := t.TempDir()
	for name, content := range map[string]string{"mine.html": "my page", "old.HTML": reader.SlidesMark} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for name, want := range map[string]string{
		"new.html": "", "old.HTML": "", "mine.html": "choose another name", "tour.pdf": "for a PDF", "missing/tour.html": "there is no folder",
	} {
		err := checkSlidesFile(filepath.Join(dir, name))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", name, err, want)
		}
	}
}
