//go:build browser

package labtest

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"image"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// What File > Save and Export and File > Print make of notebooks, on a page as
// narrow as paper: each output has the room that it needs, so nothing is cut
// and there are no scroll bars.
func TestPrintedPicturesAreWhole(t *testing.T) {
	sample.Slow(t)
	notebooks := []string{"notebooks/00-start-here.ipynb", "notebooks/90-gallery.ipynb"}
	lab := Start(t, notebooks...)
	const betweenMargins = 650 // pixels
	if _, err := chromedp.Call(lab.browser, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: betweenMargins, Height: 900, DeviceScaleFactor: 1}); err != nil {
		t.Fatal(err)
	}
	if _, err := chromedp.Call(lab.browser, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"}); err != nil {
		t.Fatal(err)
	}
	for _, path := range notebooks {
		within(lab, time.Minute, "open the exported page", chromedp.Navigate(lab.exportURL("html", path)))
		lab.until(20*time.Second, "see its pictures", `document.images.length > 3 && [...document.images].every(i => i.complete && i.naturalWidth > 0)`)
		const cut = `[...document.querySelectorAll(".jp-OutputArea-output, .highlight pre")]
			.filter(e => e.scrollWidth > e.clientWidth + 1 || e.getBoundingClientRect().right > innerWidth)
			.map(e => e.outerHTML.slice(0, 150) + "…")`
		if outputs := within(lab, 10*time.Second, "measure", chromedp.Evaluate[[]string](cut)); len(outputs) > 0 {
			t.Errorf("%s: on paper these are cut: %q", path, outputs)
		}
	}
}

// File > Save and Export > PDF works with the browser that is there.
func TestExportToPDF(t *testing.T) {
	const notebook = "notebooks/00-start-here.ipynb"
	lab := Start(t, notebook)
	pdf := lab.export("pdf", notebook)
	if pages := bytes.Count(pdf, []byte("/Type /Page\n")); !bytes.HasPrefix(pdf, []byte("%PDF-")) || pages < 3 {
		t.Errorf("the answer has %d pages and begins %.300q", pages, pdf)
	}
}

// report is a notebook with what students put into their reports. PNG stands for an encoded picture.
const report = `{"nbformat": 4, "nbformat_minor": 5, "metadata": {"kernelspec": {"display_name": "Go (gonb)", "language": "go", "name": "gonb"}}, "cells": [
{"cell_type": "markdown", "id": "formulas", "metadata": {}, "source":
 "# A report\n\n## Quorums of $2f + 1$\n\n$$P = \\left(\\frac{q}{p}\\right)^z \\href{javascript:document.title=1}{x}$$"},
{"cell_type": "markdown", "id": "pictures", "metadata": {}, "attachments": {"image.png": {"image/png": "PNG"}}, "source":
 "![pasted](attachment:image.png) <img alt=resized src='attachment:image.png' width=9> ![sketch](sketch.png) ![gone](gone.png)"},
{"cell_type": "markdown", "id": "fold", "metadata": {}, "source":
 "<details><summary>Why?</summary>\n\n### Because\n\n</details>\n\n<script>document.title = 1</script><img alt='' src='data:,' onerror='document.title = 1'>"},
{"cell_type": "markdown", "id": "quiz", "metadata": {}, "source":
 "<div class=\"faultline-quiz-fallback\">\n\n<details><summary>Answer</summary><h3>Secret</h3></details>\n\n</div>"},
{"cell_type": "markdown", "id": "diagram", "metadata": {}, "source": "~~~mermaid\nsequenceDiagram\n  Ann->>Ben: Ping\n~~~"},
{"cell_type": "code", "id": "long", "metadata": {}, "execution_count": 1, "source": "// LONG",
 "outputs": [{"output_type": "stream", "name": "stdout", "text": "LONG"}]}
]}`

