package reader

import (
	"encoding/base64"
	"errors"
	"html"
	"io/fs"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/internal/source/notices"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func clone(t testing.TB) setup.Home {
	t.Helper()
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	h.Folder = committed.Course()
	return h
}

func readFile(t testing.TB, elements ...string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(elements...))
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// writeCourse writes the pages for a course of these notebooks, and returns their folder.
func writeCourse(t *testing.T, site Site, notebooks map[string]*notebook.Notebook) string {
	t.Helper()
	site.Home = setup.Home{Root: clone(t).Root, Folder: t.TempDir()}
	if err := os.MkdirAll(filepath.Join(site.Home.Notebooks(), "further"), 0o755); err != nil {
		t.Fatal(err)
	}
	for name, n := range notebooks {
		if err := n.Write(filepath.Join(site.Home.Notebooks(), name)); err != nil {
			t.Fatal(err)
		}
	}
	dir := t.TempDir()
	if err := WritePages(t.Context(), dir, site); err != nil {
		t.Fatal(err)
	}
	return dir
}

func textCell(source string) *notebook.Cell {
	return &notebook.Cell{Type: notebook.Markdown, Source: source}
}

func codeCell(source, printed string) *notebook.Cell {
	return &notebook.Cell{Type: notebook.Code, Source: source, Outputs: []*notebook.Output{{Type: notebook.Stream, Name: "stdout", Text: printed}}}
}

func wantAll(t *testing.T, page string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(page, text) {
			t.Errorf("the page lacks %s", text)
		}
	}
}

func TestALessonsPage(t *testing.T) {
	folded := codeCell("hidden()", "shown at once")
	folded.Metadata = map[string]any{"jupyter": map[string]any{"source_hidden": true}}
	lab := fstest.MapFS{"exercises/04b clock.ipynb": {Data: []byte(`{"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": []}`)}}
	dir := writeCourse(t, Site{Lab: lab}, map[string]*notebook.Notebook{
		"01-a.ipynb": {Cells: []*notebook.Cell{
			textCell("# A & B\n## 1 · What is `x`?\n## Again\n## Again\n<a id=\"old\"></a>\n\n" +
				"[page](02%20b.ipynb#Größe) [lab](../exercises/04b%20clock.ipynb) [withheld](../exercises/10a.ipynb) [web](https://go.dev/a.ipynb) `<a href=\"02 b.ipynb\">`"),
			folded,
			textCell("**Predict:** which?\n\n- one\n- two\n\nThen run it."),
			codeCell("%%\nfmt.Print(\"<b>\", 1) // why", "<b>1"),
		}},
		"02 b.ipynb": {},
	})
	wantAll(t, readFile(t, dir, "read/01-a.html"),
		`<title>A &amp; B – Faultline`, `<h2 id="1-·-What-is-x?">`, `<h2 id="Again">`, `<h2 id="Again-2">`, `<a id="old">`,
		`<a href="02%20b.html#Gr%C3%B6%C3%9Fe">page`, `<a href="../lab/index.html?path=exercises/04b+clock.ipynb">lab`, `<a>withheld`,
		`<a href="https://go.dev/a.ipynb">`, `<code>&lt;a href=&quot;02 b.ipynb&quot;&gt;`,
		`<summary>Go code</summary><pre class="code" tabindex="0"><code><span class="line">hidden()</span></code></pre><a class="edit" href="../lab/index.html?path=notebooks/01-a.ipynb&amp;cell=`,
		`Edit</a></details>`+"\n"+`<div class="faultline-outputs" data-id="">`,
		"</ul>\n"+`<label class="faultline-guess">`,
		`<span class="string">&#34;&lt;b&gt;&#34;</span>, <span class="number">1</span>) <span class="comment">// why</span>`,
		`<summary>Show the result</summary><div class="faultline-outputs" data-id=""><div class="faultline-output"><pre tabindex="0"><span class="line">&lt;b&gt;1</span></pre>`,
		`href="../lab/index.html?path=notebooks/01-a.ipynb">Open in the lab`, `rel="next" href="02%20b.html"`)
	wantAll(t, readFile(t, dir, "read/02 b.html"), `rel="prev" href="01-a.html"`)
}

