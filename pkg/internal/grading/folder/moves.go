package folder

import (
	"fmt"
	"os"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

const scriptHead = `#!/bin/sh
# These moves put each file into the folder of its assignment. They are proposals: check them,
# run this script, and run the class command again. Nothing is overwritten or deleted.
set -eu
cd "$(dirname "$0")"

# place COMMAND FROM TO moves or copies a file or folder, unless its new path is taken.
place() {
	if [ ! -e "$2" ]; then
		return
	elif [ -e "$3" ] || [ -L "$3" ]; then
		printf '%s stays, because %s exists already\n' "$2" "$3" >&2
	else
		mkdir -p "$(dirname "$3")"
		"$1" "$2" "$3"
	fi
}

`

// ProposeMoves writes the script with some moves. Without any, it removes an earlier one.
func (f Folder) ProposeMoves(moves []collect.Move) error {
	if moves == nil {
		if old, err := os.ReadFile(f.Path(MovesFile)); err == nil && strings.HasPrefix(string(old), scriptHead) {
			return os.Remove(f.Path(MovesFile))
		}
		return nil
	}
	var script, unclear strings.Builder
	script.WriteString(scriptHead)
	for _, m := range moves {
		for i, to := range m.To {
			command := "cp" // the file holds work on several exercises
			if i == len(m.To)-1 {
				command = "mv"
			}
			fmt.Fprintf(&script, "place %s %s %s\n", command, terminal.Quote(m.From), terminal.Quote(to))
		}
		if m.To == nil {
			fmt.Fprintf(&unclear, "#   %s\n", sandbox.Shown(m.From+": "+m.Why)) // a line break would end the comment
		}
	}
	if unclear.Len() > 0 {
		fmt.Fprintf(&script, "\n# Move each of these into the folder of its assignment, or out of %s/:\n%s", In, &unclear)
	}
	return write(f.Path(MovesFile), []byte(script.String()))
}
