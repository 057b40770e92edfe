package program_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// faulty is a reader's node, which panics in line 6.
const faulty = `type Node struct{ lesson.Idle }

func (n *Node) Start(env sim.Env) { env.SetTimer("tick", time.Millisecond) }

func (n *Node) Timer(env sim.Env, name string) {
	env.Send(env.Peers()[99], "hello")
}`

const faultyHelpers = `
var (
	ctx      = context.Background()
	config   = sim.Config{Nodes: 3, Budget: sim.Budget{Time: time.Second}}
	options  = explore.Options{Runs: 2}
	service  = trial.Service{Servers: 3, New: newNode}
	holds    = func(*sim.World) error { return nil }
	byConfig = func(uint64) sim.Config { return config }
)

func newNode(sim.ID) sim.Node { return new(Node) }
func world() *sim.World { return experiment.Must(sim.New(config, newNode)) }
func run() float64 { return float64(lesson.Run(config, time.Second, newNode).Steps()) }
func say(values ...any) { fmt.Println(values...) }

// careless overlooks the error of its world.
var careless = &experiment.Experiment{Name: "mine", Runs: 2, Metrics: []experiment.Metric{{Name: "m"}}, Perform: func(t *experiment.Trial) error {
	experiment.Must(t.World(config, newNode)).Run(time.Second)
	t.Measure("m", 1)
	return nil
}}

var byLesson = &experiment.Experiment{Name: "mine", Runs: 2, Metrics: []experiment.Metric{{Name: "m"}}, Perform: func(t *experiment.Trial) error {
	t.Measure("m", run())
	return nil
}}
`

// worldRunners calls each function that runs a reader's nodes.
var worldRunners = []string{
	`say(world().Run(time.Second).Err)`,
	`panic(world().RunUntil(nil).Err)`,
	`say(sim.Deterministic(config, newNode, nil))`,
	`director.Open(config, newNode).Run(time.Second)`,
	`lesson.Run(config, time.Second, newNode)`,
	`lesson.Values(2, func(uint64) float64 { return run() })`,
	`lesson.Spread([]float64{1}, 2, func(float64, uint64) float64 { return run() })`,
	`lesson.Share([]float64{1}, 2, func(float64, uint64) bool { return run() > 0 })`,
	`lesson.Watch(world(), []float64{1}, time.Second, func() float64 { return 0 })`,
	`stake.Run(stake.Network(), time.Second, newNode)`,
	`say(experiment.Job{Experiment: careless}.Do(ctx))`,
	`experiment.Must(experiment.Job{Experiment: byLesson}.Do(ctx))`,
	`say(trial.Run(service, 1))`,
	`experiment.Must(trial.Recorded(service, 1))`,
	`say(trial.Replay(service, trial.Storm.Config(1, 3, 3)))`,
	`say(trial.Search(ctx, options, service))`,
	`say(trial.Moment(service, 1, "agreement"))`,
	`service.Once = &trial.Once{Config: byConfig, Proposed: []any{1, 2, 3}, Length: time.Second}; say(trial.Run(service, 1))`,
	`say(explore.Seeds(ctx, options, func(uint64) error { return world().Run(time.Second).Err }))`,
	`say(explore.Seeds(ctx, options, func(uint64) error { run(); return nil }))`,
	`say(explore.Search(ctx, options, explore.System{Config: byConfig, New: newNode, Run: func(w *sim.World) error { w.Run(time.Second); return nil }}))`,
	`say(explore.States(ctx, sim.Config{Nodes: 2}, newNode, explore.Space{Holds: func(explore.State) error { return nil }}))`,
	`explore.Shrink(config, func(sim.Config) error { run(); return nil })`,
	`nb.Counterexample(experiment.Must(explore.Story(config, newNode, holds)), newNode, nil)`,
	`nb.Cluster(config, newNode)`,
	`nb.Cluster(config, func(sim.ID) sim.Node { return exercise.Live(new(Node)) })`,
	`nb.Scene(config, newNode, nb.SceneOptions{Question: "Who?", Answers: []string{"a", "b"}, Cast: make([]nb.Actor, 3),
		Duration: time.Second, End: func(*sim.World) nb.Outcome { return nb.Outcome{} }})`,
}

// buildRunners returns a program that runs the case which its argument numbers, and its source.
func buildRunners(t *testing.T) (binary string, source []byte) {
	t.Helper()
	source = []byte("package main\nimport (\"context\"; \"fmt\"; \"os\"; \"time\")\n")
	for _, name := range strings.Fields("consensus/trial director exercise experiment explore lesson lesson/stake nb sim") {
		source = fmt.Appendf(source, "import \"github.com/faultline-go/faultline/pkg/%s\"\n", name)
	}
	source = fmt.Appendf(source, "//line cell-1:1\n%s\n//line cell-2:1%s\n//line cell-3:1\nfunc main() {\nswitch os.Args[1] {\n", faulty, faultyHelpers)
	for i, call := range worldRunners {
		source = fmt.Appendf(source, "case \"%d\": %s\n", i, call)
	}
	source = append(source, "}\n}\n"...)
	file := filepath.Join(t.TempDir(), "main.go")
	if err := os.WriteFile(file, source, 0o644); err != nil {
		t.Fatal(err)
	}
	binary = file + ".exe"
	if said, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", binary, file).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	return binary, source
}

func TestAPanicInANodeShowsItsLine(t *testing.T) {
	binary, source := buildRunners(t)
	for i, call := range worldRunners {
		var printed, complaints strings.Builder
		crashes := program.NewCrashWriter(&complaints, func() {})
		cmd := exec.Command(binary, fmt.Sprint(i))
		cmd.Stdout, cmd.Stderr = &printed, crashes
		_ = cmd.Run() // Many of the cases end with an error.
		crash := crashes.Close()
		shown, want := printed.String()+complaints.String(), "cell [1], line 6"
		if crash != nil {
			// The faulty line comes first, once, and with its text.
			shown = crash.In(source).Failure(3).Text
			_, calls, _ := strings.Cut(shown, "\n")
			want = "    in Node.Timer, cell [1], line 6\n        env.Send(env.Peers()[99], \"hello\")\n"
			if !strings.HasPrefix(calls, want) || strings.Count(calls, want) > 1 {
				t.Errorf("%s\nlists these calls:\n%s", call, calls)
			}
		}
		if !strings.Contains(shown, want) || !strings.Contains(shown, "index out of range [99]") || strings.Contains(shown, "cell-1") {
			t.Errorf("%s\ndoes not name the panic and its line:\n%.600s", call, shown)
		}
	}
}
