package reader

import (
	"html"
	"html/template"
	"net/url"
	"os"
	"path"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var picturePattern = regexp.MustCompile(`<img src="([^":]*)"`)

// readManual reads the part of the manual that a class gets. It must follow readQuiz.
func (w *writer) readManual() (err error) {
	if !w.RootOnly {
		w.manual, err = handout.Manual(os.DirFS(w.Home.Root), func(path string) bool { return w.address(path) != "" })
	}
	return err
}

// manualName returns the name of a file of the manual, relative to the lessons' pages.
func manualName(f handout.ManualFile) string {
	switch {
	case f.Title == "":
		return f.Path
	case f.Path == handout.ManualIndex:
		return "manual.html"
	}
	return "manual" + strings.ReplaceAll(strings.TrimSuffix(strings.TrimPrefix(f.Path, "docs"), ".md"), "/", "-") + ".html"
}

// writeManual writes the manual's pages and pictures.
func (w *writer) writeManual() error {
	for _, f := range w.manual {
		var err error
		if f.Title == "" {
			err = w.write(folder+"/"+manualName(f), f.Data)
		} else {
			err = w.writeManualPage(f)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (w *writer) writeManualPage(f handout.ManualFile) error {
	text := &prose{link: w.link, folder: path.Dir(f.Path), anchor: handout.Anchor}
	body := text.render(&notebook.Cell{Source: string(f.Data)}, "")
	body = replace(picturePattern, body, func(match []string) string {
		name, _ := url.PathUnescape(html.UnescapeString(match[1])) // Markdown's renderer has escaped it
		return `<img src="` + html.EscapeString(w.link(path.Join(text.folder, name))) + `"`
	})
	title := f.Title
	if len(text.headings) > 0 {
		title = text.headings[0].Text
	}
	if f.Path != handout.ManualIndex {
		page := lesson{Title: title, Page: w.link(f.Path)}
		page.addSections(body)
		for _, s := range page.sections {
			s.Lesson = "Manual: " + title
			w.manualSections = append(w.manualSections, s)
		}
	}
	return w.writePage(folder+"/"+manualName(f), "manual.html", map[string]any{
		"Title": title, "Body": template.HTML(body), "Contents": contents(text.headings, false), "IsIndex": f.Path == handout.ManualIndex,
	})
}
