package release

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func exists(dir, name string) bool {
	_, err := fs.Stat(os.DirFS(dir), name)
	return err == nil
}

// unlinkAbsent turns the links to files that the hand-out in dir lacks into plain text, in its
// READMEs and its notebooks. It also writes the copies from which reset restores those notebooks.
func unlinkAbsent(root, dir string, lessons []string, exercises []File) error {
	keep := func(link handout.Link) bool {
		isFile := path.Ext(link.Path) != "" || exists(root, link.Path) // unlike the formula a[i](x)
		return !isFile || exists(dir, link.Path)
	}
	for _, name := range []string{"README.md", "pkg/README.md"} {
		if !exists(dir, name) {
			continue
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		text = handout.KeepLinks(name, text, func(link handout.Link) bool { return exists(dir, link.Path) })
		if err := write(filepath.Join(dir, name), text, 0o644); err != nil {
			return err
		}
	}
	copies := map[string]string{}
	for _, name := range lessons {
		copies[name] = name
	}
	for _, f := range exercises {
		copies[f.Path] = path.Base(f.Path)
	}
	for name, blank := range copies {
		data, err := withLinks(dir, name, keep)
		if err != nil {
			return err
		}
		for _, to := range []string{name, path.Join(layout.Blank, blank)} {
			if err := write(filepath.Join(dir, to), data, 0o644); err != nil {
				return err
			}
		}
	}
	return nil
}

// withLinks returns a notebook with only the links that keep accepts.
func withLinks(dir, name string, keep func(handout.Link) bool) ([]byte, error) {
	data, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		return nil, err
	}
	n, err := notebook.Parse(data)
	if err != nil {
		return nil, err
	}
	for _, cell := range n.Cells {
		if cell.Type == notebook.Markdown {
			cell.Source = string(handout.KeepLinks(name, []byte(cell.Source), keep))
		}
	}
	return n.Bytes()
}
