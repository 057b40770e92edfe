package gonum

import (
	"slices"
	"testing"

	"gonum.org/v1/plot/plotter"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/experiment"
)

func TestGonumReadsOurMeasurements(t *testing.T) {
	var series chart.Series
	series.Add(1, 10)
	series.Add(2, 30)
	for _, points := range []plotter.XYer{series, experiment.Line{X: []float64{1, 2}, Mean: []float64{10, 30}}} {
		if got, err := plotter.CopyXYs(points); !slices.Equal(got, plotter.XYs{{X: 1, Y: 10}, {X: 2, Y: 30}}) {
			t.Errorf("gonum reads %v from a %T (%v)", got, points, err)
		}
	}
	if got, err := plotter.CopyValues(chart.Sample{Values: []float64{3, 1}, Unfinished: 5}); !slices.Equal(got, plotter.Values{3, 1}) {
		t.Errorf("gonum reads %v from a sample (%v)", got, err)
	}
}
