//go:build !windows

package cli

import (
	"bytes"
	"context"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const ownLedger, ownNode = "exercises/20a-ledger.ipynb", "exercises/20b-full-node.ipynb"

func copyNotebook(t *testing.T, from, to string) {
	t.Helper()
	n, err := notebook.Read(from)
	if err == nil {
		err = n.Write(to)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestOnlyOwnNotebooksGetTheEarlierParts(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	changes := func(path string) bool {
		before, _ := os.ReadFile(path)
		if err := saveCopies(h, []string{path}, io.Discard); err != nil {
			t.Fatal(err)
		}
		after, _ := os.ReadFile(path)
		return !bytes.Equal(before, after)
	}
	if changes(ownNode) {
		t.Error("an untouched ledger is copied")
	}
	copyNotebook(t, "solutions/20a-ledger.ipynb", ownLedger)
	copyNotebook(t, ownNode, "exercises/ann.ipynb")
	if changes("exercises/ann.ipynb") {
		t.Error("a classmate's notebook gets the ledger")
	}
	if !changes(ownNode) || changes(ownNode) {
		t.Error("the ledger is not copied exactly once")
	}
	for path, want := range map[string]int{ownNode: 0, "exercises/ann.ipynb": 1} {
		n, err := notebook.Read(path)
		if err != nil {
			t.Fatal(err)
		}
		if notes := partNotes(n); len(notes) != want || want > 0 && !strings.Contains(notes[0], "stand-in") {
			t.Errorf("%s has the notes %q", path, notes)
		}
	}
}

func TestWatchFollowsAnEarlierPart(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	graded := 0
	err := whenSaved(ctx, ownNode, time.Millisecond, func() (bool, error) {
		copyNotebook(t, "solutions/20a-ledger.ipynb", ownLedger)
		graded++
		return graded == 2, nil
	})
	if err != nil || graded != 2 {
		t.Errorf("it graded %d times: %v", graded, err)
	}
}
