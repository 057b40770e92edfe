package reader

import (
	"context"
	"fmt"
	"html/template"
	"io"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/site/prebuilt"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// Pako returns the library with which old browsers decompress gzip. The first call downloads it
// from npm. If that fails, Pako writes a warning to out and returns nil.
func Pako(ctx context.Context, h setup.Home, out io.Writer) []byte {
	files, err := h.PinnedFiles(ctx, "pkg/internal/site/reader/pako.json")
	if err != nil {
		fmt.Fprintln(out, "Safari before 16.4 and Firefox before 113 will not run the experiments, because they need pako:", err)
	}
	return files["pako_inflate.esm.min.mjs"]
}

// writeScripts bundles the scripts and the style of the pages. The scripts go into a folder whose
// name depends on their content, and the style goes into each page.
func (w *writer) writeScripts(ctx context.Context) error {
	bundler, err := prebuilt.Bundler(ctx, w.Home, w.Pako)
	if err != nil {
		return err
	}
	style, err := bundler.Module("hosts/pages/page.css")
	if err != nil {
		return err
	}
	scripts, err := bundler.Modules("hosts/pages/page.js", "hosts/pages/search.js", "hosts/pages/home.js")
	if err != nil {
		return err
	}
	if scripts["browser.js"], err = web.Scripts.ReadFile("browser.js"); err != nil {
		return err
	}
	w.common.Style, w.common.Scripts = template.CSS(style), folder+"/scripts/"+scripts.Version()+"/"
	return scripts.Write(filepath.Join(w.dir, filepath.FromSlash(w.common.Scripts)))
}
