package setup

import (
	"io"
	"os"

	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
)

// standIn takes the place of our program until set-up has built it for the first time, so
// that the lab can open before that. `kernel run` waits only for the kernel's program. Any
// other command waits for the real program, which replaces this file.
const standIn = standInHead + `building() { grep -qs "\"$1\":" "$` + setupVariable + `" && kill -0 $PPID 2>/dev/null; }
if [ "$1 $2" = "kernel run" ]; then
	while building gonb; do sleep 0.2; done
	if [ -x "${0%/*}/gonb" ]; then exec "${0%/*}/gonb" guard "$3"; fi
fi
if building faultline && [ -t 2 ]; then echo "This command will run as soon as set-up has built faultline." >&2; fi
while building faultline; do sleep 1; done
if ! head -c 99 "$0" | grep -q '^# A stand-in'; then exec "$0" "$@"; fi
echo "faultline: set-up has not built this program: run 'go run ./pkg/lab', which continues the set-up" >&2
exit 2
`

const standInHead = "#!/bin/sh\n# A stand-in for faultline.\n"

// buildsProgramLate reports whether the lab opens with the stand-in. The first build of our
// program is long, unless that is the program that is running, which only has to be linked again.
func (h Home) buildsProgramLate() bool { return bundle.Sources == nil && !h.isBuilt() }

// isBuilt reports whether some version of our program is in place, and not its stand-in.
func (h Home) isBuilt() bool {
	file, err := os.Open(h.Faultline())
	if err != nil {
		return false
	}
	defer file.Close()
	start, err := io.ReadAll(io.LimitReader(file, int64(len(standInHead))))
	return err == nil && string(start) != standInHead
}