func TestFurtherReadingHasPagesOfItsOwn(t *testing.T) {
	dir := writeCourse(t, Site{Lab: fstest.MapFS{}}, map[string]*notebook.Notebook{
		"01-a.ipynb":         {Cells: []*notebook.Cell{textCell("# Lesson\n[more](further/01-a.ipynb)")}},
		"further/01-a.ipynb": {Cells: []*notebook.Cell{textCell("# More\n[back](../01-a.ipynb)")}},
	})
	lesson := readFile(t, dir, "read/01-a.html")
	wantAll(t, lesson, `<a href="further-01-a.html">more`)
	if strings.Contains(lesson, `rel="next"`) {
		t.Error("the further reading follows the last lesson as if it were the next one")
	}
	wantAll(t, readFile(t, dir, "read/further-01-a.html"), `<a href="01-a.html">back`, "path=notebooks/further/01-a.ipynb")
	wantAll(t, readFile(t, dir, "index.html"), `href="read/further-01-a.html" aria-label="Further reading: Lesson"`)
}

func TestWithoutPagesTheRootLeadsToTheLab(t *testing.T) {
	dir := writeCourse(t, Site{Lab: os.DirFS(clone(t).Root), RootOnly: true}, map[string]*notebook.Notebook{
		path.Base(startPath): {Cells: []*notebook.Cell{codeCell("", "a result")}},
	})
	root := readFile(t, dir, "index.html")
	wantAll(t, root, "Faultline is a laboratory", `href="lab/index.html?path=`+startPath, `id="jupyter-config-data"`, ">follower</text>")
	if pages, _ := fs.Glob(os.DirFS(dir), "read/*.html"); len(pages) > 0 || strings.Contains(root, `href="read/`) || strings.Contains(root, "search.html") {
		t.Errorf("the site has the pages %v, or links to pages", pages)
	}
}

