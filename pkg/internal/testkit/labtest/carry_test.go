//go:build browser

package labtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// A student finds a mistake of 20a in 20c, follows the card to it, and fixes it there.
func TestAMistakeOfAnEarlierPart(t *testing.T) {
	sample.Slow(t)
	const (
		ledger, wallet = "exercises/20a-ledger.ipynb", "exercises/20c-wallet.ipynb"
		right, wrong   = "Previous: job.Previous", "Previous: coin.Genesis"
		leads, passes  = "the mistake is probably in the ledger", "this step passed"
		link           = `[...document.querySelectorAll(".faultline-panel a")].find(a => a.textContent === "20a-ledger.ipynb")`
		opened         = `[...jupyterapp.shell.widgets("main")].find(w => w.context?.isReady && w.context.path === "` + ledger + `")`
	)
	test := func(t *testing.T, lab *Lab, page *Page) {
		page.Solve(committed(t, "solutions/20c-wallet.ipynb"), strings.Clone)
		check := page.find(`"secret"))`)
		page.expect("before 20a is begun", check, "uses the stand-in instead of your ledger, because 20a-ledger.ipynb is not finished")

		solved, err := committed(t, "solutions/20a-ledger.ipynb").Bytes()
		if err != nil {
			t.Fatal(err)
		}
		awaited[bool](lab, "save a ledger with a mistake", fmt.Sprintf(`jupyterapp.serviceManager.contents.save(%q, {type: "notebook", format: "json", content: %s}).then(() => true)`,
			ledger, strings.Replace(string(solved), right, wrong, 1)))
		lab.until(time.Minute, "see the check out of date", script(fmt.Sprintf(`panel.content.widgets[%d].hasClass("faultline-out-of-date")`, check)))
		page.expect("with the mistake", check, leads)
		page.Screenshot("carry-leads")
		page.Press("Verdict")
		page.Says(5*time.Minute, leads)
		lab.click("the link on the card", link)
		lab.until(time.Minute, "see 20a", opened+" === jupyterapp.shell.currentWidget")

		awaited[bool](lab, "fix 20a without saving it", fmt.Sprintf(`(async () => {
			for (const {sharedModel: cell} of %s.context.model.cells)
				if (cell.getSource().includes("func (l Ledger) Mine")) cell.setSource(cell.getSource().replace(%q, %q));
			return Boolean(await jupyterapp.commands.execute("docmanager:open", {path: %q}));
		})()`, opened, wrong, right, wallet))
		lab.until(time.Minute, "see 20c again", script(`panel === jupyterapp.shell.currentWidget`))
		page.expect("after the fix", check, passes)
		if shown := page.Shown(check); strings.Contains(shown, "stand-in") {
			t.Errorf("the check passes only with the stand-in: %s", shown)
		}
		page.expect("the cell of the ledger", page.find("type Ledger"), "")
		page.Press("Verdict")
		page.Says(5*time.Minute, "all 100 points")
		if saved := string(lab.saved(wallet)); !strings.Contains(saved, right+", Root: l.Root") {
			t.Error("the saved notebook lacks the fixed ledger")
		}
	}
	t.Run("lab", func(t *testing.T) {
		lab := Start(t, "go.mod", ledger, "exercises/20b-full-node.ipynb", wallet)
		test(t, lab, lab.Open(wallet))
	})
	t.Run("site", func(t *testing.T) {
		lab, _ := visit(t)
		test(t, lab, lab.follow(wallet))
	})
}
