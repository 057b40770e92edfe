package setup

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// pipConfig holds the settings of `pip install` by name. uv does not read them, and pip
// cannot be asked for them, since the machine may have none. Values may contain passwords.
type pipConfig map[string]string

// readPipConfig returns the settings that the pip of a Python with this prefix would have.
func readPipConfig(prefix string) pipConfig {
	sections := map[string]pipConfig{"global": {}, "install": {}}
	for _, path := range pipFiles(prefix) {
		text, _ := os.ReadFile(path) // Most of them do not exist.
		readSections(string(text), sections)
	}
	config := sections["global"]
	maps.Copy(config, sections["install"])
	for _, entry := range os.Environ() {
		if name, value, _ := strings.Cut(entry, "="); strings.HasPrefix(name, "PIP_") && value != "" {
			config[pipName(strings.TrimPrefix(name, "PIP_"))] = value
		}
	}
	maps.DeleteFunc(config, func(_, value string) bool { return value == "" })
	return config
}

// pipFiles lists pip's files of settings. A later one overrides an earlier one.
func pipFiles(prefix string) (paths []string) {
	home, named := os.Getenv("HOME"), os.Getenv("PIP_CONFIG_FILE")
	if named == os.DevNull {
		return nil
	}
	var dirs []string
	for _, dir := range filepath.SplitList(cmp.Or(os.Getenv("XDG_CONFIG_DIRS"), "/etc/xdg")) {
		dirs = append(dirs, dir+"/pip")
	}
	dirs = append(dirs, "/etc")
	user := cmp.Or(os.Getenv("XDG_CONFIG_HOME"), home+"/.config") + "/pip"
	if runtime.GOOS == "darwin" {
		const support = "/Library/Application Support/pip"
		dirs, user = []string{"/opt/homebrew/share/pip", support}, home+"/.config/pip"
		if exists(home + support) {
			user = home + support
		}
	}
	if !exists(named) {
		dirs = append(dirs, home+"/.pip", user)
	}
	if prefix != "" {
		dirs = append(dirs, prefix)
	}
	for _, dir := range dirs {
		paths = append(paths, filepath.Join(dir, "pip.conf"))
	}
	return append(paths, named)
}

// readSections adds the settings of an INI file to the given sections, and skips its other sections.
func readSections(text string, sections map[string]pipConfig) {
	var section pipConfig
	name, nameIndent := "", 0
	for whole := range strings.Lines(text) {
		line := strings.TrimSpace(whole)
		indent, separator := strings.Index(whole, line), strings.IndexAny(line, "=:")
		switch {
		case line == "" || line[0] == '#' || line[0] == ';':
		case name != "" && indent > nameIndent: // The value continues.
			section[name] = strings.TrimSpace(section[name] + "\n" + line)
		case line[0] == '[':
			title, _, _ := strings.Cut(line[1:], "]")
			section, name = sections[title], ""
		case section != nil && separator > 0:
			name, nameIndent = pipName(line[:separator]), indent
			section[name] = strings.TrimSpace(line[separator+1:])
		}
	}
}

func pipName(written string) string {
	return strings.ReplaceAll(strings.ToLower(strings.Trim(written, " \t-")), "_", "-")
}

// pipVariables maps pip's settings to the variables of uv, curl and wget. Settings without
// any have no effect on set-up, or are overridden by [Home.pip] and [Home.pipEnv].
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
		case !known, name == "find-links" && strings.ContainsAny(value, ", \t\n"): // pip and uv split lists differently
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
