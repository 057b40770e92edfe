package site

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/publish/frontend"
	"github.com/faultline-go/faultline/pkg/internal/publish/prebuilt"
	"github.com/faultline-go/faultline/pkg/jupyter"
	"github.com/faultline-go/faultline/pkg/web"
)

// bundleScripts returns the scripts of the web version, and their folder below the site's root.
func bundleScripts(ctx context.Context, h jupyter.Home, pako []byte) (files frontend.Files, folder string, err error) {
	bundler, err := prebuilt.Bundler(ctx, h, pako)
	if err != nil {
		return nil, "", err
	}
	files, err = bundler.Modules("hosts/site/plugin.js", "hosts/site/kernels.js", "hosts/site/style.css")
	return files, "page/" + files.Version(), err
}

// explainFailedStart adds the scripts to the lab's page that say why it does not start.
func explainFailedStart(h jupyter.Home, dir string) error {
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
	scripts := fmt.Appendf(nil, "<script data-lab>%s</script><script>%s</script></head>", check, script)
	return write(path, bytes.Replace(html, []byte("</head>"), scripts, 1))
}
