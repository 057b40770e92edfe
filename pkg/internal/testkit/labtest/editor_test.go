//go:build browser

package labtest

import (
	"fmt"
	"testing"
	"time"
)

// checkEditor formats the first cell of an open notebook, which must be code, in all three ways.
// It then turns the line numbers off.
func checkEditor(t *testing.T, page *Page) {
	const typed, formatted = "!ls  -l\n%%\nif x:=1;x>0{\nprintln( x )} //!", "!ls  -l\n%%\nif x := 1; x > 0 {\n\tprintln(x)\n} //!"
	lab := page.lab
	holds := func(what, source string) {
		t.Helper()
		lab.until(time.Minute, what, script(fmt.Sprintf(`panel.content.model.cells.get(0).sharedModel.getSource() === %q`, source)))
	}
	page.Type(0, typed[:len(typed)-1])
	lab.until(20*time.Second, "see line numbers", inCell(0, ".cm-lineNumbers")+`?.innerText.includes("4")`)
	lab.click("the cell", inCell(0, ".cm-content"))
	page.press("Control+End", "!", "Alt+F")
	holds("see the cell formatted by the shortcut", formatted)
	lab.hands().Type("?")
	holds("go on typing in the same place", formatted+"?")
	page.press("Control+z")
	holds("undo the typing alone", formatted)
	page.press("Control+z")
	holds("undo the formatting alone", typed)

	lab.hands().RightClick(inCell(0, ".cm-content"))
	const item = `document.querySelector('.lm-Menu-item[data-command="faultline:format"]')`
	lab.hands().Hover(item)
	page.Screenshot("format-menu")
	lab.click("Format in the context menu", item)
	holds("see the cell formatted by the menu", formatted)

	const wrong = "%%\nx:=1\nprintln('ab')"
	page.Type(0, wrong)
	page.Command("apputils:activate-command-palette")
	lab.click("the palette's field", `document.querySelector(".lm-CommandPalette-input")`)
	lab.hands().Type("gofmt")
	lab.click("Format in the palette", `document.querySelector('.lm-CommandPalette-item[data-command="faultline:format"]')`)
	lab.until(20*time.Second, "read why the cell stays", `document.querySelector(".jp-toast-message")?.innerText.includes("The cell was not formatted. Line 3: ")`)
	lab.hands().Hover(`document.querySelector(".jp-toast-message")`)
	page.Screenshot("format-refused")
	holds("see the cell unchanged", wrong)

	awaited[bool](lab, "change the user's settings", `jupyterapp.resolveRequiredService(jupyterapp.pluginRegistry._plugins.get("@jupyterlab/apputils-extension:settings").provides)
		.then((settings) => settings.set("@jupyterlab/notebook-extension:tracker", "codeCellConfig", { lineNumbers: false })).then(() => true)`) // scripted: the settings editor is JupyterLab's own
	lab.until(20*time.Second, "see the line numbers go", "!"+inCell(0, ".cm-lineNumbers"))
}
