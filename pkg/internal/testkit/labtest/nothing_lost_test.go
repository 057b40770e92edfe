//go:build browser

package labtest

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/carry"
)

const ledgerFile, nodeFile = "exercises/20a-ledger.ipynb", "exercises/20b-full-node.ipynb"

// carrying returns a blank 20b whose carried ledger contains a comment.
func carrying(t *testing.T, comment string) []byte {
	t.Helper()
	n := committed(t, nodeFile)
	for _, c := range n.Cells {
		if copied := carry.In(c.Metadata); copied != nil {
			copied.Refresh(root + "/solutions")
			copied.Cells[0] += "\n" + comment
			copied.Store(c.Metadata)
		}
	}
	data, err := n.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func (l *Lab) putNotebook(path string, content []byte) {
	l.t.Helper()
	awaited[bool](l, "store "+filepath.Base(path), fmt.Sprintf(
		`jupyterapp.serviceManager.contents.save(%q, {type: "notebook", format: "json", content: %s}).then(() => true)`, path, content))
}

// A student brings 20b to a second computer, whose 20a is first blank and then different.
func TestTheCarriedLedgerIsNeverLost(t *testing.T) {
	const mine = "// my first ledger"
	test := func(t *testing.T, lab *Lab, page *Page) {
		const comeBack = `window.dispatchEvent(new Event("focus"))` // scripted: a headless window never loses the focus
		awaited[bool](lab, "bring the notebook", fmt.Sprintf(`(panel.context.model.fromJSON(%s), %s)`, carrying(t, mine), comeBack))
		page.shows(`"kept":true`)
		page.Save()
		if !strings.Contains(string(lab.saved(nodeFile)), mine) {
			t.Fatal("a blank 20a has erased the ledger")
		}
		lab.putNotebook(ledgerFile, readFile(t, root+"/solutions/20a-ledger.ipynb"))
		lab.until(time.Minute, "see the new ledger", script(fmt.Sprintf(`!panel.content.model.toString().includes(%q)`, mine)))
		lab.until(time.Minute, "read of the backup", `document.body.innerText.includes("is kept as backups/20a-ledger-backup-")`)
		backups := awaited[[]string](lab, "read the backups", `(async () => {
			const {contents} = jupyterapp.serviceManager, read = async (path) => (await contents.get(path, {content: true})).content;
			return Promise.all((await read("backups")).filter(f => f.name.includes("-backup-")).map(f => read(f.path)));
		})()`)
		if len(backups) != 1 || !strings.Contains(backups[0], mine) {
			t.Errorf("the backups are %q", backups)
		}
	}
	t.Run("lab", func(t *testing.T) {
		lab := Start(t, "go.mod", ledgerFile, nodeFile)
		test(t, lab, lab.Open(nodeFile))
	})
	t.Run("site", func(t *testing.T) {
		sample.Slow(t)
		lab := publishWithoutGo(t).browser()
		test(t, lab, lab.arrive(nodeFile))
	})
}

func TestSiteWorkKeepsCarriedCode(t *testing.T) {
	sample.Slow(t)
	lab := publishWithoutGo(t).browser()
	lab.arrive(clockExercise)
	lab.putNotebook(nodeFile, carrying(t, "// Monday"))
	monday := lab.saveAllWork()
	lab.drop("20b.ipynb", carrying(t, "// Tuesday"))
	lab.notice("is now your copy")
	lab.expectStored(nodeFile, "// Tuesday", "// Monday")
	lab.loadWork(monday)
	lab.notice("other code from the earlier parts")
	lab.expectStored(nodeFile, "// Monday", "// Monday", "// Tuesday")
}

func TestRestoringWorkKeepsTheSecondAttempt(t *testing.T) {
	sample.Slow(t)
	lab := publishWithoutGo(t).browser()
	page := lab.arrive(clockExercise)
	page.write("// Monday")
	page.Press("Start over")
	lab.answer("Start over")
	page.Says(time.Minute, "was reset")
	page.Type(page.firstAnswer(), "// Tuesday")
	lab.choose("Restore my work")
	page.Says(time.Minute, "has been restored")
	lab.expectStored(clockExercise, "// Monday", "// Monday", "// Tuesday")
}