func TestAnExportFromTheMenuLooksLikeTheNotebook(t *testing.T) {
	lab := Start(t)
	picture := encode(image.NewGray(image.Rect(0, 0, 40, 20)))
	text := strings.NewReplacer("PNG", base64.StdEncoding.EncodeToString(picture), "LONG", strings.Repeat("block ", 90)).Replace(report)
	for name, content := range map[string][]byte{"report.ipynb": []byte(text), "sketch.png": picture} {
		if err := os.WriteFile(filepath.Join(lab.Dir, name), content, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	lab.Open("report.ipynb")
	exported, printed := lab.exportFromMenu("HTML"), lab.exportFromMenu("PDF")

	lab = lab.newTab()
	within(lab, time.Minute, "open the downloaded page", chromedp.Navigate("file://"+exported))
	lab.until(time.Minute, "see two formulas", `document.querySelectorAll("mjx-container > svg").length === 2`)
	lab.snapshot("export-report")
	const all = `const all = selector => [...document.querySelectorAll(selector)];`
	for expression, want := range map[string][]string{
		`all("h1").map(e => e.innerText)`:                                                                                                 {"A report"},
		`all("details:not([open]) > summary").map(e => e.innerText)`:                                                                      {"Why?", "Answer"},
		`all("img").filter(e => e.naturalWidth).map(e => e.alt)`:                                                                          {"pasted", "resized", "sketch"},
		`all(".faultline-missing").map(e => e.innerText.split(/[,:]/)[0])`:                                                                {"A picture is missing", "A script is left out", "A Mermaid diagram is missing"},
		`all("pre").filter(e => e.scrollWidth > e.clientWidth + 1 || e.getBoundingClientRect().right > innerWidth).map(e => e.innerText)`: {},
		`performance.getEntriesByType("resource").map(e => e.name)`:                                                                       {},
		`[document.title]`: {"report"},
	} {
		if got := within(lab, time.Minute, "read the page", chromedp.Evaluate[[]string]("{"+all+expression+"}")); !slices.Equal(got, want) {
			t.Errorf("%s is %q, want %q", expression, got, want)
		}
	}

	pdf, err := os.ReadFile(printed)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"/Title (report)", "/Title (A report)", "/Title (Quorums of", "/Title (Because", "/Alt (pasted)", "/Alt (sketch)"} {
		if !bytes.Contains(pdf, []byte(want)) {
			t.Errorf("the PDF lacks %q", want)
		}
	}
	if bytes.Contains(pdf, []byte("/Title (Secret")) {
		t.Error("the PDF has the answer of a quiz")
	}
	if bytes.Contains(pdf, []byte("/Title (Quorums of $")) { // the outline repeats the printed headings
		t.Error("the PDF has the source of a formula")
	}
}

// The student edits a cell, and exports before the lab has marked it or saved the notebook.
func TestAnExportMarksWhatIsOutOfDate(t *testing.T) {
	const note = "Out of date."
	lab := Start(t)
	const text = `{"nbformat": 4, "nbformat_minor": 5, "metadata": {"language_info": {"name": "go"},
"kernelspec": {"display_name": "Go (gonb)", "language": "go", "name": "gonb"}}, "cells": [
{"cell_type": "code", "id": "rate", "metadata": {}, "execution_count": 1, "source": "const rate = 1", "outputs": []},
{"cell_type": "code", "id": "uses", "metadata": {}, "execution_count": 2, "source": "%%\nprintln(rate)", "outputs": [{"output_type": "stream", "name": "stdout", "text": "old result"}]},
{"cell_type": "code", "id": "other", "metadata": {}, "execution_count": 3, "source": "%%\nprintln(2)", "outputs": [{"output_type": "stream", "name": "stdout", "text": "true result"}]}]}`
	if err := os.WriteFile(filepath.Join(lab.Dir, "rates.ipynb"), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	lab.Open("rates.ipynb")
	editAndExport := func(source, format string) string {
		return lab.hands().Download(func() {
			within(lab, time.Minute, "edit and export", chromedp.Evaluate[bool](script(fmt.Sprintf(`(
				panel.content.model.cells.get(0).sharedModel.setSource(%q),
				jupyterapp.commands.execute("notebook:export-to-format", {format: %q}), true)`, source, format))))
		})
	}
	exported := editAndExport("const rate = 2", "html")
	markdown := string(lab.export("markdown", "rates.ipynb"))
	if above, _, _ := strings.Cut(markdown, "old result"); !strings.Contains(above, note) || strings.Count(markdown, note) != 1 {
		t.Errorf("the Markdown does not mark only the old result:\n%s", markdown)
	}
	editAndExport("const rate = 1", "pdf")
	if bytes.Contains(lab.export("html", "rates.ipynb"), []byte(note)) {
		t.Error("the mark has outlived the edit")
	}

	lab = lab.newTab()
	within(lab, time.Minute, "open the downloaded page", chromedp.Navigate("file://"+exported))
	lab.snapshot("export-out-of-date")
	const outputs = `[...document.querySelectorAll(".jp-OutputArea-output")].map(e => e.innerText.trim().split(" The ")[0])`
	if got := within(lab, time.Minute, "read the page", chromedp.Evaluate[[]string](outputs)); !slices.Equal(got, []string{note, "old result", "true result"}) {
		t.Errorf("the page shows %q", got)
	}
}

// The server's PATH has a browser that fails.
func TestAFailedPDFNamesTheCauseAndTheFix(t *testing.T) {
	bin := t.TempDir()
	// The test's own browser is started through the same PATH.
	const browser = "#!/bin/sh\ncase \"$*\" in *--print-to-pdf*) echo '<b>100% full</b>' >&2; exit 3;; esac\nPATH=${PATH#*:} exec chromium \"$@\"\n"
	if err := os.WriteFile(filepath.Join(bin, "chromium"), []byte(browser), 0o755); err != nil {
		t.Fatal(err)
	}
	lab := Start(t)
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	lab = lab.startAnother()
	lab.Open(lab.Write("report.ipynb", "const rate = 1"))
	lab.chooseExport("PDF")
	lab.until(2*time.Minute, "read why", `(text => text.includes("chromium ended with status 3 (<b>100% full</b>). Instead, export the notebook as HTML") &&
		!text.includes("nbconvert"))(document.querySelector(".jp-Dialog").innerText)`)
	lab.until(time.Minute, "see the progress end", `!document.body.innerText.includes("Printing")`)
	lab.snapshot("export-failed")
}

// exportFromMenu chooses an entry of File > Save and Export Notebook As, and returns
// the path of the downloaded file. No dialog may come between the two.
func (l *Lab) exportFromMenu(label string) string {
	l.t.Helper()
	return l.hands().Download(func() { l.chooseExport(label) })
}

func (l *Lab) chooseExport(label string) {
	l.t.Helper()
	const entry = `[...document.querySelectorAll(".lm-MenuBar-itemLabel, .lm-Menu-itemLabel")].findLast(e => e.textContent === %q)`
	l.hands().Front()
	// The submenu is filled only when a new server has listed its formats.
	awaited[bool](l, "list the formats", `jupyterapp.serviceManager.nbconvert.getExportFormats().then(() => true)`)
	for _, text := range []string{"File", "Save and Export Notebook As", label} {
		l.click(text, fmt.Sprintf(entry, text))
	}
}

const markup = `</script><img src=x onerror=document.title=1> & <!-- '`

const redCell = `%%
line := charts.NewLine()
line.SetGlobalOptions(charts.WithTitleOpts(opts.Title{Title: "` + markup + `", Subtitle: "\"\x1b"}))
line.SetXAxis([]string{"<b>Mon</b>", "Tue"}).AddSeries("lost", []opts.LineData{{Value: 3, Symbol: "image://marker.png"}, {Value: 2}},
	charts.WithLineStyleOpts(opts.LineStyle{Color: "#ff0000"}))
echarts.Show(line)`

func TestAnExportDrawsChartsAndRunsNoScript(t *testing.T) {
	lab := Start(t)
	const name = "charts.ipynb"
	page := lab.Open(lab.Write(name, redCell, scriptedCell, extensionsCell, threeDCell))
	for cell := range 4 {
		page.Run(cell)
	}
	page.echarts(2) // the extensions are installed by now
	page.Save()
	n, err := notebook.Read(filepath.Join(lab.Dir, name))
	if err != nil {
		t.Fatal(err)
	}
	const rename = `document.title = 'a script ran'`
	for _, data := range []map[string]any{
		{"text/html": `<script>` + rename + `</script><img src="data:," onerror="` + rename + `">`},
		{live.EChartsMIME: `{"charts": [{"option": {"title": {"text": "Sites"}, "series": [{"type": "map", "map": "mars"}]}}]}`},
		{live.EChartsMIME: `">` + markup},
	} {
		n.Cells[3].Outputs = append(n.Cells[3].Outputs, &notebook.Output{Type: notebook.DisplayData, Data: data})
	}
	if err := n.Write(filepath.Join(lab.Dir, "copy.ipynb")); err != nil {
		t.Fatal(err)
	}

	lab = lab.newTab()
	within(lab, time.Minute, "open the exported page", chromedp.Navigate(lab.exportURL("html", "copy.ipynb")))
	const images = `[...document.querySelectorAll("[data-echarts] > img")]`
	lab.until(20*time.Second, "see five charts", images+`.filter(i => i.naturalWidth > 0).length === 5`)
	lab.snapshot("export-charts")
	read := func(list string) []string {
		return within(lab, 10*time.Second, "read the page", chromedp.Evaluate[[]string](list))
	}
	const drawings = images + `.map(i => new DOMParser().parseFromString(decodeURIComponent(i.src.split(",")[1]), "image/svg+xml"))`
	texts := read(drawings + `.flatMap(d => [...d.querySelectorAll("text")].map(text => text.textContent))`)
	for _, want := range []string{markup, "<b>Mon</b>", "Lost messages", "30", "quorum", "40%", "replicas"} {
		if !slices.Contains(texts, want) {
			t.Errorf("no chart says %q: %q", want, texts)
		}
	}
	if strokes := read(`[...` + drawings + `[0].querySelectorAll("path")].map(p => p.getAttribute("stroke") ?? "")`); !slices.Contains(strokes, "#ff0000") {
		t.Errorf("the red line has lost its colour: %q", strokes)
	}
	notes := strings.Join(read(`[...document.querySelectorAll(".faultline-missing")].map(p => p.textContent)`), "\n")
	for _, want := range []string{"image files", "JavaScript is left out", "scatter3D", "A script is left out", `"Sites" is missing`, "cannot be read"} {
		if !strings.Contains(notes, want) {
			t.Errorf("no note says %q:\n%s", want, notes)
		}
	}
	if got := read(`[document.title, ...performance.getEntriesByType("resource").map(e => e.name).filter(name => !name.endsWith("favicon.ico"))]`); !slices.Equal(got, []string{"copy"}) {
		t.Errorf("the page's title and downloads are %q", got)
	}

	// A PDF has the page's title, and the description of each image.
	pdf := lab.export("pdf", "copy.ipynb")
	if charts := bytes.Count(pdf, []byte("/Alt (An interactive go-echarts chart")); charts != 5 || !bytes.Contains(pdf, []byte("/Title (copy)")) {
		t.Errorf("the PDF has %d charts, or another title: %.300q", charts, pdf)
	}
}

// export returns a notebook in another format.
func (l *Lab) export(format, path string) []byte {
	l.t.Helper()
	answer, err := http.Get(l.exportURL(format, path))
	if err != nil {
		l.t.Fatal(err)
	}
	defer answer.Body.Close()
	content, err := io.ReadAll(answer.Body)
	if err != nil {
		l.t.Fatal(err)
	}
	return content
}

// exportURL is where JupyterLab has a notebook in another format.
func (l *Lab) exportURL(format, path string) string {
	address, err := url.Parse(l.address)
	if err != nil {
		l.t.Fatal(err)
	}
	address.Path = "/nbconvert/" + format + "/" + path
	address.RawQuery += "&sanitize_html=true" // as the menu may ask
	return address.String()
}
