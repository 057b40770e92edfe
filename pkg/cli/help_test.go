package cli

import (
	"strings"
	"testing"
)

func TestHelpListsEveryCommandOnce(t *testing.T) {
	help, root := mustCall(t, "help"), newRoot()
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	for _, cmd := range root.Commands() {
		want := 1
		if cmd.Hidden {
			want = 0
		}
		if got := strings.Count(help, "\n  "+cmd.Name()+" "); got != want {
			t.Errorf("the help lists %s %d times, not %d: see helpSections", cmd.Name(), got, want)
		}
	}
	if _, after, _ := strings.Cut(help, "\nExperimenting:\n"); !strings.HasPrefix(after, "  run ") {
		t.Errorf("the commands for experiments do not begin with run:\n%s", help)
	}
}

func TestHelpLeavesOutEmptySections(t *testing.T) {
	var out strings.Builder
	if code := MainWith(Extension{}, []string{"help"}, &out, &out); code != 0 || strings.Contains(out.String(), "Teaching") || !strings.Contains(out.String(), "  zoo ") {
		t.Errorf("exit code %d:\n%s", code, &out)
	}
}
