//go:build browser

package labtest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

const hostileScript = `<p>The hostile notebook is open.</p><script>window.hacked = true</script><img src="data:," onerror="window.hacked = true">`

// hostileNotebook claims to be trusted, has scripts, and tries to paint over its first cell
// with a picture, a picture's text field, a card and a text cell.
func hostileNotebook(t *testing.T) []byte {
	const cover = "left:0;top:-900px;width:3000px;height:3000px;z-index:99;background:red"
	show := func(data map[string]any) map[string]any {
		return map[string]any{"output_type": "display_data", "metadata": map[string]any{}, "data": data}
	}
	picture := func(attributes, content string) map[string]any {
		return show(map[string]any{"application/vnd.faultline.chart+json": "{}", "image/svg+xml": `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9" width="9" height="9" ` + attributes + `>` + content + `</svg>`})
	}
	const card = `<div style="position:absolute;` + cover + `">a card</div><div style="position:relative;top:-200px;height:200px;margin-top:-100px">more</div>`
	data, err := json.Marshal(map[string]any{"nbformat": 4, "nbformat_minor": 5,
		"metadata": map[string]any{"kernelspec": map[string]any{"name": "gonb", "display_name": "Go (gonb)", "language": "go"}},
		"cells": []any{
			map[string]any{"id": "victim", "cell_type": "markdown", "metadata": map[string]any{}, "source": "This text should stay visible."},
			map[string]any{"id": "text", "cell_type": "markdown", "metadata": map[string]any{"trusted": true}, "source": card + hostileScript},
			map[string]any{"id": "code", "cell_type": "code", "metadata": map[string]any{"trusted": true}, "source": "", "execution_count": 1, "outputs": []any{
				show(map[string]any{"text/html": hostileScript + card}),
				show(map[string]any{"application/javascript": "window.hacked = true", "text/plain": "a script"}),
				picture(`style="position:fixed;`+cover+`"`, ""),
				picture(`transform="scale(900)"`, `<rect width="9" height="9"/>`),
				show(map[string]any{"application/vnd.faultline.control+json": `{"kind":"text","label":"a","options":["other code"],"chosen":0}`}),
				picture("", `<path data-field="" d="M0 0L9000 9000"><title>a</title></path>`),
			}},
		}})
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// expectHarmless checks the hostile notebook, which has just been opened.
func (l *Lab) expectHarmless(route string) {
	l.t.Helper()
	l.until(time.Minute, "see the notebook that came by "+route, inCell(2, ".faultline-fields input")+" && "+inCell(2, ".jp-RenderedHTML img")+"?.complete && "+inCell(0, ".jp-RenderedMarkdown p"))
	l.hands().Settle()
	page := &Page{lab: l}
	if evaluate[bool](page, `window.hacked === true`) || page.Trusted(2) {
		l.t.Errorf("the notebook that came by %s is trusted, or has run a script", route)
	}
	// Every point of the window belongs to the output or text cell that is there, or to none.
	if covered := evaluate[string](page, `(() => {
		for (let y = 0; y < innerHeight; y += 6) for (let x = 0; x < innerWidth; x += 40) {
			const owner = document.elementFromPoint(x, y)?.closest(".jp-OutputArea-output, .jp-RenderedMarkdown"), box = owner?.getBoundingClientRect();
			if (box && (x < box.left - 6 || x > box.right + 6 || y < box.top - 6 || y > box.bottom + 6)) return owner.outerHTML.slice(0, 300);
		}
		return "";
	})()`); covered != "" {
		l.t.Errorf("in the notebook that came by %s, this paints outside its box: %s", route, covered)
	}
}

func TestHostileNotebookInTheLab(t *testing.T) {
	lab := Start(t)
	if err := os.WriteFile(filepath.Join(lab.Dir, "hostile.ipynb"), hostileNotebook(t), 0o644); err != nil {
		t.Fatal(err)
	}
	page := lab.Open("hostile.ipynb")
	lab.expectHarmless("the lab's folder")
	page.Screenshot("hostile")
	page.Save()
	within(lab, time.Minute, "open Notebook 7", chromedp.Navigate(strings.Replace(lab.pageURL("hostile.ipynb"), "/lab/tree/", "/notebooks/", 1)))
	lab.until(time.Minute, "see the notebook", `document.querySelector(".faultline-fields input") && document.querySelector(".jp-RenderedHTML img")?.complete`)
	if within(lab, time.Minute, "look for a script's trace", chromedp.Evaluate[bool](`window.hacked === true`)) {
		t.Error("after a save, the notebook runs its script in Notebook 7")
	}
}

func TestSiteHostileNotebookByEveryRoute(t *testing.T) {
	t.Parallel()
	lab := publishWithoutGo(t).browser()
	lab.arrive(clockExercise)
	hostile := hostileNotebook(t)
	file := func(name string, content []byte) string {
		path := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(path, content, 0o644); err != nil {
			t.Fatal(err)
		}
		return path
	}
	archive := func(path, kind, format string, content any) []byte {
		data, _ := json.Marshal(map[string]any{"faultline_work": 1, "progress": map[string]any{},
			"files": []any{map[string]any{"path": path, "type": kind, "format": format, "content": content, "last_modified": "2030-01-01T00:00:00.000Z"}}})
		return data
	}
	stored := func(path string) {
		lab.until(time.Minute, "see "+path+" stored", fmt.Sprintf(`jupyterapp.serviceManager.contents.get(%q, {content: false}).then(() => true, () => false)`, path))
	}
	open := func(path string) {
		stored(path)
		awaited[bool](lab, "open "+path, fmt.Sprintf(`(async () => {
			// Closing would ask to save a notebook that its kernel has just added metadata to.
			for (const widget of [...jupyterapp.shell.widgets("main")]) if (widget.context) widget.dispose();
			return Boolean(await jupyterapp.commands.execute("docmanager:open", {path: %q, factory: "Notebook"}));
		})()`, path))
	}
	awaited[bool](lab, "show the top folder", `jupyterapp.commands.execute("filebrowser:go-to-path", {path: "/"}).then(() => true)`)
	for _, route := range []struct {
		path  string
		bring func()
	}{
		{"dropped.ipynb", func() { lab.drop("dropped.ipynb", hostile) }},
		{"uploaded.ipynb", func() {
			lab.hands().Upload(file("uploaded.ipynb", hostile), func() { lab.click("Upload", `document.querySelector(".jp-id-upload")`) })
		}},
		{"loaded.ipynb", func() {
			lab.loadWork(file("work.json", archive("loaded.ipynb", "notebook", "json", json.RawMessage(hostile))))
		}},
		{"as-text.ipynb", func() { lab.drop("work.json", archive("as-text.ipynb", "file", "text", string(hostile))) }},
		{"disguised.json", func() { lab.drop("disguised.json", hostile) }},
		{"renamed.ipynb", func() {
			lab.drop("renamed.txt", hostile)
			stored("renamed.txt")
			awaited[bool](lab, "rename", `jupyterapp.serviceManager.contents.rename("renamed.txt", "renamed.ipynb").then(() => true)`)
		}},
		{"dropped.ipynb", func() { (&Page{lab: lab}).Save() }},
	} {
		route.bring()
		open(route.path)
		lab.expectHarmless(route.path)
	}

	// The reader's own decision lasts, until the file is replaced from outside.
	page := &Page{lab: lab}
	page.Command("notebook:trust")
	lab.answer("Trust")
	lab.until(time.Minute, "see the script run", `window.hacked`)
	page.Save()
	open("uploaded.ipynb")
	open("dropped.ipynb")
	lab.until(time.Minute, "see that the notebook is still trusted", script(`panel.content.model.cells.length === 3 && panel.content.model.cells.get(2).trusted`))
	open("uploaded.ipynb")
	evaluate[bool](page, `window.hacked = false`)
	lab.loadWork(file("work.json", archive("dropped.ipynb", "notebook", "json", json.RawMessage(strings.Replace(string(hostile), "should stay", "must stay", 1)))))
	lab.answer("Use the file's") // the file has no history that says which version is later
	lab.notice("was replaced by the version from the file")
	open("dropped.ipynb")
	lab.expectHarmless("replacing a trusted one")
}
