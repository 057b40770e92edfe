package scorecard

import (
	"cmp"
	"crypto/sha256"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
)

// recordsFile has a record for each design that the tour's controls offer, because measuring
// them takes minutes. TestRecordsAreCurrent writes it.
//
//go:embed records.json
var recordsFile []byte

// record is what has been counted for one design.
type record struct {
	Rows  []recordedRow
	Total Tally
	// Digest is what [Design.explain] returned when the record was made.
	Digest string
}

type recordedRow struct {
	Tally
	// These are the first days with the commonest cause of each harm, or zero if it never happened.
	TheftDay, RefusalDay int
}

// readRecords returns the records by [Design.key].
func readRecords() (records map[string]record, err error) {
	if err := json.Unmarshal(recordsFile, &records); err != nil {
		return nil, fmt.Errorf("the scorecard's records.json is damaged: %w", err)
	}
	return records, nil
}

// key identifies a design by its behaviour. It covers every answer that the rule can give,
// so an edited rule never gets the record of another one.
func (d Design) key() string {
	rule := digestOf([][]bool{
		d.answers(false, false), d.answers(true, false), d.answers(false, true), d.answers(true, true),
	})
	if d.Mining {
		return "mining, rule " + rule
	}
	return fmt.Sprintf("quorum %d, members only %t, rule %s", d.Quorum, d.MembersOnly, rule)
}

func digestOf(value any) string {
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, value)))
}

// measure runs every trick on so many days. The record has no digest yet.
func (d Design) measure(days int) (r record, err error) {
	var all []Day
	for _, trick := range d.tricks() {
		results, err := d.try(trick, days)
		if err != nil {
			return record{}, err
		}
		r.Rows = append(r.Rows, rowOf(results))
		all = append(all, results...)
	}
	r.Total = tallyOf(all)
	return r, nil
}

func (d Design) try(trick Trick, days int) (results []Day, err error) {
	for number := 1; number <= days; number++ {
		result, err := day{Design: d, Trick: trick, number: number}.run()
		if err != nil {
			return nil, err
		}
		results = append(results, result)
	}
	return results, nil
}

func rowOf(days []Day) recordedRow {
	var thefts, refusals []string
	for _, day := range days {
		thefts = append(thefts, cmp.Or(day.Thefts...))
		refusals = append(refusals, cmp.Or(day.Refusals...))
	}
	return recordedRow{tallyOf(days), typicalDay(thefts), typicalDay(refusals)}
}

// typicalDay takes a cause or "" for each day, and returns the number of the first day with the commonest cause, or 0.
func typicalDay(causes []string) (number int) {
	counts, most := map[string]int{}, 0
	for _, cause := range causes {
		counts[cause]++
		if cause != "" && counts[cause] > most {
			most, number = counts[cause], slices.Index(causes, cause)+1
		}
	}
	return number
}
