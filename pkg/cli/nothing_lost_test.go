//go:build !windows

package cli

import (
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const ownHelper = "func (Ledger) SameSender() bool { return true }"

// onASecondComputer enters a clone with a blank 20a, and a finished 20b that needs a helper of its carried ledger.
func onASecondComputer(t *testing.T) setup.Home {
	t.Helper()
	t.Chdir(changedClone(t, ""))
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	blank := readText(t, ownLedger)
	putFile(t, ownLedger, strings.Replace(readText(t, "solutions/20a-ledger.ipynb"), "// Root returns", ownHelper+`\n// Root returns`, 1))
	putFile(t, ownNode, strings.Replace(readText(t, "solutions/20b-full-node.ipynb"), "waiting++", "waiting++; n.ledger.SameSender()", 1))
	if err := saveCopies(h, []string{ownNode}, io.Discard); err != nil {
		t.Fatal(err)
	}
	putFile(t, ownLedger, blank)
	return h
}

func TestGradingNeverLosesTheCarriedLedger(t *testing.T) {
	h := onASecondComputer(t)
	other := readText(t, "solutions/20a-ledger.ipynb")
	gradeBeside := func(ledger string) (told string, notes []string) {
		var stderr strings.Builder
		putFile(t, ownLedger, ledger)
		if err := saveCopies(h, []string{ownNode}, &stderr); err != nil {
			t.Fatal(err)
		}
		n, err := notebook.Read(ownNode)
		if err != nil {
			t.Fatal(err)
		}
		return stderr.String(), partNotes(n)
	}
	for name, ledger := range map[string]string{
		"blank": readText(t, ownLedger), "damaged": "{",
		"partly done": strings.Replace(other, "return leaves[0]", `panic(\"not implemented\")`, 1),
	} {
		told, notes := gradeBeside(ledger)
		if !strings.Contains(readText(t, ownNode), ownHelper) || told != "" || len(notes) != 1 || !strings.Contains(notes[0], "uses the copy") {
			t.Fatalf("beside a %s 20a, the ledger is not kept and used: %q, %q", name, told, notes)
		}
	}

	told, notes := gradeBeside(other)
	backups, _ := filepath.Glob("backups/*.ipynb")
	if len(backups) != 1 || !strings.Contains(told, backups[0]) || len(notes) != 0 || strings.Contains(readText(t, ownNode), ownHelper) {
		t.Fatalf("beside a different 20a: the backups are %q, after %q, %q", backups, told, notes)
	}
	if _, err := notebook.Read(backups[0]); err != nil || !strings.Contains(readText(t, backups[0]), ownHelper) {
		t.Errorf("the backup lacks the ledger: %v", err)
	}
}

func TestGradingRestoresALostCopy(t *testing.T) {
	h := onASecondComputer(t)
	putFile(t, ownNode, strings.ReplaceAll(readText(t, ownNode), "faultline_carried", "removed"))
	for _, isFinished := range []bool{false, true} {
		if isFinished {
			copyNotebook(t, "solutions/20a-ledger.ipynb", ownLedger)
		}
		if err := saveCopies(h, []string{ownNode}, io.Discard); err != nil {
			t.Fatal(err)
		}
		n, err := notebook.Read(ownNode)
		if err != nil {
			t.Fatal(err)
		}
		if notes := strings.Join(partNotes(n), " "); isFinished && notes != "" || !isFinished && !strings.Contains(notes, "is gone") {
			t.Errorf("20a is finished: %t, and the notes are %q", isFinished, notes)
		}
	}
}

func TestWithoutABackupTheCarriedLedgerStays(t *testing.T) {
	h := onASecondComputer(t)
	putFile(t, "backups", "a file in the folder's place")
	copyNotebook(t, "solutions/20a-ledger.ipynb", ownLedger)
	if err := saveCopies(h, []string{ownNode}, io.Discard); err == nil || !strings.Contains(readText(t, ownNode), ownHelper) {
		t.Errorf("the ledger was replaced: %v", err)
	}
}

func TestExecKeepsWhatIsSavedMeanwhile(t *testing.T) {
	sample.Slow(t)
	path := filepath.Join(t.TempDir(), "one.ipynb")
	source := fmt.Sprintf("%%%%\n_ = os.WriteFile(%q, []byte(`my answer`), 0o644)", path)
	n := &notebook.Notebook{FormatMinor: 5, Cells: []*notebook.Cell{{Type: notebook.Code, ID: "a", Source: source}}}
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	if told := said(t, 2, "exec", "--write", path); readText(t, path) != "my answer" {
		t.Errorf("the saved file was overwritten: %s", told)
	}
}

func TestAFinishedNodePassesBesideABlankLedger(t *testing.T) {
	sample.Slow(t)
	sources, err := filepath.Abs(clone)
	if err != nil {
		t.Fatal(err)
	}
	h := onASecondComputer(t)
	if err := saveCopies(h, []string{ownNode}, io.Discard); err != nil {
		t.Fatal(err)
	}
	t.Chdir(sources) // grading needs the packages
	if told := said(t, 0, "grade", filepath.Join(h.Root, ownNode)); !strings.Contains(told, "keeps and uses the copy") {
		t.Errorf("the verdict does not say which ledger it used: %s", told)
	}
}
