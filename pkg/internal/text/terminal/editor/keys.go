package editor

import (
	"io"
	"regexp"
	"strings"
)

// keyForms turns the sequences that tmux, rxvt and terminals in application mode send for Home,
// End and the arrow keys into those that package term knows.
var keyForms = strings.NewReplacer(
	"\x1b[1~", "\x1b[H", "\x1b[7~", "\x1b[H", "\x1bOH", "\x1b[H",
	"\x1b[4~", "\x1b[F", "\x1b[8~", "\x1b[F", "\x1bOF", "\x1b[F",
	"\x1bOA", "\x1b[A", "\x1bOB", "\x1b[B", "\x1bOC", "\x1b[C", "\x1bOD", "\x1b[D",
)

// unfinishedKey matches the beginning of such a sequence at the end of the input.
var unfinishedKey = regexp.MustCompile(`\x1b(O|\[[1478]?)?$`)

// keyReader applies keyForms to a stream, in which a sequence may arrive in pieces.
type keyReader struct {
	in          io.Reader
	ready, held string
}

func (r *keyReader) Read(p []byte) (int, error) {
	for r.ready == "" {
		n, err := r.in.Read(p)
		if n == 0 {
			return 0, err
		}
		text := r.held + string(p[:n])
		r.held = unfinishedKey.FindString(text)
		r.ready = keyForms.Replace(strings.TrimSuffix(text, r.held))
	}
	n := copy(p, r.ready)
	r.ready = r.ready[n:]
	return n, nil
}
