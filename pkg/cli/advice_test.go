//go:build !windows

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestAdviceNamesTheInstalledProgram: a reader who has installed faultline has no
// clone, so "go run ." would not work.
func TestAdviceNamesTheInstalledProgram(t *testing.T) {
	sample.Slow(t)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	saved := filepath.Join(t.TempDir(), "run.json")
	calls := [][]string{{"run"}, {"zoo", "raft/votes-twice"}, {"zoo", "nonsense"}, {"play", "raft"}, {"replay", saved}}
	said(t, 0, "zoo", "raft/votes-twice", "--save", saved)
	for _, verb := range newRoot().Commands() {
		if !verb.Hidden {
			calls = append(calls, []string{verb.Name(), "--help"})
		}
	}
	for _, args := range calls {
		cmd := exec.Command(self, args...)
		cmd.Args[0], cmd.Env, cmd.Stdin = "faultline", append(os.Environ(), asCommand+"=1"), strings.NewReader("help\n")
		out, _ := cmd.CombinedOutput() // some of them fail, and give advice then
		if text := string(out); strings.Contains(text, "go run") || !strings.Contains(text, "faultline") {
			t.Errorf("%v:\n%s", args, out)
		}
	}
}
