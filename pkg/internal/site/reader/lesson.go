package reader

import (
	"cmp"
	"fmt"
	"html"
	"html/template"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/site/prebuilt"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// lesson is a notebook with its saved outputs.
type lesson struct {
	Title, Page string // Page is an address relative to the other lessons' pages
	Description string // from the outline, or else the question that the lesson opens with, if any

	path     string // in the lab
	part     int    // of the outline
	notebook *notebook.Notebook
	pictures map[string][]byte // of the course, by path
	live     []*prebuilt.Cell
	programs []*program       // for its live cells
	answers  map[int][]answer // by the index of a live cell that needs no program
	echarts  string           // the folder of the ECharts library, relative to its page, or ""
	sections []section        // its text, once its page is written
}

func readLessons(h setup.Home, list *handout.List) (lessons []*lesson, err error) {
	if _, err := os.ReadDir(h.Notebooks()); err != nil {
		return nil, err
	}
	if list == nil {
		if list, err = handout.Select(h.Root, h.Course()); err != nil {
			return nil, err
		}
	}
	for _, path := range list.Lessons {
		l, err := readLesson(h, path)
		if err != nil {
			return nil, err
		}
		l.pictures = list.Pictures
		lessons = append(lessons, l)
	}
	return lessons, nil
}

var questionPattern = regexp.MustCompile(`<strong>(?:The question[^:<]*: )?([^<]*\?)</strong>`)

func readLesson(h setup.Home, path string) (*lesson, error) {
	n, err := notebook.Read(filepath.Join(h.Course(), filepath.FromSlash(path)))
	if err != nil {
		return nil, err
	}
	name := pageName(path)
	l := &lesson{Title: titleOf(n, name), Page: url.PathEscape(name) + ".html", path: path, notebook: n}
	l.part, l.Description = placeOf(name)
	if l.isRetitled(h) {
		l.Description = ""
	}
	for _, cell := range n.Cells[:min(len(n.Cells), 2)] {
		if match := questionPattern.FindStringSubmatch(unlinked().render(cell, "")); match != nil && l.Description == "" {
			question := []rune(textOf(match[1]))
			l.Description = strings.ToUpper(string(question[:1])) + string(question[1:])
		}
	}
	return l, nil
}

// isRetitled reports whether the lesson replaces one of ours that has another title.
func (l *lesson) isRetitled(h setup.Home) bool {
	if h.Course() == h.Root {
		return false
	}
	ours, err := notebook.Read(filepath.Join(h.Root, filepath.FromSlash(l.path)))
	return err == nil && titleOf(ours, pageName(l.path)) != l.Title
}

// pageName returns the name of a lesson's page, without its ending. All pages are in one folder.
func pageName(path string) string {
	return strings.ReplaceAll(strings.TrimSuffix(strings.TrimPrefix(path, "notebooks/"), ".ipynb"), "/", "-")
}

func (l *lesson) isFurther() bool { return strings.HasPrefix(l.path, layout.Further+"/") }

func unlinked() *prose { return &prose{link: func(string) string { return "" }} }

// titleOf returns a notebook's first heading, or the fallback if it has none.
func titleOf(n *notebook.Notebook, fallback string) string {
	text := unlinked()
	for _, cell := range n.Cells {
		if cell.Type == notebook.Markdown {
			if text.render(cell, ""); len(text.headings) > 0 {
				return text.headings[0].Text
			}
		}
	}
	return fallback
}

// outputs returns the element that holds the outputs of the cell with this index.
func (l *lesson) outputs(index int) string {
	attributes := cmp.Or(l.answerAttributes(index), l.programAttributes(index))
	cell := l.notebook.Cells[index]
	return fmt.Sprintf(`<div class="faultline-outputs"%s data-id="%s">%s</div>`, attributes, html.EscapeString(cell.ID), renderOutputs(cell, l.echarts))
}

// isAnswer reports whether a cell's outputs would give away the answer to a prediction.
func (l *lesson) isAnswer(cell *notebook.Cell) bool {
	return cell.OutputsFolded() || slices.Contains(l.notebook.Answers(), cell)
}

// body returns all cells as HTML. Each of the questions follows the part that teaches it.
func (l *lesson) body(text *prose, questions []question) string {
	var b strings.Builder
	start := 0 // of the current part
	for i, cell := range l.notebook.Cells {
		if cell.Type == notebook.Markdown && (strings.HasPrefix(cell.Source, "## ") || strings.HasPrefix(cell.ID, "chapter-")) {
			b.WriteString(questionsOn(l.notebook.Cells[start:i], questions))
			start = i
		}
		switch {
		case cell.Type == notebook.Markdown:
			guess := fmt.Sprintf(`<label class="faultline-guess">Your guess <input type="text" name="%s" maxlength="500" autocomplete="off" `+
				`placeholder="Type it and press Enter"></label>`, html.EscapeString(cell.ID))
			rendered := text.render(cell, guess)
			l.addSections(rendered)
			fmt.Fprintf(&b, "<div class=\"text\" id=\"%s\">%s</div>\n", html.EscapeString(cellAnchor(cmp.Or(cell.ID, fmt.Sprint(i)))), withEditNotes(rendered))
		case cell.Type == notebook.Code && strings.TrimSpace(cell.Source) != "":
			if isScene(cell) { // the code would stand between the text and its picture
				b.WriteString(l.outputs(i) + l.sourceOf(i))
				continue
			}
			b.WriteString(l.sourceOf(i))
			if len(cell.Outputs) > 0 && l.isAnswer(cell) {
				fmt.Fprintf(&b, "<details class=\"result\"><summary>Show the result</summary>%s</details>\n", l.outputs(i))
			} else if len(cell.Outputs) > 0 {
				b.WriteString(l.outputs(i) + "\n")
			}
		}
	}
	return b.String() + questionsOn(l.notebook.Cells[start:], questions)
}

func isScene(cell *notebook.Cell) bool {
	return slices.ContainsFunc(cell.Outputs, func(o *notebook.Output) bool {
		return o.Data[live.SceneMIME] != nil && !live.IsBet(o.String(live.SceneMIME))
	})
}

func isFolded(cell *notebook.Cell) bool {
	settings, _ := cell.Metadata["jupyter"].(map[string]any)
	return settings["source_hidden"] == true
}

// codeFile returns the file that has a cell's code, or "" if the page has it. The folded code of
// the tour's scenes would add a quarter to the first download, and few readers open it.
func (l *lesson) codeFile(i int) string {
	if cell := l.notebook.Cells[i]; l.path != tourPath || !isFolded(cell) || !isScene(cell) {
		return ""
	}
	return fmt.Sprintf("code/%d.txt", i)
}

func (l *lesson) sourceOf(i int) string {
	cell := l.notebook.Cells[i]
	code := `<pre class="code" tabindex="0"><code>` + highlight(cell.Source) + "</code></pre>"
	if file := l.codeFile(i); file != "" {
		code = `<a class="code-file" href="` + file + `">Open the code</a>`
	}
	code += l.editLink(cell)
	if isFolded(cell) {
		return `<details class="source"><summary>Go code</summary>` + code + "</details>\n"
	}
	return code + "\n"
}

// editLink returns a link that opens the lab at a code cell.
func (l *lesson) editLink(cell *notebook.Cell) string {
	address := "../" + labAddress(l.path) + "&cell=" + url.QueryEscape(cell.ID)
	return fmt.Sprintf(`<a class="edit" href="%s" aria-label="Edit cell %d in the lab">Edit</a>`,
		html.EscapeString(address), slices.Index(l.notebook.CodeCells(), cell)+1)
}

func (w *writer) writeLessons() error {
	exercises, err := w.exercises()
	if err != nil {
		return err
	}
	steps := w.shortPath(exercises)
	for i, l := range w.lessons {
		text := &prose{link: w.link, folder: path.Dir(l.path), pictures: l.pictures}
		var questions []question
		if l.path == tourPath {
			questions = w.questions
		}
		data := map[string]any{
			"Title": l.Title, "Description": l.Description, "Body": template.HTML(l.body(text, questions)), "Contents": contents(text.headings, l.path == glossaryPath),
			"Lab": "../" + labAddress(l.path), "Programs": l.programAddresses(), "IsTour": l.path == tourPath, "IsGlossary": l.path == glossaryPath,
			"Bets": release.Bets(l.notebook),
		}
		if i > 0 && w.lessons[i-1].isFurther() == l.isFurther() {
			data["Previous"] = w.lessons[i-1]
		}
		if i+1 < len(w.lessons) && w.lessons[i+1].isFurther() == l.isFurther() {
			data["Next"] = w.lessons[i+1]
		}
		if warmUp := w.link(warmUpPath); l.path == startPath && warmUp != "" { // it has no page, but comes before 01
			data["Next"] = &lesson{Title: "The warm-up, in the lab", Page: warmUp}
		}
		if k := slices.IndexFunc(steps, func(s listed) bool { return s.Path == l.path }); k >= 0 && k+1 < len(steps) {
			onPath := &lesson{Title: steps[k+1].Title, Page: w.link(steps[k+1].Path)}
			if next, _ := data["Next"].(*lesson); next == nil || next.Page != onPath.Page {
				data["NextOnShortPath"] = onPath
			}
		}
		for k, cell := range l.notebook.Cells {
			if file := l.codeFile(k); file != "" {
				// The mark at the start tells a browser the encoding, which servers often do not.
				if err := w.write(folder+"/"+file, []byte("\uFEFF"+cell.Source)); err != nil {
					return err
				}
			}
		}
		if err := w.writePage(folder+"/"+pageName(l.path)+".html", "lesson.html", data); err != nil {
			return err
		}
	}
	return nil
}

// contents returns the headings of the second level or, for a glossary, one entry for each initial letter.
func contents(headings []heading, byLetter bool) (entries []heading) {
	for _, h := range headings {
		if h.Level != 2 || h.Text == "" {
			continue
		}
		if byLetter {
			h.Text = strings.ToUpper(string([]rune(h.Text)[:1]))
		}
		if !byLetter || !slices.ContainsFunc(entries, func(e heading) bool { return e.Text == h.Text }) {
			entries = append(entries, h)
		}
	}
	return entries
}
