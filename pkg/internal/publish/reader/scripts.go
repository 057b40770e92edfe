package reader

import (
	"context"
	"html/template"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/publish/prebuilt"
	"github.com/faultline-go/faultline/pkg/web"
)

// writeScripts bundles the scripts and the style of the pages. The scripts go into a folder whose
// name depends on their content, and the style goes into each page.
func (w *writer) writeScripts(ctx context.Context) error {
	bundler, err := prebuilt.Bundler(ctx, w.Home)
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
