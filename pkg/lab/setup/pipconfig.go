package setup

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// pipConfig holds the settings of `pip install` by name, which uv does not read. Values may contain passwords.
type pipConfig map[string]string

// foundPip is a pip and its settings. On a machine without any, argv is nil, and the settings are pip's variables.
type foundPip struct {
	argv   []string
	config pipConfig
}

// bundledPip runs ensurepip's wheel in place, which is quicker than installing it.
const bundledPip = `import ensurepip, pathlib, runpy, sys, sysconfig
for folder in filter(None, [ensurepip.__path__[0] + '/_bundled', sysconfig.get_config_var('WHEEL_PKG_DIR')]):
    sys.path[:0] = map(str, pathlib.Path(folder).glob('pip-*.whl'))
runpy.run_module('pip', run_name='__main__', alter_sys=True)`

// findPip returns the pip of py, which may be unsuitable or missing, or else that of the environment or of another Python.
func (h Home) findPip(ctx context.Context, py python) foundPip {
	for _, path := range append([]string{py.path, h.Python()}, pythonsInPath()...) {
		for _, args := range [][]string{{"-m", "pip"}, {"-c", bundledPip}} {
			cmd := pythonCommand(ctx, path, append(args, "config", "list")...)
			// The settings also apply to this command, where "user" would hide all files but the user's.
			cmd.Env = append(h.pipEnv(), "PIP_USER=0", "PIP_QUIET=0", "PIP_VERBOSE=0")
			if list, err := cmd.Output(); err == nil {
				return foundPip{isolated(path, args...), parsePipConfig(string(list))}
			}
		}
	}
	config := pipConfig{}
	for _, name := range []string{"index-url", "no-index", "proxy", "cert"} {
		if value := os.Getenv("PIP_" + strings.ToUpper(strings.ReplaceAll(name, "-", "_"))); value != "" {
			config[name] = value
		}
	}
	return foundPip{config: config}
}

// parsePipConfig reads the output of `pip config list`. Values keep Python's escapes.
func parsePipConfig(list string) pipConfig {
	config := pipConfig{}
	for _, section := range []string{"global", "install", ":env:"} { // A later one wins.
		for _, m := range regexp.MustCompile(`(?m)^`+section+`\.([\w-]+)=['"](.+)['"]$`).FindAllStringSubmatch(list, -1) {
			config[m[1]] = m[2]
		}
	}
	return config
}

// pipVariables maps pip's settings to the variables of uv, curl and wget. Settings without
// any have no effect on set-up, or are overridden by [Home.pipInstall] and [Home.pipEnv].
var pipVariables = map[string]string{
	"index-url": "UV_DEFAULT_INDEX", "find-links": "UV_FIND_LINKS", "cache-dir": "UV_CACHE_DIR",
	"no-cache-dir": "UV_NO_CACHE", "timeout": "UV_HTTP_TIMEOUT", "default-timeout": "UV_HTTP_TIMEOUT",
	"cert": "SSL_CERT_FILE CURL_CA_BUNDLE", "proxy": "HTTPS_PROXY https_proxy HTTP_PROXY http_proxy",

	"target": "", "prefix": "", "root": "", "user": "", "require-virtualenv": "", "no-deps": "", "dry-run": "", "retries": "", "no-input": "",
	"break-system-packages": "", "disable-pip-version-check": "", "root-user-action": "", "progress-bar": "", "quiet": "", "verbose": "", "config-file": "",
}

// variables returns the settings as variables for uv, curl and wget, and whether all of them have an exact counterpart.
func (c pipConfig) variables() (env []string, complete bool) {
	complete = true
	for _, name := range slices.Sorted(maps.Keys(c)) {
		value := c[name]
		if rest, ok := strings.CutPrefix(value, "~/"); ok {
			value = filepath.Join(os.Getenv("HOME"), rest)
		}
		variables, known := pipVariables[name]
		switch {
		case !known, strings.Contains(value, `\`), name == "find-links" && strings.ContainsAny(value, ", "): // pip and uv split lists differently
			complete = false
			continue
		case name == "cache-dir":
			value = filepath.Join(value, "uv")
		case name == "no-cache-dir": // pip turns its cache off for any value
			value = "1"
		}
		for variable := range strings.FieldsSeq(variables) {
			env = append(env, variable+"="+value)
		}
	}
	return env, complete
}
