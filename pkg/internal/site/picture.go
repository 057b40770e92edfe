package site

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
)

// forLite returns a picture in a form that JupyterLite can show in a notebook's text. It passes an
// SVG to btoa, which damages or refuses anything but ASCII, so other characters become references.
func forLite(name string, data []byte) (written []byte) {
	if !strings.EqualFold(path.Ext(name), ".svg") || !utf8.Valid(data) {
		return data
	}
	for _, r := range string(bytes.TrimPrefix(data, []byte("\ufeff"))) {
		if r < utf8.RuneSelf {
			written = append(written, byte(r))
		} else {
			written = fmt.Appendf(written, "&#%d;", r)
		}
	}
	return written
}

// writeBesideLab also puts each picture where its link leads from the lab's page. The browser
// asks for it there before JupyterLite has resolved the link from the notebook's folder.
func writeBesideLab(dir string, list *handout.List) error {
	for link, name := range list.Links {
		data, isPublished := list.Pictures[name]
		if asked := path.Join("lab", link); isPublished && fs.ValidPath(asked) {
			if err := write(filepath.Join(dir, asked), data); err != nil {
				return err
			}
		}
	}
	return nil
}