func TestTheSiteAndTheSlidesCarryTheLicences(t *testing.T) {
	dir := writeCourse(t, Site{Lab: fstest.MapFS{}, RootOnly: true}, map[string]*notebook.Notebook{"01-a.ipynb": {}})
	wantAll(t, readFile(t, dir, "index.html"), `href="`+noticesPage+`"`)
	if !strings.Contains(html.UnescapeString(readFile(t, dir, noticesPage)), notices.Text) {
		t.Errorf("%s lacks the licences", noticesPage)
	}
	slides, err := standalone(t.Context(), clone(t), &lesson{notebook: &notebook.Notebook{}}, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	link := base64.StdEncoding.EncodeToString([]byte(notices.Text)) + `" download="faultline-licences.txt">Licences</a>`
	if !strings.Contains(html.UnescapeString(string(slides)), link) {
		t.Error("the file of slides lacks the licences")
	}
}

// The course's own lessons: no cell is lost, and every link leads to a page and an anchor that exist.
func TestTheCoursesPages(t *testing.T) {
	h := clone(t)
	lessons, err := readLessons(h, nil)
	if err != nil {
		t.Fatal(err)
	}
	w := &writer{Site: Site{Home: h, Lab: os.DirFS(h.Root)}, dir: t.TempDir(), lessons: lessons}
	if err := errors.Join(w.readQuiz(), w.writeLessons(), w.writeQuiz()); err != nil {
		t.Fatal(err)
	}
	tour := readFile(t, w.dir, folder, w.lesson(tourPath).Page)
	if folds := strings.Count(tour, `<details class="questions"`); folds != 5 || len(w.questions) != len(taughtBy) {
		t.Errorf("%d of the tour's 5 chapters have questions, and the quiz has %d of %d", folds, len(w.questions), len(taughtBy))
	}
	for _, q := range w.questions {
		if _, anchor, _ := strings.Cut(q.Lesson, "#"); !strings.Contains(tour, ` id="`+anchor+`"`) || !regexp.MustCompile(`data-questions="[^"]*\b`+q.ID+`\b`).MatchString(tour) {
			t.Errorf("the tour does not teach or does not ask the question %s", q.ID)
		}
	}
	links, formula := regexp.MustCompile(`<a href="([^"#:/]*)(?:#([^"]*))?"|<a>[^<]*`), regexp.MustCompile(`\$\$|\$[^$\s]*[\\^_][^$]*\$`)
	for _, l := range lessons {
		page := readFile(t, w.dir, folder, l.Page)
		text := textOf(page)
		if l.part == len(outline) && l.path != tourPath && !l.isFurther() {
			t.Errorf("the outline lacks %s", l.path)
		}
		for _, file := range regexp.MustCompile(`class="code-file" href="([^"]*)"`).FindAllStringSubmatch(page, -1) {
			text += readFile(t, w.dir, folder, file[1])
		}
		for _, cell := range l.notebook.Cells {
			if cell.Type == notebook.Code && !strings.Contains(text, cell.Source) {
				t.Errorf("%s lacks the code of cell %s", l.Page, cell.ID)
			}
			if cell.Type == notebook.Markdown && formula.MatchString(cell.Source) {
				t.Errorf("cell %s of %s has a LaTeX formula, which the pages do not render", cell.ID, l.path)
			}
		}
		for _, link := range links.FindAllStringSubmatch(page, -1) {
			target := page
			if link[1] != "" {
				target = readFile(t, w.dir, folder, link[1])
			}
			anchor, _ := url.PathUnescape(html.UnescapeString(link[2]))
			if strings.HasPrefix(link[0], "<a>") || anchor != "" && !strings.Contains(target, ` id="`+html.EscapeString(anchor)+`"`) {
				t.Errorf("%s has a link that leads nowhere: %s", l.Page, link[0])
			}
		}
	}
}

func TestCellsAreGroupedIntoSlides(t *testing.T) {
	l := &lesson{notebook: &notebook.Notebook{}}
	for _, c := range []struct {
		kind string
		cell *notebook.Cell
	}{
		{"", textCell("first")}, {"fragment", textCell("later")}, {"notes", textCell("note")}, {"skip", codeCell("code", "secret")},
		{"slide", &notebook.Cell{Type: notebook.Code, Source: "code"}}, {"-", textCell("**Predict:** what?")}, {"-", codeCell("code", "answer")},
		{"notes", textCell("## Title\nintroduction")}, {"subslide", codeCell("code", "figure")},
	} {
		c.cell.Metadata = map[string]any{"slideshow": map[string]any{"slide_type": c.kind}}
		l.notebook.Cells = append(l.notebook.Cells, c.cell)
	}
	var got []string
	for _, slide := range l.slides(unlinked()) {
		got = append(got, strings.Join(strings.Fields(textOf(strings.ReplaceAll(string(slide), ` fragment"`, `">+<`))), " "))
	}
	if want := "first +later note | Predict: what? +answer | Title figureTitle introduction"; strings.Join(got, " | ") != want {
		t.Errorf("the slides are %q, want %q", got, want)
	}
}

func TestEveryChapterEndsWithASlideOfItsTakeaway(t *testing.T) {
	tour, err := readLesson(clone(t), tourPath)
	if err != nil {
		t.Fatal(err)
	}
	var titles []string
	rules := 0
	for _, slide := range tour.slides(unlinked()) {
		shown, _, _ := strings.Cut(string(slide), `<aside class="notes">`)
		if strings.Contains(shown, `class="cell opening"`) && !strings.HasPrefix(shown, `<div class="cell opening"><h2`) {
			t.Errorf("this slide would repeat the previous chapter's title: %.100s", shown)
		}
		if strings.Contains(shown, "<strong>Takeaway:</strong>") {
			titles = append(titles, strings.Fields(textOf(shown))[0])
			rules += strings.Count(shown, "<li>")
		}
	}
	want := strings.Count(tour.body(unlinked(), nil), "<strong>Bob's rule:</strong>")
	if got := strings.Join(titles, " "); got != "1 2 3 4 5" || rules != want || want == 0 {
		t.Errorf("the chapters %s have a takeaway, with %d of %d rules", got, rules, want)
	}
}

func TestOnlyALessonWithOurTitleHasOurDescription(t *testing.T) {
	const name = "07-two-generals.ipynb"
	ours, err := readLesson(setup.Home{Root: clone(t).Root}, "notebooks/"+name) // the pages compare with this copy
	if err != nil {
		t.Fatal(err)
	}
	for title, want := range map[string]bool{ours.Title: true, "Locks": false} {
		n := &notebook.Notebook{Cells: []*notebook.Cell{textCell("# " + title)}}
		dir := writeCourse(t, Site{Lab: fstest.MapFS{}}, map[string]*notebook.Notebook{name: n})
		if got := strings.Contains(readFile(t, dir, "index.html"), ours.Description); got != want {
			t.Errorf("with the title %q, the front page has our description: %v", title, got)
		}
	}
}
