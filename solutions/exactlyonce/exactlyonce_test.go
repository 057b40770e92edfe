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
