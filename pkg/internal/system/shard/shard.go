// Package shard splits work between machines that do not talk to each other. Every
// machine numbers the same items of work, and takes those that its [Shard] owns.
package shard

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Shard is part Index of Count, counted from 1. The zero Shard is all of the work.
type Shard struct{ Index, Count int }

// maxCount is the most parts that work may be split into.
const maxCount = 100_000

// Owns reports whether an item, counted from 0, belongs to the shard. Items are dealt out
// in turn, so that expensive neighbours go to different shards.
func (s Shard) Owns(item int) bool { return s.Count == 0 || Of(item, s.Count) == s.Index }

// Of returns the index of the shard that owns an item.
func Of(item, count int) int { return item%count + 1 }

// String returns the shard as I/N.
func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index, s.Count) }

// MarshalText writes the shard as I/N.
func (s Shard) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads I/N.
func (s *Shard) UnmarshalText(text []byte) error {
	index, count, _ := strings.Cut(string(text), "/")
	i, errIndex := strconv.Atoi(strings.TrimSpace(index))
	n, errCount := strconv.Atoi(strings.TrimSpace(count))
	if errIndex != nil || errCount != nil {
		return errors.New("write I/N, such as 3/8 for the third of eight shards, or auto")
	}
	*s = Shard{i, n}
	return s.Check()
}

// Check returns an error unless the shard is one of its Count.
func (s Shard) Check() error {
	switch {
	case s.Count < 1 || s.Count > maxCount:
		return fmt.Errorf("the number of shards must be from 1 to %d", maxCount)
	case s.Index < 1 || s.Index > s.Count:
		return fmt.Errorf("shards are numbered from 1/%[1]d to %[1]d/%[1]d", s.Count)
	}
	return nil
}

// Ranges formats ascending numbers, as in "1 to 3, 7". A long list is cut short.
func Ranges[T int | uint64](numbers []T) string {
	const most = 12
	var parts []string
	for i := 0; i < len(numbers); i++ {
		if len(parts) == most {
			return fmt.Sprintf("%s and %d more", strings.Join(parts, ", "), len(numbers)-i)
		}
		first := i
		for i+1 < len(numbers) && numbers[i+1] == numbers[i]+1 {
			i++
		}
		if i == first {
			parts = append(parts, fmt.Sprint(numbers[i]))
		} else {
			parts = append(parts, fmt.Sprintf("%d to %d", numbers[first], numbers[i]))
		}
	}
	return strings.Join(parts, ", ")
}

// Seeds formats the ascending seeds of a result. Unlike Ranges, it writes a single seed as a
// range, as the released output formats do.
func Seeds(seeds []uint64) string {
	if len(seeds) == 1 {
		return fmt.Sprintf("%[1]d to %[1]d", seeds[0])
	}
	return Ranges(seeds)
}

// Missing returns a clause that names the missing shards, given their ascending indices.
func Missing(indices []int, count int) string {
	if len(indices) == 1 {
		return fmt.Sprintf("shard %v is missing", Shard{indices[0], count})
	}
	return fmt.Sprintf("shards %s of %d are missing", Ranges(indices), count)
}
