package chart_test

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/chart"
)

// In a notebook, pass the picture to nb.Show. In a program, call its Write method.
func ExampleLines() {
	picture := chart.Lines(
		chart.Spec{Title: "A clock at 50 ppm gains 4.32 s per day", X: chart.Axis{Label: "time", Unit: "days"}, Y: chart.Axis{Label: "error", Unit: "s"}},
		chart.Series{Name: "50 ppm", X: []float64{0, 1, 2}, Y: []float64{0, 4.32, 8.64}},
	)
	fmt.Println(picture.Text())
	// Output:
	// A clock at 50 ppm gains 4.32 s per day. error (s) against time (days). 50 ppm: 3 points from (0, 0) to (2, 8.64), between 0 and 8.64, through (1, 4.32).
}
