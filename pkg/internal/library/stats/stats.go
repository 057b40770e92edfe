// Package stats has the little statistics that notebooks and experiments
// share, without the linear algebra that a larger library links.
package stats

import (
	"encoding/json"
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

// Quantile is the least of the sorted values that is not below the share p of
// them, p in 0 … 1.
func Quantile(sorted []float64, p float64) float64 {
	return sorted[max(0, int(math.Ceil(p*float64(len(sorted))))-1)]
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
