package setup

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

// absoluteHead matches the two ways in which pip and uv name the interpreter of a script.
var absoluteHead = regexp.MustCompile(`\A#!(/bin/sh\n'''exec' .*\n' '''|.*/bin/python[^/\n]*)\n`)

// relativeHead runs a script with the Python beside it. To Python, these lines are a string.
const relativeHead = `#!/bin/sh
''':'
self=$0
if [ -L "$self" ]; then self=$(realpath -- "$self"); fi
exec "$(dirname -- "$self")/python" "$0" "$@"
'''
`

// activation matches the line in which a shell's activate script names the environment.
var activation = regexp.MustCompile(`(?m)^([ \t]*(?:(?:export )?VIRTUAL_ENV=|(?:setenv|set -gx) VIRTUAL_ENV )).*$`)

// relocateScripts makes the environment's scripts work in the place where it is now.
// Nothing else in it depends on its path, so a clone can be moved without a network.
// uv's relocatable environments would not cover the scripts that pip or an earlier release has written.
func (h Home) relocateScripts() error {
	dir := filepath.Join(h.Venv(), "bin")
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if !entry.Type().IsRegular() {
			continue
		}
		path := filepath.Join(dir, entry.Name())
		old, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		script, mode := absoluteHead.ReplaceAllLiteral(old, []byte(relativeHead)), os.FileMode(0o755)
		if strings.HasPrefix(entry.Name(), "activate") {
			place := strings.ReplaceAll(terminal.Quote(h.listable(h.Venv())), "$", "$$")
			script, mode = activation.ReplaceAll(old, []byte("${1}"+place)), 0o644
		}
		if bytes.Equal(script, old) {
			continue
		}
		if err := atomicfile.Write(path, script, mode); err != nil {
			return err
		}
	}
	return nil
}
