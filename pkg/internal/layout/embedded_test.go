package layout

import (
	"bytes"
	"os"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/publish/bundle"
)

// This test does not import package main, so it can repair a list that does not compile.
func TestTheListOfEmbeddedFilesIsCurrent(t *testing.T) {
	if *update {
		if _, err := bundle.UpdateList(root); err != nil {
			t.Fatal(err)
		}
	}
	want, err := bundle.List(root)
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := os.ReadFile(root + bundle.ListFile); !bytes.Equal(got, want) {
		t.Errorf("%s does not list the files that are in pkg now: run go test ./pkg/internal/layout -update", bundle.ListFile)
	}
}
