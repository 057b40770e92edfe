//go:build browser

package labtest

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

//go:embed testdata/entries.js
var entriesScript string

func TestMenusOfTheLab(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, clockExercise)
	page := lab.Open(clockExercise)
	checkEntries(t, page, "testdata/menus-lab.txt")
	checkShortcuts(t, page, func() { lab.Open(clockExercise) })

	lab.openMenu("File")
	lab.click("the formats", menuEntry("Save and Export Notebook As"))
	lab.hands().Hover(menuEntry("HTML"))
	page.Screenshot("menus-export")
	lab.hands().Download(func() { lab.click("HTML", menuEntry("HTML")) }) // a dialog would hold it up
}

func TestSiteMenus(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab := publishWithoutGo(t).browser()
	page := lab.arrive(clockExercise)
	checkEntries(t, page, "testdata/menus-site.txt")
	if evaluate[bool](page, `jupyterapp.commands.keyBindings.some(({keys}) => keys.join() === "Ctrl P")`) {
		t.Error("Ctrl+P does not reach the browser")
	}
	checkShortcuts(t, page, func() { lab.arrive(clockExercise) })
}

func (l *Lab) openMenu(name string) {
	l.t.Helper()
	l.click("the menu "+name, fmt.Sprintf(`[...document.querySelectorAll(".lm-MenuBar-itemLabel")].find(e => e.textContent === %q)`, name))
}

func menuEntry(label string) string {
	return fmt.Sprintf(`[...document.querySelectorAll(".lm-Menu-itemLabel")].find(e => e.textContent === %q)`, label)
}

// checkEntries compares all that the page offers beside an open exercise with a file. If a new
// JupyterLab adds an entry, try it, and then either hide it or run the test with -update.
func checkEntries(t *testing.T, page *Page, file string) {
	lab := page.lab
	lab.until(time.Minute, "see the buttons", `document.querySelector(".faultline-verdict")`)
	within(lab, time.Minute, "load the script", chromedp.Evaluate[bool]("{"+entriesScript+"}; true"))
	places := map[string]string{
		"file":   `document.querySelector(".jp-DirListing-item.jp-mod-running")`,
		"folder": `document.querySelector('.jp-DirListing-item[data-isdir="true"]')`,
		"tab":    `document.querySelector("#jp-main-dock-panel .lm-TabBar-tab.jp-mod-current")`,
		"text":   `document.querySelector(".jp-MarkdownCell h1")`,
		"code":   inCell(page.firstAnswer(), ".cm-line"),
	}
	datadriven.RunTest(t, file, func(t *testing.T, d *datadriven.TestData) string {
		var name string
		if len(d.CmdArgs) > 0 {
			name = d.CmdArgs[0].Key
		}
		switch d.Cmd {
		case "menu":
			if name != "" {
				lab.openMenu(name)
			}
		case "context":
			switch name {
			case "folder":
				lab.click("the top folder", `document.querySelector(".jp-BreadCrumbs-home")`)
			case "code":
				awaited[bool](lab, "scroll to the code", fmt.Sprintf(`panel.content.scrollToItem(%d, "start").then(() => true)`, page.firstAnswer()))
			}
			lab.until(time.Minute, "see the "+name, places[name])
			lab.hands().RightClick(places[name])
			lab.until(time.Minute, "see the context menu", "jupyterapp.contextMenu.menu.isAttached")
		case "palette":
			lab.openMenu("View")
			lab.click("the palette", menuEntry("Activate Command Palette"))
			lab.until(time.Minute, "see the palette", `[...document.querySelectorAll(".lm-CommandPalette-item")].some(item => item.checkVisibility())`)
		}
		entries := evaluate[[]string](page, fmt.Sprintf("entries.%s(%q)", d.Cmd, name))
		page.Screenshot(strings.TrimSuffix(file[len("testdata/"):], ".txt") + "-" + d.Cmd + name)
		page.press("Escape", "Escape") // the first leaves the menu bar active
		slices.Sort(entries)           // the order of some entries depends on which plugin starts first
		return strings.Join(entries, "\n")
	})
}

// checkShortcuts gives two commands a key of the user's, under the names that they had
// in earlier releases, and reads Help → Show Keyboard Shortcuts after a reload.
func checkShortcuts(t *testing.T, page *Page, reload func()) {
	lab := page.lab
	awaited[bool](lab, "store the user's shortcuts", `jupyterapp.serviceManager.settings.save("@jupyterlab/shortcuts-extension:shortcuts", JSON.stringify({shortcuts: [
		{command: "faultline-exercises", keys: ["Alt J"], selector: ".jp-Notebook"},
		{command: "faultline-home", keys: ["Alt K"], selector: "body"},
	]})).then(() => true)`)
	reload()
	lab.until(time.Minute, "see the shortcuts loaded", `jupyterapp.commands.keyBindings.some(({keys}) => keys.join() === "Alt J")`)
	const cell = `[...document.querySelectorAll(".jp-Cell .jp-InputPrompt")].find(e => e.getBoundingClientRect().height > 0)`
	lab.click("a cell", cell)
	lab.openMenu("Help")
	lab.click("the shortcuts", menuEntry("Show Keyboard Shortcuts…"))
	lab.until(time.Minute, "see the shortcuts", `document.querySelector(".jp-ContextualShortcut-TableRow")`)
	listed := evaluate[string](page, `[...document.querySelectorAll(".jp-ContextualShortcut-TableRow")].map(row => row.innerText.replace(/\s+/g, " ").trim()).join("\n")`)
	for _, want := range []string{"Verdict Alt + Shift + V", "Hint Alt + Shift + H", "Format Cell (gofmt) Alt + Shift + F", "Exercises Alt + J", "Home Alt + K"} {
		if !strings.Contains(listed, want) {
			t.Errorf("the dialog lacks %q:\n%s", want, listed)
		}
	}
	lab.hands().Hover(`[...document.querySelectorAll(".jp-ContextualShortcut-TableItem")].find(e => e.textContent === "Verdict")`)
	page.Screenshot("menus-shortcuts")
	lab.answer("Close")
	lab.click("a cell", cell)
	page.press("Alt+j")
	page.Says(time.Minute, "Points")
}
