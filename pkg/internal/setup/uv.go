package setup

import (
	"context"
	"errors"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// uvWheel is the installer uv, which downloads in parallel and takes a fraction of pip's time.
const uvWheel = "uv==0.13.8"

// installWithUV has pip fetch uv, and uv install the packages. uv does not read pip's
// settings, so it is used only if all of them can be passed on.
func (h Home) installWithUV(ctx context.Context, py python, what []string) error {
	interpreter := py.path
	settings, err := h.pipSettings(ctx, interpreter)
	if err != nil { // Debian's Python has no pip outside of environments.
		interpreter = h.Python()
		if err = h.addPip(ctx, py); err == nil {
			settings, err = h.pipSettings(ctx, interpreter)
		}
	}
	if err != nil {
		return err
	}
	env, ok := uvSettings(settings)
	if !ok {
		return errors.New("pip has a setting that uv would ignore")
	}
	dir := filepath.Join(h.Venv(), "installer")
	uv := filepath.Join(dir, "bin", "uv")
	if !exists(uv) {
		if err := h.pip(ctx, interpreter, dir, uvWheel, "--only-binary=:all:"); err != nil {
			return err
		}
	}
	// The user's own settings for uv are meant for other projects.
	only := slices.DeleteFunc(h.pipEnv(), func(entry string) bool { return strings.HasPrefix(entry, "UV_") })
	_, err = h.run(ctx, command{dir: h.Root, only: only, env: env,
		argv: slices.Concat([]string{uv, "pip", "install", "--no-config", "--python", h.listable(h.Python()), newPip}, what)})
	return err
}

// pipSettings returns what `pip config list` prints. That is not logged, since an
// index's address may contain a password.
func (h Home) pipSettings(ctx context.Context, interpreter string) (string, error) {
	cmd := exec.CommandContext(ctx, interpreter, "-m", "pip", "config", "list")
	// These settings also apply to this command, where "user" would hide all files but the user's.
	cmd.Dir, cmd.Env = h.Root, append(h.pipEnv(), "PIP_USER=0", "PIP_QUIET=0", "PIP_VERBOSE=0")
	list, err := cmd.Output()
	return string(list), err
}

// uvNames maps pip's settings to uv's variables. Settings that map to "" have no
// effect on set-up, or are overridden by [Home.pip] and [Home.pipEnv].
var uvNames = map[string]string{
	"index-url": "UV_DEFAULT_INDEX", "find-links": "UV_FIND_LINKS", "cert": "SSL_CERT_FILE", "cache-dir": "UV_CACHE_DIR",
	"no-cache-dir": "UV_NO_CACHE", "timeout": "UV_HTTP_TIMEOUT", "default-timeout": "UV_HTTP_TIMEOUT",

	"target": "", "prefix": "", "root": "", "user": "", "require-virtualenv": "", "no-deps": "", "dry-run": "", "retries": "", "no-input": "",
	"break-system-packages": "", "disable-pip-version-check": "", "root-user-action": "", "progress-bar": "", "quiet": "", "verbose": "", "config-file": "",
}

// pipSetting is a line of `pip config list`. Values with spaces, commas or escapes may be lists, and are left to pip.
var pipSetting = regexp.MustCompile(`^([^.]+)\.([\w-]+)='([^\\\s,]*)'$`)

// uvSettings returns the variables that give uv the settings in the output of
// `pip config list`. It reports false if one of them has no exact counterpart.
func uvSettings(list string) (env []string, ok bool) {
	bySection := map[string][]string{}
	for line := range strings.Lines(list) {
		m := pipSetting.FindStringSubmatch(strings.TrimSpace(line))
		if m == nil {
			return nil, false
		}
		section, value := m[1], m[3]
		name, known := uvNames[m[2]]
		switch {
		case section != "global" && section != "install" && section != ":env:", value == "":
			continue
		case !known:
			return nil, false
		case name == "":
			continue
		case strings.HasPrefix(value, "~"): // only pip expands it
			return nil, false
		case name == "UV_CACHE_DIR":
			value = filepath.Join(value, "uv")
		case name == "UV_NO_CACHE": // pip turns its cache off for any value
			value = "1"
		}
		bySection[section] = append(bySection[section], name+"="+value)
	}
	return slices.Concat(bySection["global"], bySection["install"], bySection[":env:"]), true // a later entry wins
}
