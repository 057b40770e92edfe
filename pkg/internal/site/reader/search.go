package reader

import (
	"encoding/json"
	"html"
	"net/url"
	"regexp"
	"strings"
)

// section is the text from one heading to the next. search.js searches a list of them.
type section struct {
	Lesson  string `json:"lesson"`
	Heading string `json:"heading"`
	Address string `json:"address"`
	Text    string `json:"text"`
}

var (
	anchoredHeading = regexp.MustCompile(`(?s)<h[1-6] id="([^"]*)">(.*?)</h[1-6]>`)
	labelPattern    = regexp.MustCompile(`(?s)<label\b.*?</label>|</summary>`)
)

// addSections adds the text of a rendered cell to the lesson's sections.
func (l *lesson) addSections(rendered string) {
	if len(l.sections) == 0 {
		l.sections = []section{{Lesson: l.Title, Heading: l.Title, Address: l.Page}}
	}
	headings := anchoredHeading.FindAllStringSubmatch(rendered, -1)
	for i, text := range anchoredHeading.Split(rendered, -1) {
		if i > 0 {
			if title := textOf(headings[i-1][2]); title != l.Title {
				l.sections = append(l.sections, section{Lesson: l.Title, Heading: title, Address: l.Page + "#" + url.PathEscape(html.UnescapeString(headings[i-1][1]))})
			}
		}
		last := &l.sections[len(l.sections)-1]
		last.Text = strings.Join(strings.Fields(last.Text+" "+textOf(labelPattern.ReplaceAllString(text, " "))), " ")
	}
}

// sections returns the text of the lessons and the manual, once their pages are written.
func (w *writer) sections() []section {
	sections := []section{}
	for _, l := range w.lessons {
		sections = append(sections, l.sections...)
	}
	return append(sections, w.manualSections...)
}

// writeSearch writes the search page and its index. It must follow writeLessons and writeManual.
func (w *writer) writeSearch() error {
	data, err := json.Marshal(w.sections())
	if err != nil {
		return err
	}
	index, err := w.writePacked(pack(data))
	if err != nil {
		return err
	}
	return w.writePage(folder+"/search.html", "search.html", map[string]any{"Title": "Search", "Index": index})
}
