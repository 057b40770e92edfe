package site

import (
	"bytes"
	"fmt"
	"path"
	"strings"
	"unicode/utf8"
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
