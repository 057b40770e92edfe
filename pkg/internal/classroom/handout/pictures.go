package handout

import (
	"encoding/base64"
	"html"
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark"
	goldmarkhtml "github.com/yuin/goldmark/renderer/html"

	"github.com/faultline-go/faultline/pkg/internal/layout"
	"github.com/faultline-go/faultline/pkg/notebook"
)

var pictureTypes = map[string]string{
	".svg": "image/svg+xml", ".png": "image/png", ".jpg": "image/jpeg", ".jpeg": "image/jpeg",
	".gif": "image/gif", ".webp": "image/webp", ".avif": "image/avif",
}

// pictureType returns the media type of a picture, or "" for any other file.
func pictureType(name string) string { return pictureTypes[strings.ToLower(path.Ext(name))] }

var (
	markdown = goldmark.New(goldmark.WithRendererOptions(goldmarkhtml.WithUnsafe()))
	// reference also matches comments, so that nothing in one is taken for a link.
	reference = regexp.MustCompile(`(?is)<!--.*?-->|(<(img|a)\b[^>]*?\s(?:src|href)\s*=\s*)("[^"]*"|'[^']*'|[^\s>]+)`)
)

// target returns the path to which an HTML attribute leads from a folder, or "" if it is not relative.
func target(folder, attribute string) string {
	address, err := url.Parse(html.UnescapeString(strings.Trim(attribute, `"'`)))
	if err != nil || address.Scheme != "" || address.Host != "" || address.Path == "" || path.IsAbs(address.Path) {
		return ""
	}
	return path.Join(folder, address.Path)
}

// AddExercise adds the pictures of a blank exercise that students get at this path.
func (l *List) AddExercise(name string, data []byte) {
	if n, err := notebook.Parse(data); err == nil {
		l.addPictures(name, n)
	}
}

func (l *List) addPictures(name string, n *notebook.Notebook) {
	for _, c := range n.Cells {
		if c.Type != notebook.Markdown {
			continue
		}
		var page strings.Builder
		_ = markdown.Convert([]byte(c.Source), &page) // writing to a Builder cannot fail
		for _, match := range reference.FindAllStringSubmatch(page.String(), -1) {
			if picture := target(path.Dir(name), match[3]); pictureType(picture) != "" {
				l.addPicture(picture, name)
			}
		}
	}
}

func (l *List) addPicture(name, from string) {
	data, err := fs.ReadFile(l.files, name)
	switch {
	case !fs.ValidPath(name):
		l.LeftOut[name] = "it lies outside the course: move it beside " + from + ", which links to it"
	case slices.ContainsFunc(strings.Split(name, "/"), isPrivate):
		l.LeftOut[name] = "it is hidden or lies among the solutions: move it beside " + from + ", which links to it"
	case err != nil:
		l.LeftOut[name] = "it cannot be read: correct the link in " + from
	case isExercise(readNotebook(l.files, name)):
		l.LeftOut[name] = mayBeSolved
	default:
		l.Pictures[name] = data
		delete(l.LeftOut, name)
	}
}

func isPrivate(name string) bool {
	return name == "solutions" || name == layout.Versions || strings.HasPrefix(name, ".")
}

// Embed returns the HTML of a notebook's text with its pictures inside, so that it shows them
// wherever it is put. The notebook lies in folder, and the pictures are those of a [List].
func Embed(page, folder string, pictures map[string][]byte) string {
	return reference.ReplaceAllStringFunc(page, func(whole string) string {
		match := reference.FindStringSubmatch(whole)
		name := target(folder, match[3])
		if pictures[name] == nil || !strings.EqualFold(match[2], "img") {
			return whole
		}
		return match[1] + `"data:` + pictureType(name) + ";base64," + base64.StdEncoding.EncodeToString(pictures[name]) + `"`
	})
}
