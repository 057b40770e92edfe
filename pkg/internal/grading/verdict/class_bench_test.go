package verdict

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
)

// BenchmarkClass grades classes in which everybody hands in another program, and
// then the same ones again:
//
//	go test ./pkg/internal/grading/verdict -run '^$' -bench Class -benchtime 1x -timeout 30m
func BenchmarkClass(b *testing.B) {
	for _, students := range []int{60, 200} {
		solution := changed(b, "")
		first := time.Now().UnixNano() // so that no earlier verdict or machine code is found
		list := make([]collect.Submission, students)
		for i := range list {
			list[i] = submit(b, solutionCell(fmt.Sprintf("%s\nfunc init_student() { print(%d) }\n", solution, first+int64(i))))
		}
		for _, turn := range []string{"new", "remembered"} {
			b.Run(fmt.Sprintf("%d/%s", students, turn), func(b *testing.B) {
				g := grader(b)
				g.Remember = true
				for b.Loop() {
					reports, err := g.Grade(b.Context(), list)
					if err != nil {
						b.Fatal(err)
					}
					for _, r := range reports {
						if !r.Full() {
							b.Fatalf("%d of %d points %s", r.Score, r.MaxScore, r.Error)
						}
					}
				}
				b.ReportMetric(b.Elapsed().Seconds()/float64(b.N*students), "s/student")
			})
		}
	}
}
