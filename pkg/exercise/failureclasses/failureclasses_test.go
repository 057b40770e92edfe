package failureclasses_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/broadcast"
	"github.com/faultline-go/faultline/pkg/exercise/failureclasses"
	"github.com/faultline-go/faultline/pkg/lesson"
)

type (
	Relay  struct{ broadcast.Eager }
	Bracha struct{ lesson.Idle }
)

// trusting takes every process for correct.
func trusting(log failureclasses.Log) []failureclasses.Class {
	return slices.Repeat([]failureclasses.Class{failureclasses.Correct}, log.Processes)
}

func ExampleCheck() {
	report := failureclasses.Check(trusting, new(Relay), new(Bracha), "crashed", "calm")
	for _, result := range report.Results {
		fmt.Printf("%s: %v\n", result.Name, result.Passed)
	}
	// Output:
	// crashed: false
	// calm: true
}

func TestMisuseIsNamed(t *testing.T) {
	for want, misuse := range map[string]func(){
		"Bracha was given in place of Relay": func() { failureclasses.Check(trusting, new(Bracha), new(Relay)) },
		"a node is nil":                      func() { failureclasses.Check(trusting, nil, new(Bracha)) },
		"has no check \"los\"":               func() { failureclasses.Check(trusting, new(Relay), new(Bracha), "los") },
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
