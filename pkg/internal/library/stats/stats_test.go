package stats

import (
	"slices"
	"testing"

	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"
	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestZ95(t *testing.T) {
	if want := distuv.UnitNormal.Quantile(.975); Z95 != want {
		t.Errorf("Z95 is %v, want %v", Z95, want)
	}
}

func TestRankIsExactForDecimalShares(t *testing.T) {
	for n := 1; n <= 1000; n++ {
		for thousandths := 0; thousandths <= 1000; thousandths++ {
			if got, want := Rank(float64(thousandths)/1000, n), max((thousandths*n+999)/1000, 1); got != want {
				t.Fatalf("%d thousandths of %d values have the rank %d, want %d", thousandths, n, got, want)
			}
		}
	}
}

func TestQuantileAgainstGonum(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		values := rapid.SliceOfN(rapid.Float64(), 1, 200).Draw(t, "values")
		slices.Sort(values)
		p := float64(rapid.IntRange(0, 1024).Draw(t, "p")) / 1024 // gonum's rounding errors move the rank of other shares
		if got, want := Quantile(values, p), stat.Quantile(p, stat.Empirical, values, nil); got != want {
			t.Fatalf("quantile %v of %v is %v, want %v", p, values, got, want)
		}
	})
}
