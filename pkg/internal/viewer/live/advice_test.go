package live

import (
	"strings"
	"testing"
)

func TestAdviceMakesRoomInAPicture(t *testing.T) {
	got := ForDebugger.BelowSVG(`<svg xmlns="x" width="720" height="400" viewBox="0 -30 540 300" role="img"><g/></svg>`)
	const want = `<svg xmlns="x" width="720" height="438" viewBox="0 -30 540 328.5" role="img"><g/><switch><g transform="translate(0 270) scale(0.75)"`
	if !strings.HasPrefix(got, want) || !strings.HasSuffix(got, "</switch></svg>") {
		t.Errorf("got  %s\nwant %s…", got, want)
	}
	for _, foreign := range []string{"", `<svg width="100%"></svg>`, `</svg><svg width="`} {
		if got := ForDebugger.BelowSVG(foreign); got != foreign {
			t.Errorf("%q has become %q", foreign, got)
		}
	}
}
