package stats

import (
	"slices"
	"testing"

	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"
	"pgregory.net/rapid"
)

func TestZ95(t *testing.T) {
	if want := distuv.UnitNormal.Quantile(.975); Z95 != want {
		t.Errorf("Z95 is %v, want %v", Z95, want)
	}
}

func TestQuantileAgainstGonum(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		values := rapid.SliceOfN(rapid.Float64(), 1, 200).Draw(t, "values")
		slices.Sort(values)
		p := rapid.OneOf(rapid.Float64Range(0, 1), rapid.SampledFrom([]float64{0, .1, .5, .9, .99, 1})).Draw(t, "p")
		if got, want := Quantile(values, p), stat.Quantile(p, stat.Empirical, values, nil); got != want {
			t.Fatalf("quantile %v of %v is %v, want %v", p, values, got, want)
		}
	})
}
