// Package stats has the little statistics that notebooks and experiments
// share, without the linear algebra that a larger library links.
package stats

import (
	"encoding/json"
	"fmt"
	"math"
)

// Z95 is the 97.5 % quantile of the standard normal law.
const Z95 = 1.9599639845400536

// Wilson is the 95 % interval of a share that was counted in so many runs: the
// score interval (Wilson 1927), which is right near 0 and 1 too.
func Wilson(share float64, runs int) (low, high float64) {
	n, z2 := float64(runs), Z95*Z95
	middle := (share + z2/(2*n)) / (1 + z2/n)
	half := Z95 / (1 + z2/n) * math.Sqrt(share*(1-share)/n+z2/(4*n*n))
	return max(0, min(share, middle-half)), min(1, max(share, middle+half))
}

// MeanVariance returns the mean and the sample variance. It adds in order, so
// that the last digit is the same on every processor and in a browser.
func MeanVariance(values []float64) (mean, variance float64) {
	for _, v := range values {
		mean += v
	}
	mean /= float64(len(values))
	for _, v := range values {
		variance += float64((v - mean) * (v - mean)) // the conversion forbids a fused multiply-add
	}
	return mean, variance / float64(len(values)-1)
}

// Rank returns the place of the p-quantile among n sorted values, counted from 1, by the
// nearest-rank method. It panics unless p is from 0 to 1.
func Rank(p float64, n int) int {
	if !(p >= 0 && p <= 1) {
		panic(fmt.Sprintf("there is no quantile %v: give a share from 0 to 1, such as 0.99 for the 99th percentile", p))
	}
	const slack = 1 - 1e-14 // 0.55 × 100 is slightly more than 55
	return max(1, int(math.Ceil(p*float64(n)*slack)))
}

// Quantile returns the value at the [Rank] of p, or NaN if there are no values.
func Quantile(sorted []float64, p float64) float64 {
	rank := Rank(p, len(sorted))
	if rank > len(sorted) {
		return math.NaN()
	}
	return sorted[rank-1]
}

// Number is a number in JSON, and null where it is none or has no end.
type Number float64

// MarshalJSON writes it.
func (x Number) MarshalJSON() ([]byte, error) {
	if math.IsNaN(float64(x)) || math.IsInf(float64(x), 0) {
		return []byte("null"), nil
	}
	return json.Marshal(float64(x))
}
