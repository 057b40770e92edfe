package editor

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

func TestKeysAreTranslatedEvenInPieces(t *testing.T) {
	const typed, want = "é\x1b[1~OH\x1bOF\x1b[1;3C\x1b[3~\x1bOA", "é\x1b[HOH\x1b[F\x1b[1;3C\x1b[3~\x1b[A"
	for _, in := range []io.Reader{strings.NewReader(typed), iotest.OneByteReader(strings.NewReader(typed))} {
		if got, err := io.ReadAll(&keyReader{in: in}); err != nil || string(got) != want {
			t.Errorf("got %q and %v, want %q", got, err, want)
		}
	}
}
