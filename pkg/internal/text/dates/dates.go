// Package dates reads dates and times as people, spreadsheets and learning platforms write them.
// It never chooses between two readings of a text, such as those of 3/11/2026.
package dates

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Format writes a local time as in "2026-11-03 at 18:30". The word keeps spreadsheets from
// taking it for a date, which they would save in their own country's form.
func Format(at time.Time) string {
	return strings.TrimSuffix(at.Local().Format("2006-01-02 at 15:04:05"), ":00")
}

// Readings returns the local times that a table's cell may mean, the earliest first. There are
// several if countries read it differently. A day without a time gives its first and last
// minute, and any other text gives nil.
func Readings(cell string) (times []time.Time) {
	day, clock := split(fromSerial(cell))
	for _, d := range slices.Concat(days(day), days(weekday.ReplaceAllString(day, ""))) {
		const firstYear = 2020 // an earlier one is a day or a month that has been misread
		if d.Year() < firstYear {
			continue
		}
		if clock == "" {
			times = append(times, at(d, 0, 0, 0, time.Local), at(d, 23, 59, 0, time.Local))
		} else if t, ok := atClock(d, clock, time.Local); ok {
			times = append(times, t)
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	return slices.CompactFunc(times, time.Time.Equal)
}

// Exact returns the time in a cell that has exactly one of [Readings], and otherwise the zero time.
func Exact(cell string) time.Time {
	if times := Readings(cell); len(times) == 1 {
		return times[0]
	}
	return time.Time{}
}

// Deadline reads a time that a person has typed, with a year of four digits. A day without
// a time lasts until midnight.
func Deadline(text string, zone *time.Location) (time.Time, error) {
	day, clock := split(text)
	if d, ok := onlyDay(day); ok {
		if clock == "" {
			return at(d, 0, 0, 0, zone).AddDate(0, 0, 1).Add(-time.Second), nil
		}
		if t, ok := atClock(d, clock, zone); ok {
			return t, nil
		}
	}
	if beginsWithDay(text) {
		return time.Time{}, fmt.Errorf("the time of day in %q cannot be read: "+
			"write it with a colon, from 00:00 to 23:59, or leave it out to allow the whole day", text)
	}
	return time.Time{}, fmt.Errorf("%q is not a date, or is ambiguous: write the year first, as in 2026-11-03 or 2026-11-03 23:59", text)
}

var (
	// weekday matches any word before a comma, and the names that are also written without one.
	weekday = regexp.MustCompile(`(?i)^(\pL+,|\pL+day|\pL+di|dimanche|lunes|martes|mi.rcoles|jueves|viernes|s.bado|domingo) `)
	serial  = regexp.MustCompile(`^[4-7]\d{4}([.,]\d*)?$`)
)

// fromSerial writes out a number of days since 1899, as spreadsheets store times.
// It returns any other text unchanged.
func fromSerial(cell string) string {
	if !serial.MatchString(cell) {
		return cell
	}
	number, _ := strconv.ParseFloat(strings.Replace(cell, ",", ".", 1), 64) // the pattern has checked it
	whole, part := math.Modf(number)
	t := time.Date(1899, 12, 30+int(whole), 0, 0, int(math.Round(part*24*60*60)), 0, time.UTC)
	return strings.TrimSuffix(t.Format(time.DateTime), " 00:00:00")
}
