//go:build browser

package labtest

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// coursePath is where the tests' servers have the web version.
const coursePath = "/~teacher/course/"

// Save clicks the notebook's tab, presses Control+S, and checks the saved file.
func (p *Page) Save() {
	p.lab.t.Helper()
	p.lab.click("the notebook's tab", script(`document.querySelector('.lm-TabBar-tab[data-id="' + panel.id + '"] .lm-TabBar-tabLabel')`))
	p.lab.until(time.Minute, "see the notebook active", script(`jupyterapp.shell.currentWidget === panel`))
	p.lab.completes(time.Minute, "docmanager:save", func() { p.press("Control+s") })
	p.lab.expectSaved()
}

// expectSaved waits until the open notebook's file has the cells that the page shows,
// with their metadata and outputs.
func (l *Lab) expectSaved() {
	l.t.Helper()
	var difference string
	if !hands.Poll(time.Minute, func() bool {
		open := within(l, time.Minute, "read the notebook", chromedp.Evaluate[[2]string](script(`[panel.context.path, panel.context.model.toString()]`)))
		difference = compareCells([]byte(open[1]), l.saved(open[0]))
		return difference == ""
	}) {
		l.t.Errorf("the saved file differs from the open notebook: %.1000s", difference)
	}
}

// compareCells describes the first difference between two notebooks' cells, or returns "".
func compareCells(shown, saved []byte) string {
	want, err := notebook.Parse(shown)
	got, savedErr := notebook.Parse(saved)
	if err := errors.Join(err, savedErr); err != nil {
		return err.Error()
	}
	if len(got.Cells) != len(want.Cells) {
		return fmt.Sprintf("it has %d cells, want %d", len(got.Cells), len(want.Cells))
	}
	for i, cell := range got.Cells {
		delete(cell.Metadata, "trusted") // the server keeps trust outside the file
		delete(want.Cells[i].Metadata, "trusted")
		if !reflect.DeepEqual(cell, want.Cells[i]) {
			return fmt.Sprintf("cell %d is %+v, want %+v", i+1, cell, want.Cells[i])
		}
	}
	return ""
}

// saved returns a notebook's file from the disk or, in the web version, from IndexedDB.
func (l *Lab) saved(path string) []byte {
	l.t.Helper()
	if !l.inBrowser() {
		return l.Read(path)
	}
	return []byte(l.storedFiles(path)[path])
}

// storedFiles returns the contents of the given files in the browser's storage, or of all
// files, as JSON by path. It reads IndexedDB directly, so it does not depend on the code under test.
func (l *Lab) storedFiles(only ...string) map[string]string {
	l.t.Helper()
	paths, _ := json.Marshal(only) // strings always have a JSON form
	return within(l, time.Minute, "read the storage", chromedp.Evaluate[map[string]string](fmt.Sprintf(`new Promise((resolve) => {
		indexedDB.open("JupyterLite Storage - %s").onsuccess = ({target: {result: db}}) => {
			db.transaction("files").objectStore("files").getAll().onsuccess = ({target: {result}}) => {
				db.close();
				resolve(Object.fromEntries(result.filter(file => (%s)?.includes(file.path) ?? true).map(file => [file.path, JSON.stringify(file.content)])));
			};
		};
	})`, coursePath, paths), chromedp.EvalAwaitPromise))
}
