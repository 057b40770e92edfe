//go:build !windows

package cli

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// buildOwnProgram builds examples/commands as a module of its own, without the network, and
// with two packages called raft. It returns the module's folder, which holds the program mine.
func buildOwnProgram(t *testing.T) string {
	dir := t.TempDir()
	clone, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(dir, os.DirFS("testdata/clash")); err != nil {
		t.Fatal(err)
	}
	for name, from := range map[string]string{"main.go": "examples/commands/main.go", "go.mod": "go.mod", "go.sum": "go.sum"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(readText(t, filepath.Join(clone, from))), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, args := range [][]string{
		{"mod", "edit", "-module=example.com/mine", "-require=" + module + "@v0.0.0", "-replace=" + module + "=" + clone},
		{"build", "-buildvcs=false", "-ldflags=-s -w", "-o", "mine", "."},
	} {
		cmd := exec.Command("go", args...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOPROXY=off", "GOWORK=off")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("go %v: %v\n%s", args, err, out)
		}
	}
	return dir
}

func TestOwnProgram(t *testing.T) {
	sample.Slow(t)
	dir := buildOwnProgram(t)
	mine := func(line, input, want string) string {
		t.Helper()
		cmd := exec.Command(filepath.Join(dir, "mine"), strings.Fields(line)...)
		var stderr strings.Builder
		cmd.Dir, cmd.Stdin, cmd.Stderr = dir, strings.NewReader(input), &stderr
		out, err := cmd.Output()
		if err != nil || !strings.Contains(string(out), want) {
			t.Errorf("%s: %v, want %q in\n%s%s", line, err, want, out, &stderr)
		}
		return string(out)
	}
	mine("clash", "", "checked")

	mine("run counter-retries --each --json --shard 1/2 --out 1.jsonl", "", "")
	mine("run counter-retries --each --json --shard 2/2 --out 2.jsonl", "", "")
	mine("run --from 1.jsonl --from 2.jsonl --json", "", mine("run counter-retries --json", "", "messages"))

	mine("trace counter-retries --out run.jsonl", "", "")
	mine("trace run.jsonl", "", "Reply{Op:4")

	mine("zoo counter/adds-twice --save run.json", "", "it violates linearizability")
	mine("replay run.json", "", "zoo counter/adds-twice: the same run")

	const retry = "1\ndrop 3\nall\nwait\nall\nall\nsave game.json\n" // the first reply is lost
	if out := mine("play counter", retry, "Your goal"); strings.Contains(out, "is broken") {
		t.Errorf("the correct protocol lost:\n%s", out)
	}
	mine("replay game.json", "", "play counter: the same run")
	mine("play counter/adds-twice", retry, "Linearizability is broken")
	mine("replay game.json", "", "linearizability: violated")

	// Faultline's own files have the same bytes in a program whose types clash with ours.
	const ours = "zoo raft/ack-before-sync --format jsonl --limit 2000"
	var want strings.Builder
	if code := Main(strings.Fields(ours), &want, io.Discard); code != 0 || mine(ours, "", `"raft.RequestVote"`) != want.String() {
		t.Errorf("%s: exit code %d, or the traces differ", ours, code)
	}
}

func TestExtensionIsChecked(t *testing.T) {
	mutant, err := zoo.Find("raft/ack-before-sync")
	if err != nil {
		t.Fatal(err)
	}
	for want, change := range map[string]func(*Extension, *experiment.Experiment, *zoo.Mutant){
		"Experiments[1]: it is nil": func(x *Extension, _ *experiment.Experiment, _ *zoo.Mutant) {
			x.Experiments = append(x.Experiments, nil)
		},
		"already an experiment called mine": func(x *Extension, e *experiment.Experiment, _ *zoo.Mutant) { x.Experiments = append(x.Experiments, e) },
		"already an experiment called duel": func(_ *Extension, e *experiment.Experiment, _ *zoo.Mutant) { e.Name = "duel" },
		`the name is "My Test"`:             func(_ *Extension, e *experiment.Experiment, _ *zoo.Mutant) { e.Name = "My Test" },
		"mine has no Perform":               func(_ *Extension, e *experiment.Experiment, _ *zoo.Mutant) { e.Perform = nil },
		"mine has 0 Runs":                   func(_ *Extension, e *experiment.Experiment, _ *zoo.Mutant) { e.Runs = 0 },
		"mine has no Metrics":               func(_ *Extension, e *experiment.Experiment, _ *zoo.Mutant) { e.Metrics = nil },
		"set Min and Max":                   func(_ *Extension, e *experiment.Experiment, _ *zoo.Mutant) { e.Params[0].Default = 3 },
		"n has no Choices":                  func(_ *Extension, e *experiment.Experiment, _ *zoo.Mutant) { e.Params[0].Kind = experiment.Choice },
		"such as my-raft":                   func(x *Extension, _ *experiment.Experiment, m *zoo.Mutant) { x.Protocols["raft"] = m.Service },
		"the service has no New":            func(x *Extension, _ *experiment.Experiment, _ *zoo.Mutant) { x.Protocols["empty"] = trial.Service{} },
		`is "typo": name a key`:             func(_ *Extension, _ *experiment.Experiment, m *zoo.Mutant) { m.Protocol = "typo" },
		"already a mutant called raft/":     func(_ *Extension, _ *experiment.Experiment, m *zoo.Mutant) { m.Protocol = "raft" },
		"has no Story":                      func(_ *Extension, _ *experiment.Experiment, m *zoo.Mutant) { m.Story = "" },
		"has no Property":                   func(_ *Extension, _ *experiment.Experiment, m *zoo.Mutant) { m.Property = "" },
		"has no Seed: set it to 1,":         func(_ *Extension, _ *experiment.Experiment, m *zoo.Mutant) { m.Seed = 0 },
		"2 mutants called ack-before-sync":  func(*Extension, *experiment.Experiment, *zoo.Mutant) {},
	} {
		e := &experiment.Experiment{
			Name: "mine", Runs: 1, Params: []experiment.Param{{Name: "n"}}, Metrics: []experiment.Metric{{Name: "x"}},
			Perform: func(*experiment.Trial) error { return nil },
		}
		x := Extension{Experiments: []*experiment.Experiment{e}, Protocols: map[string]trial.Service{"mine": mutant.Right}, Mutants: []zoo.Mutant{mutant}}
		x.Mutants[0].Protocol = "mine"
		change(&x, e, &x.Mutants[0])
		var stderr strings.Builder
		if code := MainWith(x, []string{"zoo", mutant.Name}, io.Discard, &stderr); code != 2 || !strings.Contains(stderr.String(), want) {
			t.Errorf("exit code %d and %q, want 2 and %q", code, &stderr, want)
		}
	}
	if _, err := experiment.Find("mine"); err == nil {
		t.Error("an experiment is still known after MainWith has returned")
	}
}
