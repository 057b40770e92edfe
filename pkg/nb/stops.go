package nb

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

const maxSteps = 100

// stops returns the values at which a slider stops, and their texts: both ends, the
// initial value, and the multiples of a round step between them.
func stops[T ~int | ~int64 | ~uint64 | ~float64](from, to, initial T) (values []T, texts []string, err error) {
	span := float64(to) - float64(from)
	switch {
	case math.IsNaN(span+float64(initial)) || math.IsInf(span, 0):
		return nil, nil, errors.New("its values must be finite numbers")
	case from > to:
		return nil, nil, fmt.Errorf("it goes from %v to %v: give the smallest value, then the largest, then the initial one", from, to)
	case initial < from || initial > to:
		return nil, nil, fmt.Errorf("the initial value %v is not between %v and %v: give the smallest value, then the largest, then the initial one", initial, from, to)
	}
	if from == to {
		return []T{from}, []string{formatOption(from)}, nil
	}
	step := roundStep(span / maxSteps)
	if _, isDuration := any(from).(time.Duration); isDuration {
		step = roundDuration(span / maxSteps)
	}
	if isInteger := T(1)/2 == 0; isInteger {
		step = max(math.Round(step), 1)
	}
	values = []T{initial, from, to}
	first := math.Ceil(float64(from) / step)
	for i := range maxSteps + 1 {
		if v := withoutNoise((first + float64(i)) * step); float64(from) < v && v < float64(to) {
			values = append(values, T(v))
		}
	}
	slices.Sort(values)
	values = slices.Compact(values)
	for _, v := range values {
		texts = append(texts, formatOption(v))
	}
	return values, texts, nil
}

// nearest returns the index of the stop that is closest to a formatted value. It reports
// false if the text is neither a number nor a duration.
func nearest[T ~int | ~int64 | ~uint64 | ~float64](values []T, text string) (index int, ok bool) {
	wanted, err := strconv.ParseFloat(text, 64)
	if duration, durationErr := time.ParseDuration(text); durationErr == nil {
		wanted, err = float64(duration), nil
	}
	for i, v := range values {
		if math.Abs(float64(v)-wanted) < math.Abs(float64(values[index])-wanted) {
			index = i
		}
	}
	return index, err == nil
}

// roundStep returns the smallest of 1, 2 or 5 times a power of ten that is at least least.
func roundStep(least float64) float64 {
	power := math.Pow(10, math.Floor(math.Log10(least)))
	for _, factor := range []float64{1, 2, 5} {
		if withoutNoise(factor*power) >= withoutNoise(least) {
			return factor * power
		}
	}
	return 10 * power
}

// roundDuration is roundStep for nanoseconds, with the round steps of a clock.
func roundDuration(least float64) float64 {
	if least <= float64(10*time.Second) {
		return roundStep(least)
	}
	for _, seconds := range []float64{15, 30, 60, 120, 300, 600, 900, 1800, 3600, 2 * 3600, 6 * 3600, 12 * 3600} {
		if step := seconds * float64(time.Second); step >= least {
			return step
		}
	}
	const day = float64(24 * time.Hour)
	return max(roundStep(least/day), 1) * day
}

// withoutNoise turns 0.30000000000000004 into 0.3, and -0 into 0.
func withoutNoise(x float64) float64 {
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'g', 14, 64), 64)
	if x == 0 {
		return 0
	}
	return x
}

// formatOption writes floats without an exponent, and 5m0s as 5m.
func formatOption(option any) string {
	switch v := option.(type) {
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case time.Duration:
		return strings.Replace(strings.Replace(v.String(), "m0s", "m", 1), "h0m", "h", 1)
	}
	return fmt.Sprint(option)
}
