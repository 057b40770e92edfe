package flood_test

import (
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/consensus/flood"
	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScripts holds the conversations in testdata. To the commands of
// converse.Script comes
//
//	world rounds=R inputs=(V,V,…) [crash=(I,R,J,…)]…
//
// where process I crashes in round R after it has told J, ….
func TestScripts(t *testing.T) {
	converse.Walk(t, func() *converse.Script {
		s := &converse.Script{}
		s.Commands = map[string]converse.Command{"world": func(t *testing.T, d *datadriven.TestData) string {
			run := flood.Run{}
			numbers := func(texts []string) (list []int) {
				for _, text := range texts {
					list = append(list, converse.Numeral(t, d, text))
				}
				return list
			}
			converse.Settings(t, d, 0, map[string]any{
				"rounds": &run.Rounds, "inputs": func(texts []string) { run.Inputs = numbers(texts) },
				"crash": func(texts []string) {
					list := numbers(texts)
					crash := flood.Crash{Process: sim.ID(list[0]), Round: list[1]}
					for _, id := range list[2:] {
						crash.Reached = append(crash.Reached, sim.ID(id))
					}
					run.Schedule = append(run.Schedule, crash)
				},
			})
			s.Begin(t, run.Config(), run.Node)
			return ""
		}}
		return s
	})
}
