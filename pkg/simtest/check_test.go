package simtest_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/kafka"
)

// version selects the code that the tests below test. They fail on purpose, so they run only
// in a child process.
var version = os.Getenv("SIMTEST_TEST_VERSION")

func TestChildKafka(t *testing.T) {
	if version == "" {
		t.Skip("runs in a child process")
	}
	simtest.Check(t, simtest.Spec{
		Nodes:   4,
		New:     kafka.New(3, kafka.Bug(version)),
		Faults:  simtest.Faults{Crashes: 3, Partitions: 2, Loss: 0.1},
		Clients: &simtest.Clients{Servers: 3},
	})
}

type Hello struct{}

// greeter delays nothing and changes nothing, but sends a message to itself when it starts.
type greeter struct{ sim.Node }

func (g greeter) Start(env sim.Env) {
	env.Send(env.ID(), Hello{})
	g.Node.Start(env)
}

func (g greeter) Receive(env sim.Env, from sim.ID, message any) {
	if message != (Hello{}) {
		g.Node.Receive(env, from, message)
	}
}

func TestChildElection(t *testing.T) {
	if version == "" {
		t.Skip("runs in a child process")
	}
	spec := election(version == "careful")
	spec.Faults.Crashes = 2
	switch plain := spec.New; version {
	case "greets":
		spec.New = func(id sim.ID) sim.Node { return greeter{plain(id)} }
	case "no crashes":
		spec.Faults = simtest.Faults{}
	case "lenient":
		spec.Invariant = func(simtest.State) error { return nil }
	}
	t.Run("a name/with (odd) signs.", func(t *testing.T) { simtest.Check(t, spec) })
}

// child runs tests of this package in a folder, and checks whether they pass and what they print.
func child(t *testing.T, dir, version, pattern string, passes bool, wants ...string) string {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(self, "-test.v", "-test.run", pattern)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "SIMTEST_TEST_VERSION="+version, "TMPDIR="+dir)
	out, err := cmd.CombinedOutput()
	if (err == nil) != passes {
		t.Fatalf("%s: want passes=%v, got %v:\n%s", version, passes, err, out)
	}
	for _, want := range wants {
		if !regexp.MustCompile(want).Match(out) {
			t.Errorf("%s: the output lacks %q:\n%s", version, want, out)
		}
	}
	return string(out)
}

func find(t *testing.T, pattern, text string) string {
	t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if m == nil {
		t.Fatalf("nothing matches %s in:\n%.3000s", pattern, text)
	}
	return m[1]
}

func TestAFailureIsSavedRepeatedAndShown(t *testing.T) {
	dir := t.TempDir()
	out := child(t, dir, "kip101", "^TestChildKafka$", false, "shrunk to", "violated", "✗ crashes|partition", "removes record")
	diagram := find(t, `(?s)\n( +server 0.*?)\n *\n *saved as`, out)

	again := child(t, dir, "kip101", find(t, `repeat it: +go test -C \S+ -run '(.*)'`, out), false, "the run in testdata.* fails")
	if strings.Contains(again, "simtest/search") || !strings.Contains(again, diagram) {
		t.Errorf("the command does not repeat exactly that run:\n%s", again)
	}

	page, err := os.ReadFile(find(t, `debug it: +(\S+)`, out))
	if err != nil {
		t.Fatal(err)
	}
	var r cluster.Recording
	if err := json.Unmarshal([]byte(find(t, `id="recording">(.*?)</script>`, string(page))), &r); err != nil {
		t.Fatal(err)
	}
	if len(r.Story) < 2 || !strings.Contains(string(page), "<li><strong>✗ ") {
		t.Errorf("the page lacks the story for its viewer, or for a reader without scripts: %+v", r.Story)
	}
	if r.Failure == nil || r.Open != r.Failure.Frame || r.Open < len(r.Frames)-3 || !strings.Contains(r.Failure.Text, "violated") || !strings.Contains(string(page), `"name":"hw"`) {
		t.Errorf("the page does not open at the violation with the nodes' fields: frame %d of %d, %+v", r.Open, len(r.Frames), r.Failure)
	}
}

func TestSavedFailuresStayHonest(t *testing.T) {
	dir, test := t.TempDir(), "^TestChildElection$"
	out := child(t, dir, "careless", test, false, "there are two leaders")
	file := filepath.Join(dir, find(t, `saved as: +(\S+)`, out))
	saved := find(t, `repeat it: +go test -C \S+ -run '(.*)'`, out)

	child(t, dir, "careless", saved, false, `--- FAIL: .*/simtest/\w{8}`)
	child(t, dir, "greets", test, false, "there are two leaders")
	child(t, dir, "lenient", saved, true, `--- PASS: .*/simtest/\w{8}`)
	child(t, dir, "no crashes", saved, true, `--- SKIP: .*/simtest/\w{8}`, "which the Spec no longer allows")
	child(t, dir, "careful", test, true, `--- SKIP: .*/simtest/\w{8}`, "Keep the file", "has diverged", "now: .* write voted", "1000 runs passed")

	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ text, want string }{
		{strings.ReplaceAll(string(data), "\n", "\r\n"), "there are two leaders"},
		{string(data[:len(data)/2]), "restore the file, or delete it"},
	} {
		if err := os.WriteFile(file, []byte(c.text), 0o644); err != nil {
			t.Fatal(err)
		}
		child(t, dir, "careless", saved, false, c.want)
	}
}
