package trial_test

import (
	"context"
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/zoo"
)

var searchLimit = flag.Duration("limit", 3*time.Second, "of each search in BenchmarkSearchAll")

// BenchmarkSearchAll gives SearchAll and an aimed Search the same time for each known bug, and
// prints a line with what they find. A failure that the correct protocol also has on the
// same schedule is a false alarm.
func BenchmarkSearchAll(b *testing.B) {
	mutants := append(zoo.All(), zoo.Mutant{Protocol: "membership", Name: "changes-early", Property: "agreement", Service: membership(false), Right: membership(true)})
	for _, c := range shapes[:5] {
		protocol, name, _ := strings.Cut(c.name, "/")
		right := shapes[5:][slices.Index([]string{"viewstamped", "zab", "diskless"}, protocol)]
		mutants = append(mutants, zoo.Mutant{Protocol: protocol, Name: name, Property: "agreement", Service: c.service, Right: right.service})
	}
	for _, m := range mutants {
		b.Run(m.FullName(), func(b *testing.B) {
			start := time.Now()
			v, err := trial.SearchAll(b.Context(), m.Service, *searchLimit)
			took, all := time.Since(start), "missed"
			if err != nil {
				all = "refused"
			} else if v.Outcome == explore.Broken {
				all = "found"
				m.Right.Also, m.Right.Properties = nil, nil
				if r, err := trial.Replay(m.Right, v.Schedule); err == nil && r.Violated() != nil {
					all = "false-alarm"
				}
			}
			ctx, cancel := context.WithTimeout(b.Context(), *searchLimit)
			defer cancel()
			found, _ := trial.Search(ctx, explore.Options{Runs: 1e9, Aim: true}, m.Service)
			fmt.Printf("\nresult\t%s\t%s\t%s\t%v\taimed=%v\t%q\t%v\n", m.FullName(), m.Property, all, took.Round(time.Millisecond), len(found.Failures) > 0, v, err)
		})
	}
}

// BenchmarkMembership looks for the membership bug with a service that is cut down to the two
// changes, and counts the failures of 30,000 aimed runs.
func BenchmarkMembership(b *testing.B) {
	b.Run("all", func(b *testing.B) {
		s := membership(false)
		s.Clients, s.Operations, s.Weather = 2, 1, trial.Fair
		b.Log(trial.SearchAll(b.Context(), s, 10*time.Minute))
	})
	for _, fixed := range []bool{false, true} {
		b.Run(fmt.Sprint("aimed/fixed=", fixed), func(b *testing.B) {
			found, err := trial.Search(b.Context(), explore.Options{Runs: 30_000, Aim: true, All: true}, membership(fixed))
			if err != nil || fixed && len(found.Failures) > 0 {
				b.Fatal(found, err)
			}
			b.ReportMetric(float64(len(found.Failures)), "failures")
		})
	}
}
