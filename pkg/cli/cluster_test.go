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
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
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
	sample.Slow(t)
	out := clusterSession(t, "wait leader\nrestart all\nwait output: Leader\n", "../../solutions/10a-raft-election.ipynb")
	if !regexp.MustCompile(`(?s)status: leader.*n4 exited.*output: Leader\{Term:([2-9]|\d\d)`).MatchString(out) {
		t.Errorf("no leader of a later term after the restart:\n%s", out)
	}
}

func TestClusterAppliesAPayment(t *testing.T) {
	sample.Slow(t)
	c := openConsole(t, "../../solutions/10c-raft-recovery.ipynb")
	c.retry("send all Propose{Command: 10}", `Applied.*Balance:10\}`) // only a leader accepts it
}

func TestClusterRunsOrRefusesEveryExercise(t *testing.T) {
	sample.Slow(t)
	for _, e := range sample.One(t, course.Exercises) {
		// Nothing has to happen in this time, so a busy machine cannot fail the test.
		out := clusterSession(t, "wait 500ms\n", "../../solutions/"+e.Name+".ipynb")
		if !strings.Contains(out, "has no node") && (!strings.Contains(out, "Starting") || strings.Contains(out, " problem: ")) {
			t.Errorf("%s:\n%s", e.Name, out)
		}
	}
}

func TestClusterSuppliesPartners(t *testing.T) {
	sample.Slow(t)
	t.Run("time server", func(t *testing.T) {
		c := openConsole(t, "../../solutions/04a-clock-sync.ipynb")
		c.await(`(?s)n1 is \d+ms behind.*n1 is within`)
		c.await(`n2 is within`)
	})
	for _, role := range []string{"Lieutenant", "Scribe"} {
		t.Run("commander of a "+role, func(t *testing.T) {
			openConsole(t, patientGenerals(t), "--role", role).await(`n3 output: Obey\{Attack:true\}`)
		})
	}
	t.Run("full node", func(t *testing.T) {
		c := openConsole(t, "../../solutions/13d-light-client.ipynb")
		c.enter(`send 1 Order("Mine the payment")`)
		c.retry(`send 0 Ask{Payment{From: "Eve", To: "shop", Amount: 100}}`, `n0 output: Answer\{Confirmations:1\}`)
		c.enter(`send 1 Order("mine")`)
		c.await(`choose from \["Mine an easy block"`)
	})
	t.Run("master", func(t *testing.T) {
		c := openConsole(t, "../../solutions/15a-primary-backup.ipynb")
		c.enter("send 3 View{1, []ID{0, 1, 2}}")
		c.retry("send 0 Update{ID: 1, Value: 7}", `n0 output: Done`)
		c.enter("kill 0")
		c.enter("send 3 View{2, []ID{1, 2}}")
		c.retry("send 1 Query{ID: 2}", `n1 output: Result\{ID:2 .*Value:7`)
	})
}

// patientGenerals returns a copy of 08a's solution that waits for its messages instead of a deadline,
// which a busy machine may miss. Package byzantine tests in virtual time that the commander is punctual.
func patientGenerals(t *testing.T) string {
	const name = "08a-byzantine-generals.ipynb"
	data, err := os.ReadFile("../../solutions/" + name)
	if err != nil {
		t.Fatal(err)
	}
	text := string(data)
	for timed, patient := range map[string]string{
		`len(signers) < byzantine.RoundOf(env)`: `false`,
		`(l *Lieutenant) Timer(env sim.Env, name string) {`: `(l *Lieutenant) Timer(env sim.Env, name string) {\n` +
			`if len(l.votes) < 3 { env.SetTimer(name, byzantine.Round); return }`,
		`(s *Scribe) Timer(env sim.Env, name string) {`: `(s *Scribe) Timer(env sim.Env, name string) {\n` +
			`if len(s.orders) == 0 { env.SetTimer(name, byzantine.Round); return }`,
	} {
		if !strings.Contains(text, timed) {
			t.Fatalf("the solution no longer has %s", timed)
		}
		text = strings.ReplaceAll(text, timed, patient)
	}
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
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
