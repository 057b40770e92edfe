package table

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// FormatTime writes a local time as in "2026-11-03 at 18:30". The word keeps spreadsheets from
// taking it for a date, which they would save in their own country's form.
func FormatTime(at time.Time) string {
	return strings.TrimSuffix(at.Local().Format("2006-01-02 at 15:04:05"), ":00")
}

var (
	halfOfDay   = regexp.MustCompile(`(?i)([ap])\.? ?m\b\.?|(오전|上午|午前)|오후|下午|午後`)
	dayAndClock = regexp.MustCompile(`^(.+?)(?:,? |T| at )(\d\d?)[:.](\d\d)(?:[:.](\d\d)(?:[.,]0+)?)?$`)
	separators  = regexp.MustCompile(`[-/., 年月日]+`)
)

// Times returns the local times that a cell may mean, the earliest first. There are several if
// countries read it differently, as with 3/11/2026. A day without a time gives its first and last
// minute, and any other text gives nil.
func Times(cell string) (times []time.Time) {
	if at, err := time.Parse(time.RFC3339, cell); err == nil {
		return []time.Time{at}
	}
	const earliestSerial, latestSerial = 40000, 80000 // days since 1899, as spreadsheets store them
	if serial, ok := Number(cell); ok && serial > earliestSerial && serial < latestSerial {
		days, part := math.Modf(serial)
		at := time.Date(1899, 12, 30+int(days), 0, 0, int(math.Round(part*24*60*60)), 0, time.UTC)
		cell = strings.TrimSuffix(at.Format(time.DateTime), " 00:00:00")
	}
	day, clocks := splitClock(cell)
	for _, layout := range dayLayouts(day) {
		d, err := time.Parse(layout, strings.TrimSpace(separators.ReplaceAllString(day, " ")))
		const firstYear = 2020 // an earlier one is a day or a month that has been misread
		if err != nil || d.Year() < firstYear {
			continue
		}
		for _, c := range clocks {
			times = append(times, time.Date(d.Year(), d.Month(), d.Day(), c[0], c[1], c[2], 0, time.Local))
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	return slices.CompactFunc(times, time.Time.Equal)
}

// splitClock returns the text of the day, and the hour, minute and second of each reading.
func splitClock(cell string) (day string, clocks [][3]int) {
	tidy := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	half, text := halfOfDay.FindStringSubmatch(tidy(cell)), tidy(halfOfDay.ReplaceAllString(tidy(cell), " "))
	m := dayAndClock.FindStringSubmatch(text)
	if m == nil {
		return text, [][3]int{{0, 0, 0}, {23, 59, 0}}
	}
	var clock [3]int
	for i := range clock {
		clock[i], _ = strconv.Atoi(m[i+2]) // missing seconds are 0
	}
	if clock[0] > 23 || clock[1] > 59 || clock[2] > 59 || half != nil && clock[0] > 12 {
		return m[1], nil
	}
	if half != nil {
		clock[0] %= 12
		if morning := strings.EqualFold(half[1], "a") || half[2] != ""; !morning {
			clock[0] += 12
		}
	}
	return m[1], [][3]int{clock}
}

// dayLayouts returns the orders in which a day may be written. No country that uses dots
// begins with the month.
func dayLayouts(day string) []string {
	layouts := []string{"2006 1 2", "2 1 2006", "2 1 06", "2 Jan 2006", "2 Jan 06", "2 January 2006", "Jan 2 2006", "January 2 2006",
		"Monday 2 January 2006", "Monday January 2 2006"}
	if strings.Contains(day, ".") {
		return layouts
	}
	return append(layouts, "1 2 2006", "1 2 06", "06 1 2")
}
