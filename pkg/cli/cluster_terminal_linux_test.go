package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/pty"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

// typedIn returns the commands in the log of a student's session, with the up arrow as its keys.
func typedIn(t *testing.T, path string) []string {
	log, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	command := regexp.MustCompile(`(?m)^((partition|pay|send|balance|heal|kill|restart|chain)\b.*|\x1b\[A)$`)
	return command.FindAllString(strings.ReplaceAll(string(log), "^[", "\x1b"), -1)
}

// The session in console.txt had three errors, and output in the middle of a command.
func TestTheLaunchInATerminal(t *testing.T) {
	sample.Slow(t)
	p := pty.Open(t)
	cmd := newCluster()
	cmd.SetArgs([]string{"../../solutions/20c-wallet.ipynb"})
	cmd.SetIn(p.Device)
	cmd.SetOut(terminal.Filter(p.Device))
	cmd.SetErr(terminal.Filter(p.Device))
	ended := make(chan error, 1)
	go func() { ended <- cmd.ExecuteContext(t.Context()) }()
	p.See(`n4 status: shop's wallet`)
	opening := regexp.MustCompile(`(?s)Starting.*or quit\.`).FindString(p.Screen())
	if opening == "" || strings.Count(opening, "\n") > 6 {
		t.Errorf("the opening help is not short:\n%s", p.Screen())
	}

	p.Type("send 0 HashRate(50000)\rbala")
	p.See(`(?s)HashRate\(50000\)\n.*output: mined block[^\n]*\n> bala$`)
	p.Type("nce\rsend 0 HashRate(0)\r")
	for _, command := range typedIn(t, "testdata/console.txt") {
		p.Type(command + "\r")
	}
	p.See(`(?s)(\nn0 has \d+ blocks?, n1 has.*){2}`) // the up arrow has repeated chain
	p.See(`shop's wallet in group 1`)
	p.Type("kill Ann\rrestart ann\rhelp\rwait 1h\r")
	p.See(`(?s)n3 exited.*n3 status: Ann's wallet`)
	p.See(`chain 30`)
	p.Type("\x03")
	if err := <-ended; err != nil || !p.Echoes() {
		t.Errorf("Ctrl-C should end the wait and restore the terminal; the error is %v", err)
	}
	screen := p.Screen()
	if strings.Contains(screen, "error:") || regexp.MustCompile(`(?m)^>.*\ds n\d`).MatchString(screen) {
		t.Errorf("a command has failed, or output has landed in one:\n%s", screen)
	}
}

// A script gets the whole help, and neither a prompt nor escape sequences.
func TestTheLaunchInAScript(t *testing.T) {
	sample.Slow(t)
	out := clusterSession(t, "send 0 MineNow{}\nwait n0 output: mined\npartition n2,shop\nchain\n", "../../solutions/20c-wallet.ipynb")
	for _, want := range []string{"Commands:\n", "Types for send:\n", "shop's wallet in group 1\n", "In the chain of n0"} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing from:\n%s", want, out)
		}
	}
	if strings.ContainsAny(out, "\x1b\r>") {
		t.Errorf("the output is meant for a terminal: %q", out)
	}
}
