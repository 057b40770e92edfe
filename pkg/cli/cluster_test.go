//go:build !windows

package cli

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/sample"
)

func clusterSession(t *testing.T, input string, args ...string) string {
	t.Helper()
	var out strings.Builder
	cmd := newCluster()
	cmd.SilenceUsage = true
	cmd.SetArgs(args)
	cmd.SetIn(strings.NewReader(input))
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	cmd.ExecuteContext(t.Context()) // prints its error
	return out.String()
}

func TestClusterRunsASolvedExercise(t *testing.T) {
	out := clusterSession(t, "wait leader\nrestart all\nwait output: Leader\n", "../../solutions/10a-raft-election.ipynb")
	if !regexp.MustCompile(`(?s)status: leader.*n4 exited.*output: Leader\{Term:([2-9]|\d\d)`).MatchString(out) {
		t.Errorf("no leader of a later term after the restart:\n%s", out)
	}
}

func TestClusterRunsOrRefusesEveryExercise(t *testing.T) {
	sample.Slow(t)
	// Only the leader accepts a payment, and it may change, so the payment is made several times.
	pay := "wait leader\n" + strings.Repeat("send all Propose{Command: 10}\nwait 200ms\n", 5) + "wait Applied\n"
	if out := clusterSession(t, pay, "../../solutions/10c-raft-recovery.ipynb"); !strings.Contains(out, "Balance:10}") {
		t.Errorf("no payment was applied:\n%s", out)
	}
	for _, e := range sample.One(t, course.Exercises) {
		out := clusterSession(t, "wait 500ms\n", "../../solutions/"+e.Name+".ipynb")
		if !strings.Contains(out, "has no node") && (!strings.Contains(out, "Starting") || strings.Contains(out, " problem: ")) {
			t.Errorf("%s:\n%s", e.Name, out)
		}
	}
}

func TestClusterSuppliesPartners(t *testing.T) {
	sample.Slow(t)
	for _, c := range sample.Of(t, []struct{ exercise, role, input, want string }{
		{"04a-clock-sync", "", "wait n1 is within\nwait n2 is within\n", `(?s)n1 is \d+ms behind.*n1 is within`},
		{"08a-byzantine-generals", "Lieutenant", "wait n3 output\n", `n3 output: Obey\{Attack:true\}`},
		{"08a-byzantine-generals", "Scribe", "wait n3 output\n", `n3 output: Obey\{Attack:true\}`},
		{"13d-light-client", "", `send 1 Order("Mine the payment")` + "\nwait Tip\nwait 500ms\n" +
			`send 0 Ask{Payment{From: "Eve", To: "shop", Amount: 100}}` + "\nwait Answer\n", `n0 output: Answer\{Confirmations:1\}`},
		{"13d-light-client", "", `send 1 Order("mine")` + "\nwait no order\n", `choose from \["Mine an easy block"`},
		{"15a-primary-backup", "", "send 3 View{1, []ID{0, 1, 2}}\nwait 500ms\nsend 0 Update{ID: 1, Value: 7}\nwait Done\n" +
			"kill 0\nsend 3 View{2, []ID{1, 2}}\nwait 500ms\nsend 1 Query{ID: 2}\nwait Result\n", `n1 output: Result\{ID:2 .*Value:7`},
	}) {
		out := clusterSession(t, c.input, "../../solutions/"+c.exercise+".ipynb", "--role", c.role)
		if !regexp.MustCompile(c.want).MatchString(out) {
			t.Errorf("%s %s: nothing matches %s:\n%s", c.exercise, c.role, c.want, out)
		}
	}
}

func TestClusterSaysWhatItCannotRun(t *testing.T) {
	for want, args := range map[string][]string{
		"name one thing to run":       {},
		"also takes a protocol (raft": {"rafd"},
		"has no node to run":          {"13b-double-spend"},
		"choose from CP, AP":          {"06a-cap-register", "--role", "CA"},
		"calls realnet.Main":          {"../../examples/ring"},
		"notebooks of one exercise":   {"10a-raft-election", "10b-raft-log"},
		"name one protocol":           {"raft", "paxos"},
		"raise --nodes":               {"10a", "10a", "--nodes", "1"},
		"at least 4 nodes":            {"pbft", "--nodes", "3"},
	} {
		if out := clusterSession(t, "", args...); !strings.Contains(out, want) {
			t.Errorf("%v: %q is missing from %s", args, want, out)
		}
	}
}

// The nodes inherit the console's standard error, so that pipe ends only when all have exited.
func TestClusterLeavesNoProcessBehind(t *testing.T) {
	sample.Slow(t)
	program := filepath.Join(t.TempDir(), "network")
	if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", program, "../../examples/network").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for _, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGKILL} {
		temp := t.TempDir()
		cmd := exec.CommandContext(t.Context(), program)
		cmd.Env = append(os.Environ(), "TMPDIR="+temp)
		stdin, _ := cmd.StdinPipe()
		stdout, _ := cmd.StdoutPipe()
		cmd.Stderr = cmd.Stdout
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		stdin.Write([]byte("wait n0 output: trusts n1\nkill 1\nwait n0 output: suspects n1\nrestart 1\nwait n0 output: trusts n1\nstatus\n"))
		signalled := false
		for lines := bufio.NewScanner(stdout); lines.Scan(); {
			if strings.HasPrefix(lines.Text(), "error") {
				t.Error(lines.Text())
			}
			if strings.HasPrefix(lines.Text(), "  n2  127.0.0.1:") {
				signalled = cmd.Process.Signal(signal) == nil
			}
		}
		err := cmd.Wait()
		if left, _ := os.ReadDir(temp); !signalled || signal == syscall.SIGINT && (err != nil || len(left) > 0) {
			t.Errorf("%v: the console ended with %v, and left %v", signal, err, left)
		}
	}
}
