package sandbox

import (
	"bytes"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestGuestsHaveNoJudge looks for names and sentences in compiled submissions. The
// package of 10c imports that of 10a.
func TestGuestsHaveNoJudge(t *testing.T) {
	sample.Slow(t)
	const path = exercisePackages + "raftrecovery"
	w := workshop(t)
	if err := w.Warm(t.Context(), path); err != nil {
		t.Fatal(err)
	}
	code := edited(t, []string{imports, imports + `"` + path + "\"\n", start, "_ = raftrecovery.Applied{}\n" + start})
	wasm, err := w.Build(t.Context(), Source{Code: []byte(code), Roles: tally.Roles, Package: path})
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]bool{"sim.(*World).": false, "10a-raft-election": false, "raftelection.RequestVote": true} {
		if got := bytes.Contains(wasm, []byte(text)); got != want {
			t.Errorf("%q is in the program: %v", text, got)
		}
	}
}
