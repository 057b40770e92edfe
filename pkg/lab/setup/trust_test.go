package setup

import (
	"os"
	"path/filepath"
	"testing"
)

func TestSignaturesOfEarlierVersionsAreRevokedOnce(t *testing.T) {
	h := Home{Root: t.TempDir()}
	signatures := filepath.Join(h.state(), "data", "nbsignatures.db")
	for _, step := range []struct {
		who     string
		written []string
		kept    bool
	}{
		{"an earlier version that was interrupted", []string{signatures}, false},
		{"the user", []string{signatures}, true},
		{"an earlier version, after a downgrade", []string{signatures, h.stamp("trust")}, false},
		{"the user again", []string{signatures}, true},
	} {
		for _, dir := range []string{h.stamps(), filepath.Dir(signatures)} {
			if err := os.MkdirAll(dir, 0o755); err != nil {
				t.Fatal(err)
			}
		}
		for _, path := range step.written {
			if err := os.WriteFile(path, nil, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if err := h.revokeOldSignatures(); err != nil || exists(signatures) != step.kept {
			t.Errorf("signatures by %s: kept is %v, want %v (%v)", step.who, exists(signatures), step.kept, err)
		}
	}
}
