package reader

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/site/prebuilt"
	"github.com/faultline-go/faultline/pkg/internal/source/notices"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// SlidesMark is a text by which a file of slides can be recognised.
const SlidesMark = `<meta name="generator" content="Faultline slides">`

// Reveal returns the files of reveal.js by name. The first call downloads them from npm.
func Reveal(ctx context.Context, h setup.Home) (map[string][]byte, error) {
	return h.PinnedFiles(ctx, "pkg/internal/site/reader/reveal.json")
}

// Slides returns the tour as one HTML file that needs no network and no other file.
func Slides(ctx context.Context, h setup.Home, reveal map[string][]byte, pako []byte) ([]byte, error) {
	tour, err := readLesson(h, tourPath)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("the slides are made from %s, which is missing in %s", tourPath, h.Course())
	}
	if err != nil {
		return nil, err
	}
	list, err := handout.Select(h.Root, h.Course())
	if err != nil {
		return nil, err
	}
	if reason := list.LeftOut[tourPath]; reason != "" {
		return nil, fmt.Errorf("the slides are not made from %s, because %s", tourPath, reason)
	}
	tour.pictures = list.Pictures
	if err := tour.buildPrograms(ctx, h); err != nil {
		return nil, err
	}
	return standalone(ctx, h, tour, reveal, pako)
}

func standalone(ctx context.Context, h setup.Home, tour *lesson, reveal map[string][]byte, pako []byte) ([]byte, error) {
	programs := []string{}
	for _, p := range tour.programs {
		programs = append(programs, dataURL("application/octet-stream", p.packed))
	}
	return deck(ctx, h, reveal, pako, map[string]any{
		"Title": tour.Title, "Slides": tour.slides(&prose{link: unlinked().link, pictures: tour.pictures}), "Programs": programs,
		"Licences": template.URL(dataURL("text/plain;charset=utf-8", []byte(notices.Text))),
	})
}

// writeSlides writes the slides that load their programs from the site, and the file for offline use.
func (w *writer) writeSlides(ctx context.Context) error {
	if !w.common.Slides {
		return nil
	}
	const download = "slides-offline.html"
	tour := w.lesson(tourPath)
	online, err := deck(ctx, w.Home, w.Reveal, w.Pako, map[string]any{
		"Title": tour.Title, "Slides": tour.slides(&prose{link: w.link, pictures: tour.pictures}), "Programs": tour.programAddresses(), "Page": tour.Page, "Download": download,
		"Licences": "../" + noticesPage,
	})
	if err != nil {
		return err
	}
	offline, err := standalone(ctx, w.Home, tour, w.Reveal, w.Pako)
	if err != nil {
		return err
	}
	return errors.Join(w.write(folder+"/slides.html", online), w.write(folder+"/"+download, offline))
}

var headingLine = regexp.MustCompile(`(?m)^#{1,3} .*$`)

