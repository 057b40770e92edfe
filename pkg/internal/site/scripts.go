package site

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/site/prebuilt"
	"github.com/faultline-go/faultline/pkg/internal/viewer/frontend"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// bundleScripts returns the scripts of the web version, and their folder below the site's root.
func bundleScripts(ctx context.Context, h setup.Home, pako []byte) (files frontend.Files, folder string, err error) {
	bundler, err := prebuilt.Bundler(ctx, h, pako)
	if err != nil {
		return nil, "", err
	}
	files, err = bundler.Modules("hosts/site/plugin.js", "hosts/site/kernels.js", "hosts/site/style.css")
	return files, "page/" + files.Version(), err
}

// addStartup adds the scripts to the lab's page that warn on a phone, and say why the lab does not
// start. JupyterLite's own script then loads nothing until they allow it.
func addStartup(h setup.Home, dir string) error {
	script, err := frontend.Bundler{Root: h.Root, Minify: true}.Script("hosts/site/startup.js")
	if err != nil {
		return err
	}
	check, err := web.Scripts.ReadFile("browser.js")
	if err != nil {
		return err
	}
	path := filepath.Join(dir, "lab", "index.html")
	html, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	const load, wait = "await import(", `await new Promise(start => addEventListener("faultline-start", start)); `
	if bytes.Count(html, []byte(load)) != 1 {
		return fmt.Errorf("%s does not load JupyterLite in the expected way", path)
	}
	html = bytes.Replace(html, []byte(load), []byte(wait+load), 1)
	scripts := fmt.Appendf(nil, "<script data-lab>%s</script><script>%s</script></head>", check, script)
	return write(path, bytes.Replace(html, []byte("</head>"), scripts, 1))
}
