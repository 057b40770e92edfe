package frontend

import (
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/evanw/esbuild/pkg/api"
)

// virtual returns a plugin for the imports that match a pattern. The function load returns
// their content. It gets a relative import such as "script:./name.js" as a path below [Dir].
func virtual(name, pattern string, loader api.Loader, load func(path string) (string, error)) api.Plugin {
	return api.Plugin{Name: name, Setup: func(build api.PluginBuild) {
		build.OnResolve(api.OnResolveOptions{Filter: pattern}, func(args api.OnResolveArgs) (_ api.OnResolveResult, err error) {
			path := strings.TrimPrefix(args.Path, name+":")
			if strings.HasPrefix(path, ".") {
				path, err = filepath.Rel(build.InitialOptions.AbsWorkingDir, filepath.Join(args.ResolveDir, path))
			}
			return api.OnResolveResult{Path: path, Namespace: name}, err
		})
		build.OnLoad(api.OnLoadOptions{Filter: ".", Namespace: name}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
			content, err := load(args.Path)
			return api.OnLoadResult{Contents: &content, Loader: loader}, err
		})
	}}
}

// scriptPlugin makes "script:./name.js" the text of that module as a classic script.
func (b Bundler) scriptPlugin() api.Plugin {
	return virtual("script", "^script:", api.LoaderText, func(path string) (string, error) {
		script, err := b.Script(filepath.ToSlash(path))
		return string(script), err
	})
}

// es5Plugin makes "es5:./name.js" the text of that module as [Bundler.ES5] returns it.
func (b Bundler) es5Plugin() api.Plugin {
	return virtual("es5", "^es5:", api.LoaderText, func(path string) (string, error) {
		script, err := b.ES5(filepath.ToSlash(path))
		return string(script), err
	})
}

// stylePlugin makes "style:./name.css" the text of that style sheet, with all that it imports.
func (b Bundler) stylePlugin() api.Plugin {
	return virtual("style", "^style:", api.LoaderText, func(path string) (string, error) {
		style, err := b.Module(filepath.ToSlash(path))
		return string(style), err
	})
}

// supportPlugin provides "go:wasm_exec.js".
func (b Bundler) supportPlugin() api.Plugin {
	return virtual("go", `^go:wasm_exec\.js$`, api.LoaderJS, func(string) (string, error) {
		if b.Support == nil {
			return "", errors.New("this page runs no Go programs, so it has no wasm_exec.js")
		}
		return string(b.Support), nil
	})
}

// pakoPlugin provides "pako/browser/inflate", which must never come from node_modules.
func (b Bundler) pakoPlugin() api.Plugin {
	return virtual("pako", "^pako/browser/inflate$", api.LoaderJS, func(string) (string, error) {
		if b.Pako == nil {
			return "export const ungzip = undefined;", nil
		}
		return string(b.Pako), nil
	})
}

// sharedPackages collects the imports of JupyterLab's packages. A bundle must use the
// instances of the running JupyterLab, which hosts/lab/remoteEntry.js provides.
type sharedPackages struct {
	mutex sync.Mutex // esbuild loads files in parallel
	names []string
}

func (s *sharedPackages) plugin() api.Plugin {
	return virtual("shared", "^@(jupyterlab|jupyterlite|lumino)/", api.LoaderJS, func(name string) (string, error) {
		s.mutex.Lock()
		defer s.mutex.Unlock()
		s.names = append(s.names, name)
		return fmt.Sprintf("module.exports = faultlineShared.modules[%q];", name), nil
	})
}

// preamble returns the statement that loads the packages before the bundle uses them.
func (s *sharedPackages) preamble() []byte {
	if len(s.names) == 0 {
		return nil
	}
	slices.Sort(s.names)
	names, _ := json.Marshal(s.names) // strings cannot fail
	return fmt.Appendf(nil, "await faultlineShared.load(%s);\n", names)
}

// Inputs is the set of files that a [Bundler] has read.
type Inputs struct {
	mutex sync.Mutex // esbuild loads files in parallel
	paths []string
}

// Paths returns the files' paths below [Dir], in lexical order.
func (in *Inputs) Paths() []string {
	return slices.Compact(slices.Sorted(slices.Values(in.paths)))
}

func (in *Inputs) plugin() api.Plugin {
	return api.Plugin{Name: "inputs", Setup: func(build api.PluginBuild) {
		build.OnLoad(api.OnLoadOptions{Filter: ".", Namespace: "file"}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
			path, err := filepath.Rel(build.InitialOptions.AbsWorkingDir, args.Path)
			in.mutex.Lock()
			defer in.mutex.Unlock()
			in.paths = append(in.paths, filepath.ToSlash(path))
			return api.OnLoadResult{}, err // without contents, esbuild loads the file as usual
		})
	}}
}
