package setup

import (
	_ "embed"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
)

const (
	// instructorConfig is a folder of settings for instructors alone.
	instructorConfig = "share/faultline/instructor"

	// modules is a folder of Python packages that JupyterLab has before the
	// installed ones: the server's part of an exercise's buttons, and exporters.
	// nbconvert takes the first exporter of a name, so HTML, PDF and Markdown are ours: its
	// own PDF needs LaTeX, its HTML cuts pictures on paper, and none marks outputs that are out of date.
	modules = "share/faultline/modules"
)

//go:embed export/faultline_export.py
var exportProgram string

//go:embed server/faultline_page.py
var pageServer string

//go:embed export/index.html.j2
var exportTemplate string

// exportCharts is generated from pkg/internal/viewer/web/src/hosts/standalone/export.js.
//
//go:embed export/charts.js
var exportCharts string

// settings are files of the environment, by path below it. JupyterLab is told
// not to fetch news or look for newer versions: nothing of ours reaches for
// the network once set up. Go is the default kernel, so the launcher offers it first.
// Code cells show line numbers, because errors cite them;
// these are defaults, which a user's own settings replace. The menus offer only what works with Go and without
// a network (TestMenusOfTheLab); `jupyter nbconvert` does not read these settings, and keeps all its formats.
// JupyterLab asks whether to sanitize an export only if notebookVersion is at least 2.18, and our exporter
// ignores the answer. nbgrader is told what an empty solution is in Go, where a
// comment alone does not compile; its tools in JupyterLab's window are hidden,
// unless instructorConfig is among Jupyter's folders of settings.
var settings = map[string]string{
	"etc/jupyter/labconfig/page_config.json": `{"notebookVersion": "[2, 17, 0]", "disabledExtensions": {
  "@jupyter-notebook/lab-extension": true,
  "@jupyter/nbgrader": true,
  "@jupyterlab/apputils-extension:announcements": true,
  "@jupyterlab/debugger-extension": true,
  "@jupyterlab/extensionmanager-extension": true,
  "@jupyterlab/help-extension:jupyter-forum": true,
  "@jupyterlab/help-extension:resources": true,
  "@jupyterlab/pluginmanager-extension": true,
  "@jupyterlab/workspaces-extension": true
}}
`,
	instructorConfig + "/labconfig/page_config.json": `{"disabledExtensions": {"@jupyter/nbgrader": false}}
`,
	"etc/jupyter/jupyter_lab_config.json": `{
  "LabApp": {"news_url": null, "check_for_updates_class": "jupyterlab.handlers.announcements.NeverCheckForUpdate", "extension_manager": "readonly"},
  "MultiKernelManager": {"default_kernel_name": "` + KernelName + `"},
  "ScriptExporter": {"enabled": false},
  "SlidesExporter": {"enabled": false},
  "LatexExporter": {"enabled": false},
  "RSTExporter": {"enabled": false},
  "ASCIIDocExporter": {"enabled": false},
  "WebHTMLExporter": {"enabled": false},
  "WebPDFExporter": {"enabled": false},
  "QtPDFExporter": {"enabled": false},
  "QtPNGExporter": {"enabled": false}
}
`,
	"etc/jupyter/jupyter_server_config.d/faultline.json": `{"ServerApp": {"jpserver_extensions": {"faultline_page": true}}}
`,
	"share/jupyter/lab/settings/overrides.json": `{
  "@jupyterlab/apputils-extension:notification": {"fetchNews": "false", "checkForUpdates": false},
  "@jupyterlab/mainmenu-extension:plugin": {"menus": [
    {"id": "jp-mainmenu-view", "items": [{"type": "submenu", "submenu": {"id": "jp-mainmenu-codefold"}, "disabled": true}]},
    {"id": "jp-mainmenu-settings", "items": [{"type": "submenu", "submenu": {"id": "jp-mainmenu-settings-language"}, "disabled": true}]}
  ]},
  "@jupyterlab/notebook-extension:tracker": {"codeCellConfig": {"lineNumbers": true}}
}
`,
	"etc/jupyter/nbgrader_config.py": `c = get_config()
c.ClearSolutions.code_stub = {"go": "panic(\"not implemented\")"}
`,
	modules + "/faultline_page.py":   pageServer,
	modules + "/faultline_export.py": exportProgram,
	modules + "/faultline_export.js": exportCharts,
	modules + "/faultline_export-1.dist-info/METADATA": `Metadata-Version: 2.1
Name: faultline-export
Version: 1
`,
	modules + "/faultline_export-1.dist-info/entry_points.txt": `[nbconvert.exporters]
html = faultline_export:PageExporter
pdf = faultline_export:PrintExporter
markdown = faultline_export:TextExporter
`,
	"share/jupyter/nbconvert/templates/faultline/index.html.j2": exportTemplate,
	"share/jupyter/nbconvert/templates/faultline/conf.json": `{"base_template": "lab", "mimetypes": {"text/html": true, "application/pdf": true}}
`,
}

// modulesFirst is a line that Python runs when it starts, whoever starts it. It also
// hides rfc3987_syntax, which takes seconds to import. jsonschema imports it if it can,
// to validate the format "iri", which none of Jupyter's schemas asks for.
const modulesFirst = "import sys; sys.path.insert(0, sys.prefix + '/" + modules + "'); sys.modules['rfc3987_syntax'] = None\n"

// settingsText is all settings as one text, for the step's key.
func settingsText() string {
	text := modulesFirst
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		text += name + "\n" + settings[name]
	}
	return text
}

func (h Home) writeSettings() error {
	for name, content := range settings {
		path := filepath.Join(h.Venv(), filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := atomicfile.Write(path, []byte(content), 0o644); err != nil {
			return err
		}
	}
	packages, err := fs.Glob(os.DirFS(h.Venv()), "lib/python3*/site-packages")
	for _, dir := range packages {
		err = errors.Join(err, atomicfile.Write(filepath.Join(h.Venv(), dir, "faultline.pth"), []byte(modulesFirst), 0o644))
	}
	return err
}
