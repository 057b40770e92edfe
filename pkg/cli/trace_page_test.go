package cli

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
)

// played returns the recording in the page that a command writes.
func played(t *testing.T, command string) (r cluster.Recording) {
	t.Helper()
	_, data, _ := strings.Cut(mustCall(t, strings.Fields(command+" --format html")...), `id="recording">`)
	if err := json.NewDecoder(strings.NewReader(data)).Decode(&r); err != nil {
		t.Fatalf("%s: the page has no recording: %v", command, err)
	}
	return r
}

func TestPagesPlayTheSelection(t *testing.T) {
	r := played(t, "trace retransmit --from 100ms --to 300ms")
	if first, last := r.Frames[1].At, r.Frames[len(r.Frames)-1].At; r.Frames[0].Kind != "earlier" || first < 100*time.Millisecond || last > 300*time.Millisecond {
		t.Errorf("it begins with %q, and shows %v to %v", r.Texts[r.Frames[0].Text], first, last)
	}
	r = played(t, "trace retransmit --set operations=3000")
	if len(r.Frames) > pageEvents || r.Frames[0].At != 0 || !strings.Contains(strings.Join(r.Notes, " "), "later events are left out") {
		t.Errorf("a long run has %d frames, and the notes %q", len(r.Frames), r.Notes)
	}
	if short := played(t, "trace retransmit --limit 10"); len(short.Frames) > 10 {
		t.Errorf("--limit 10 shows %d frames", len(short.Frames))
	}
}

func TestZooPageOpensAtTheViolation(t *testing.T) {
	for _, flags := range []string{"", " --short"} {
		r := played(t, "zoo raft/votes-twice"+flags)
		if r.Failure == nil || r.Open != r.Failure.Frame || r.Frames[r.Open].At > r.Failure.At || r.Failure.Text == "" {
			t.Fatalf("%q: it opens at frame %d, and the failure is %+v", flags, r.Open, r.Failure)
		}
		if !slices.ContainsFunc(r.Rows, func(row fields.Row) bool { return strings.EqualFold(row.Name, "term") }) {
			t.Errorf("%q: the page shows no term, only %v", flags, r.Rows[:min(len(r.Rows), 30)])
		}
	}
}
