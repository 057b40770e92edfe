package frontend

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"path"

	"github.com/evanw/esbuild/pkg/api"
)

// oldest has the oldest supported version of each browser. ESLint reads the same file.
//
//go:embed oldest.json
var oldest string

// engines returns the browsers for which esbuild rewrites scripts and styles.
func engines() ([]api.Engine, error) {
	var versions struct{ Chrome, Firefox, Safari json.Number }
	if err := json.Unmarshal([]byte(oldest), &versions); err != nil {
		return nil, fmt.Errorf("oldest.json: %w", err)
	}
	return []api.Engine{
		{Name: api.EngineChrome, Version: versions.Chrome.String()},
		{Name: api.EngineFirefox, Version: versions.Firefox.String()},
		{Name: api.EngineSafari, Version: versions.Safari.String()},
		{Name: api.EngineIOS, Version: versions.Safari.String()},
	}, nil
}

// oldestPlugin provides the versions to scripts, as "go:oldest.json".
func oldestPlugin() api.Plugin {
	return virtual("oldest", `^go:oldest\.json$`, api.LoaderJSON, func(string) (string, error) { return oldest, nil })
}

// ES5 returns an entry and all that it imports as one classic script that even unsupported
// browsers can parse. Syntax that esbuild cannot rewrite, such as const, is an error.
func (b Bundler) ES5(entry string) ([]byte, error) {
	files, err := b.build(api.BuildOptions{EntryPoints: []string{entry}, Format: api.FormatIIFE, Target: api.ES5})
	return files[path.Base(entry)], err
}
