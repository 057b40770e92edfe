package handout

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// ManualIndex is the manual's first page.
const ManualIndex = "docs/README.md"

// parts are the folders that a class gets. The others give away results and solutions.
// Package main must embed them.
var parts = []struct{ folder, title string }{
	{"docs/learn", "Taking the course"},
	{"docs/library", "Using the Go packages"},
	{"docs/reference", "Reference"},
}

// ManualFile is a page in Markdown, or a picture.
type ManualFile struct {
	Path  string // from the root of the clone
	Title string // empty for a picture
	Data  []byte
}

// Manual returns an index, the pages for a class in the order of that index, and the pictures
// that they show. It returns nothing if the clone has no such pages. The function has reports
// whether the class gets a file from elsewhere, and links to files that it lacks become plain text.
func Manual(clone fs.FS, has func(path string) bool) ([]ManualFile, error) {
	var pages, pictures []ManualFile
	index := "# The manual\n\nThese pages explain how to use Faultline. The lessons themselves are notebooks.\n"
	for _, part := range parts {
		found, err := readPages(clone, part.folder)
		if err != nil {
			return nil, err
		}
		if len(found) > 0 {
			index += "\n## " + part.title + "\n\n"
		}
		for _, page := range found {
			index += fmt.Sprintf("- [%s](%s)\n", page.Title, address(strings.TrimPrefix(page.Path, "docs/")))
		}
		pages = append(pages, found...)
	}
	if len(pages) == 0 {
		return nil, nil
	}
	pages = slices.Insert(pages, 0, ManualFile{ManualIndex, "The manual", []byte(index)})
	for i, page := range pages {
		pages[i].Data = KeepLinks(page.Path, page.Data, func(link Link) bool {
			isTarget := func(f ManualFile) bool { return f.Path == link.Path }
			switch {
			case slices.ContainsFunc(pages, isTarget) || slices.ContainsFunc(pictures, isTarget):
				return true
			case !link.IsPicture:
				return has(link.Path)
			}
			data, err := fs.ReadFile(clone, link.Path)
			if err == nil {
				pictures = append(pictures, ManualFile{Path: link.Path, Data: data})
			}
			return err == nil
		})
	}
	return append(pages, pictures...), nil
}

// readPages returns a folder's pages in the order in which the clone's index links to them.
// Pages that it does not link to come last.
func readPages(clone fs.FS, folder string) (pages []ManualFile, err error) {
	names, _ := fs.Glob(clone, folder+"/[^.]*.md") // the pattern is valid
	for _, name := range names {
		data, err := fs.ReadFile(clone, name)
		if err != nil {
			return nil, err
		}
		title := append(Headings(data), strings.TrimSuffix(path.Base(name), ".md"))[0]
		pages = append(pages, ManualFile{name, title, data})
	}
	index, _ := fs.ReadFile(clone, ManualIndex) // without it, the order is that of the names
	links := Links(ManualIndex, index)
	place := func(page ManualFile) int {
		if i := slices.IndexFunc(links, func(link Link) bool { return link.Path == page.Path }); i >= 0 {
			return i
		}
		return len(links)
	}
	slices.SortStableFunc(pages, func(a, b ManualFile) int { return cmp.Compare(place(a), place(b)) })
	return pages, nil
}
