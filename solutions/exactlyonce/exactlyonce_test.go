package exactlyonce_test

//lint:file-ignore SA1019 Released notebooks call Run, so it is still tested.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/exactlyonce"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

func ExampleCheck() {
	report := exactlyonce.Check(new(hopefulClient), new(solvedServer), "perfect", "loss")
	for _, result := range report.Results {
		fmt.Printf("%s: %v %q\n", result.Name, result.Passed, result.Symptom)
	}
	// Output:
	// perfect: true ""
	// loss: false "abandoned"
}

// hopefulClient sends every request once.
type hopefulClient struct{ solvedClient }

func (*hopefulClient) Timer(sim.Env, string) {}

type (
	Client struct{ lesson.Idle }
	Server struct{ lesson.Idle }
)

func TestMisuseIsNamed(t *testing.T) {
	for want, misuse := range map[string]func(){
		"Server was given in place of Client": func() { exactlyonce.Check(new(Server), new(Client)) },
		"a node is nil":                       func() { exactlyonce.Check(nil, new(Server)) },
		"no check \"los\"":                    func() { exactlyonce.Run("los", 1, new(Client), new(Server)) },
		"has no check \"los\"":                func() { exactlyonce.Check(new(Client), new(Server), "los") },
	} {
		func() {
			defer func() {
				if r := recover(); r == nil || !strings.Contains(fmt.Sprint(r), want) {
					t.Errorf("want a panic with %q, got %v", want, r)
				}
			}()
			misuse()
		}()
	}
}

// TestRunShowsTheWholeRun expects every check's run to have both clients'
// deposits and outputs in it, and the same seed to give the same run.
func TestRunShowsTheWholeRun(t *testing.T) {
	for _, name := range exactlyonce.Exercise.Names() {
		trace := exactlyonce.Run(name, 5, new(solvedClient), new(solvedServer))
		done := 0
		for _, e := range trace.Events {
			if _, ok := e.Value.(exactlyonce.Done); ok && e.Kind == sim.EventOutput {
				done++
			}
		}
		again := exactlyonce.Run(name, 5, new(solvedClient), new(solvedServer))
		if done < 10 || len(again.Events) != len(trace.Events) {
			t.Errorf("%s: %d deposits done; %d events, then %d", name, done, len(trace.Events), len(again.Events))
		}
	}
}
