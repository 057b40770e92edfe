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

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var pictureTypes = map[string]string{
	".svg": "image/svg+xml", ".png": "image/png", ".jpg": "image/jpeg", ".jpeg": "image/jpeg",
	".gif": "image/gif", ".webp": "image/webp", ".avif": "image/avif",
}

// pictureType returns the media type of a picture, or "" for any other file.
func pictureType(name string) string { return pictureTypes[strings.ToLower(path.Ext(name))] }

var (
	markdown = goldmark.New(goldmark.WithRendererOptions(goldmarkhtml.WithUnsafe()))
	// linkingTag also matches comments, so that nothing in one is taken for a link.
	linkingTag = regexp.MustCompile(`(?is)<!--.*?-->|<(img|source|a)\s(?:"[^"]*"|'[^']*'|[^>])*>`)
	attribute  = regexp.MustCompile(`([\w:-]+)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))`)
	// candidate matches an address in a srcset, which may contain commas, and its width or density.
	candidate = regexp.MustCompile(`([^\s,](?:\S*[^\s,])?)([^,]*)`)
)

// mapLinks returns HTML in which change has replaced the address of each picture and link.
func mapLinks(page string, change func(tag, address string) string) string {
	return replace(linkingTag, page, func(tag []string) string {
		name := strings.ToLower(tag[1])
		if name == "" {
			return tag[0]
		}
		return replace(attribute, tag[0], func(match []string) string {
			old := html.UnescapeString(match[2] + match[3] + match[4])
			value := old
			switch strings.ToLower(match[1]) {
			case "src", "href":
				value = change(name, old)
			case "srcset":
				value = replace(candidate, old, func(c []string) string { return change(name, c[1]) + c[2] })
			}
			if value == old {
				return match[0]
			}
			return match[1] + `="` + html.EscapeString(value) + `"`
		})
	})
}

func replace(pattern *regexp.Regexp, text string, with func(match []string) string) string {
	return pattern.ReplaceAllStringFunc(text, func(whole string) string { return with(pattern.FindStringSubmatch(whole)) })
}

// target returns the path to which a link leads from a folder, or "" if it is not relative.
func target(folder, link string) string {
	address, err := url.Parse(link)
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
		mapLinks(page.String(), func(_, address string) string {
			if picture := target(path.Dir(name), address); pictureType(picture) != "" {
				l.addPicture(picture, name)
				l.Links[target("", address)] = picture
			}
			return address
		})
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
	return mapLinks(page, func(tag, address string) string {
		name := target(folder, address)
		if pictures[name] == nil || tag == "a" {
			return address
		}
		return "data:" + pictureType(name) + ";base64," + base64.StdEncoding.EncodeToString(pictures[name])
	})
}
