package reader

import (
	"bytes"
	"cmp"
	"fmt"
	"html"
	"net/url"
	"path"
	"regexp"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	goldmarkhtml "github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// markdown passes HTML through, because lessons use details, kbd and anchors. The
// pages' content security policy keeps scripts in it from running.
var markdown = goldmark.New(goldmark.WithExtensions(extension.GFM), goldmark.WithRendererOptions(goldmarkhtml.WithUnsafe()))

var (
	headingPattern = regexp.MustCompile(`(?s)<h([1-6])>(.*?)</h[1-6]>`)
	linkPattern    = regexp.MustCompile(`(<a\b[^>]*?) href="([^"]*)"`)
	goBlockPattern = regexp.MustCompile(`(?s)<pre><code class="language-go">(.*?)</code></pre>`)
	tagPattern     = regexp.MustCompile(`<[^>]*>`)
)

// heading is an entry of a table of contents.
type heading struct {
	Level    int
	ID, Text string
}

// prose renders the text cells of one notebook, or a page of the manual.
type prose struct {
	// link returns the address of a file of the course, or "" if there is none.
	link func(path string) string
	// folder is where relative links start. If it is empty, they start in the folder of the lessons.
	folder string
	// pictures are embedded where the text shows them.
	pictures map[string][]byte
	// anchor returns the anchor for a heading. If it is nil, headings get JupyterLab's anchors.
	anchor   func(title string) string
	headings []heading
	ids      map[string]int
}

// render returns a text cell as HTML. It puts afterPrediction below the cell's last prediction.
func (p *prose) render(cell *notebook.Cell, afterPrediction string) string {
	source := []byte(cell.Source)
	document := markdown.Parser().Parse(text.NewReader(source))
	if last := predictionEnd(document, source); last != nil {
		raw := ast.NewString([]byte(afterPrediction))
		raw.SetCode(true)
		document.InsertAfter(document, last, raw)
	}
	var b bytes.Buffer
	_ = markdown.Renderer().Render(&b, source, document) // writing to a Buffer cannot fail
	page := replace(headingPattern, b.String(), p.heading)
	page = replace(linkPattern, page, p.resolve)
	page = replace(goBlockPattern, page, func(match []string) string {
		return "<pre><code>" + highlight(html.UnescapeString(match[1])) + "</code></pre>"
	})
	page = handout.Embed(page, cmp.Or(p.folder, layout.Lessons), p.pictures)
	return scrollable(withAttachments(page, cell))
}

// predictionEnd returns the last paragraph that asks for a prediction, or the
// last of the lists, tables and code blocks that follow it.
func predictionEnd(document ast.Node, source []byte) (last ast.Node) {
	for block := document.FirstChild(); block != nil; block = block.NextSibling() {
		switch block.Kind() {
		case ast.KindParagraph:
			if bytes.Contains(block.Lines().Value(source), []byte(notebook.Predict)) {
				last = block
			}
		case ast.KindHeading, ast.KindHTMLBlock:
		default:
			if last != nil && last == block.PreviousSibling() {
				last = block
			}
		}
	}
	return last
}

// heading gives a heading its anchor. In JupyterLab, that is its text with hyphens for spaces.
func (p *prose) heading(match []string) string {
	title := textOf(match[2])
	id := strings.ReplaceAll(title, " ", "-")
	if p.anchor != nil {
		id = p.anchor(title)
	}
	if p.ids == nil {
		p.ids = map[string]int{}
	}
	if p.ids[id]++; p.ids[id] > 1 {
		id = fmt.Sprint(id, "-", p.ids[id])
	}
	p.headings = append(p.headings, heading{int(match[1][0] - '0'), id, strings.TrimSpace(title)})
	return fmt.Sprintf(`<h%s id="%s">%s</h%[1]s>`, match[1], html.EscapeString(id), match[2])
}

// resolve rewrites a link to a file of the course. A link to a file that is not published becomes plain text.
func (p *prose) resolve(match []string) string {
	target, err := url.Parse(html.UnescapeString(match[2]))
	if err != nil || target.Scheme != "" || target.Host != "" || target.Path == "" {
		return match[0]
	}
	address := p.link(path.Join(cmp.Or(p.folder, layout.Lessons), target.Path))
	if address == "" {
		return match[1]
	}
	if target.Fragment != "" {
		address += "#" + target.EscapedFragment()
	}
	return fmt.Sprintf(`%s href="%s"`, match[1], html.EscapeString(address))
}

// withAttachments embeds the images that were pasted into a cell.
func withAttachments(page string, cell *notebook.Cell) string {
	attachments, _ := cell.Extra["attachments"].(map[string]any)
	for name, forms := range attachments {
		forms, _ := forms.(map[string]any)
		for mime, content := range forms {
			address := html.EscapeString(fmt.Sprint("data:", mime, ";base64,", content))
			page = strings.ReplaceAll(page, `src="attachment:`+url.PathEscape(name)+`"`, `src="`+address+`"`)
		}
	}
	return page
}

// scrollable lets wide tables and code scroll sideways within the page, also by keyboard.
var scrollable = strings.NewReplacer("<table", `<div class="table" tabindex="0"><table`, "</table>", "</table></div>", "<pre>", `<pre tabindex="0">`).Replace

// textOf returns the text of an HTML fragment.
func textOf(fragment string) string {
	return html.UnescapeString(tagPattern.ReplaceAllString(fragment, ""))
}

// replace replaces each match of a pattern with the result of f, which receives the match's groups.
func replace(pattern *regexp.Regexp, s string, f func(match []string) string) string {
	return pattern.ReplaceAllStringFunc(s, func(match string) string { return f(pattern.FindStringSubmatch(match)) })
}
