package dates

import (
	"regexp"
	"strconv"
	"strings"
	"time"
)

const (
	halfPattern  = `[ap]\.? ?m\.?|오전|上午|午前|오후|下午|午後`
	clockPattern = `(` + halfPattern + `)? ?(\d\d?)[:.](\d\d)(?:[:.](\d\d)(?:[.,]\d+)?)? ?(` + halfPattern + `)? ?(Z|[-+]\d\d:\d\d)?`
)

var (
	dayAndClock = regexp.MustCompile(`(?i)^(.+?)(,? at |,? |T)(` + clockPattern + `)$`)
	clockParts  = regexp.MustCompile(`(?i)^` + clockPattern + `$`)
	// period matches 9:00-10:00, whose end could be taken for an offset.
	period  = regexp.MustCompile(`\S-`)
	morning = regexp.MustCompile(`(?i)^(a|오전|上午|午前)`)
)

// split returns the text of the day and that of the time of day, which may be empty.
func split(text string) (day, clock string) {
	text = strings.Join(strings.Fields(text), " ") // some locales have a no-break space before PM
	m := dayAndClock.FindStringSubmatch(text)
	if m == nil || !strings.EqualFold(m[2], "T") && period.MatchString(m[3]) {
		return text, ""
	}
	return m[1], m[3]
}

// atClock returns a day at a time of day from split. An offset in the text replaces the zone.
func atClock(day time.Time, clock string, zone *time.Location) (t time.Time, ok bool) {
	m := clockParts.FindStringSubmatch(clock)
	number := func(digits string) int {
		n, _ := strconv.Atoi(digits) // missing seconds are 0
		return n
	}
	hour, minute, second := number(m[2]), number(m[3]), number(m[4])
	half, offset := m[1]+m[5], strings.ToUpper(m[6])
	if hour > 23 || minute > 59 || second > 59 || half != "" && hour > 12 {
		return time.Time{}, false
	}
	if half != "" {
		hour %= 12
		if !morning.MatchString(half) {
			hour += 12
		}
	}
	if offset != "" {
		named, err := time.ParseInLocation("Z07:00", offset, time.UTC)
		if err != nil {
			return time.Time{}, false
		}
		zone = named.Location()
	}
	return at(day, hour, minute, second, zone), true
}

func at(day time.Time, hour, minute, second int, zone *time.Location) time.Time {
	return time.Date(day.Year(), day.Month(), day.Day(), hour, minute, second, 0, zone)
}
