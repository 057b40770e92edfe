package setup

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
)

// BuildLite writes JupyterLite, with our extension and no kernel, to the folder
// out. The folder from is JupyterLite's own input: jupyter-lite.json, and what
// readers find, in files. Both paths are absolute, and [Setup] has run.
func (h Home) BuildLite(ctx context.Context, from, out string) error {
	config, err := json.Marshal(map[string]any{"LiteBuildConfig": map[string]any{
		"output_dir": out, "apps": []string{"lab"}, "federated_extensions": []string{h.extensionDir()},
		"ignore_sys_prefix": true, "no_sourcemaps": true, "no_unused_shared_packages": true,
	}})
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(from, "jupyter_lite_config.json"), config, 0o644); err != nil {
		return err
	}
	if _, err := h.run(ctx, command{dir: from, only: h.JupyterEnv(), argv: isolated(h.Python(), "-m", "jupyterlite_core", "build")}); err != nil {
		return fmt.Errorf("JupyterLite could not be built (%w): the details are in %s", err, h.log())
	}
	return nil
}