// slides groups the cells by their slide type, which JupyterLab's property inspector
// edits. Code is left out. Notes belong to the slide before them, except that a heading
// begins those of the next slide, and gives it a title. A chapter's takeaway gets a slide with the chapter's rules.
// paginate.js splits slides that are too long.
func (l *lesson) slides(text *prose) (slides []template.HTML) {
	starts, title, notes := true, "", ""
	var told chapter
	attachNotes := func() {
		if notes != "" && len(slides) > 0 {
			slides[len(slides)-1], notes = slides[len(slides)-1]+template.HTML(`<aside class="notes">`+notes+"</aside>"), ""
		}
	}
	for i, cell := range l.notebook.Cells {
		settings, _ := cell.Metadata["slideshow"].(map[string]any)
		kind, _ := settings["slide_type"].(string)
		starts = starts || kind == "slide" || kind == "subslide"
		fragment := ""
		if kind == "fragment" || l.isAnswer(cell) {
			fragment = " fragment"
		}
		told.add(cell)
		var content string
		switch {
		case kind == "slide" && strings.HasPrefix(cell.ID, "takeaway-"):
			title = ""
			attachNotes()
			content, notes = told.summary(text), text.render(cell, "")
		case kind == "notes" && cell.Type == notebook.Markdown:
			notes += text.render(cell, "")
			if heading := headingLine.FindAllString(cell.Source, -1); heading != nil {
				title = unlinked().render(&notebook.Cell{Source: heading[len(heading)-1]}, "")
			} else if title == "" {
				attachNotes()
			}
			continue
		case kind == "skip" || kind == "notes":
			continue
		case cell.Type == notebook.Markdown && strings.HasPrefix(cell.ID, "chapter-"):
			// The anchor above the heading moves into it, because only a first block becomes the slide's title.
			opening := &notebook.Cell{Source: cell.Source[strings.Index(cell.Source, told.heading):]}
			anchor := fmt.Sprintf(`<a id="%s"></a></h2>`, template.HTMLEscapeString(cell.ID))
			content = fmt.Sprintf(`<div class="cell opening">%s</div>`, strings.Replace(text.render(opening, ""), "</h2>", anchor, 1))
		case cell.Type == notebook.Markdown:
			content = fmt.Sprintf(`<div class="cell%s">%s</div>`, fragment, text.render(cell, ""))
		case len(cell.Outputs) > 0:
			content = fmt.Sprintf(`<div class="figure%s" data-prevent-swipe>%s</div>`, fragment, l.outputs(i))
		default:
			continue
		}
		if starts {
			slides, starts = append(slides, ""), false
			content, title = title+content, ""
		}
		slides[len(slides)-1] += template.HTML(content)
		attachNotes()
	}
	attachNotes()
	return slides
}

// chapter collects what the slide at the end of a chapter shows, as Markdown.
type chapter struct {
	heading, takeaway string
	rules             []string
}

var (
	chapterLine = regexp.MustCompile(`(?m)^## .*$`)
	quotation   = regexp.MustCompile(`(?m)^> \*\*(Bob's rule|Takeaway):\*\* (.*(?:\n>.*)*)`)
)

// add takes the next cell of the tour into account.
func (c *chapter) add(cell *notebook.Cell) {
	if strings.HasPrefix(cell.ID, "chapter-") {
		*c = chapter{heading: chapterLine.FindString(cell.Source)}
	}
	for _, match := range quotation.FindAllStringSubmatch(cell.Source, -1) {
		if match[1] == "Takeaway" {
			c.takeaway = match[0]
		} else {
			c.rules = append(c.rules, "- "+strings.ReplaceAll(match[2], "\n>", ""))
		}
	}
}

// summary returns the chapter's heading, its takeaway and its rules as HTML.
func (c *chapter) summary(text *prose) string {
	source := c.heading + "\n\n" + c.takeaway
	if c.rules != nil {
		source += "\n\n**Bob's rules**\n\n" + strings.Join(c.rules, "\n")
	}
	return `<div class="cell">` + text.render(&notebook.Cell{Source: source}, "") + "</div>"
}

// deck executes the template of the slides, with all scripts and styles embedded.
func deck(ctx context.Context, h setup.Home, reveal map[string][]byte, pako []byte, data map[string]any) ([]byte, error) {
	bundler, err := prebuilt.Bundler(ctx, h, pako)
	if err != nil {
		return nil, err
	}
	style, err := bundler.Module("hosts/pages/slides.css")
	if err != nil {
		return nil, err
	}
	script, err := bundler.Module("hosts/pages/slides.js")
	if err != nil {
		return nil, err
	}
	check, err := web.Scripts.ReadFile("browser.js")
	if err != nil {
		return nil, err
	}
	data["Style"] = template.CSS(reveal["reveal.css"]) + template.CSS(style)
	data["Scripts"] = template.HTML(fmt.Sprintf("<script src=%q></script>\n<!-- reveal.js:\n%s-->\n<script src=%q></script>\n<script type=\"module\" src=%q></script>",
		dataURL(javaScript, check), reveal["LICENSE"], dataURL(javaScript, reveal["reveal.js"]), dataURL(javaScript, script)))
	var page strings.Builder
	err = templates.ExecuteTemplate(&page, "slides.html", data)
	return []byte(page.String()), err
}

const javaScript = "text/javascript"

func dataURL(mime string, data []byte) string {
	return "data:" + mime + ";base64," + base64.StdEncoding.EncodeToString(data)
}
