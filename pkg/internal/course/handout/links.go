package handout

import (
	"net/url"
	"path"
	"regexp"
	"strings"
)

// Link is a link from a page to a file of the clone, or a picture on a page.
type Link struct {
	Path      string // from the root of the clone
	Anchor    string
	IsPicture bool
}

// Both patterns also match code, so that nothing in it is taken for a link or a heading.
var (
	linkPattern    = regexp.MustCompile("(?s)```.*?```|`[^`]*`|" + `(!?)\[((?:[^\[\]]|\[[^\[\]]*\])*)\]\(([^()\s]+)(?: "[^"]*")?\)`)
	headingPattern = regexp.MustCompile("(?s:```.*?```)|(?m:^#+ (.+)$)")
	punctuation    = regexp.MustCompile(`[^\pL\pN _-]`)
)

// KeepLinks returns the Markdown of the page at a path with only the links that keep accepts.
// The others are replaced by their text. Links to the web are always kept.
func KeepLinks(page string, markdown []byte, keep func(Link) bool) []byte {
	return linkPattern.ReplaceAllFunc(markdown, func(whole []byte) []byte {
		match := linkPattern.FindSubmatch(whole)
		target, err := url.Parse(string(match[3]))
		if match[3] == nil || err != nil || target.Scheme != "" || target.Host != "" {
			return whole
		}
		link := Link{Path: page, Anchor: target.Fragment, IsPicture: len(match[1]) > 0}
		if target.Path != "" {
			link.Path = path.Join(path.Dir(page), target.Path)
		}
		if keep(link) {
			return whole
		}
		return match[2]
	})
}

// Links returns the links of the page at a path, except for those to the web.
func Links(page string, markdown []byte) (links []Link) {
	KeepLinks(page, markdown, func(link Link) bool {
		links = append(links, link)
		return true
	})
	return links
}

// Headings returns the texts of a page's headings.
func Headings(markdown []byte) (headings []string) {
	for _, match := range headingPattern.FindAllSubmatch(markdown, -1) {
		if match[1] != nil {
			headings = append(headings, strings.TrimSpace(string(match[1])))
		}
	}
	return headings
}

// Anchor returns the anchor that GitHub gives to a heading.
func Anchor(heading string) string {
	return strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
}

// address returns a path in the form that a link needs.
func address(path string) string { return (&url.URL{Path: path}).EscapedPath() }
