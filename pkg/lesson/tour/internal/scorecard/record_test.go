package scorecard

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

var update = flag.Bool("update", false, "measure every design, and rewrite records.json")

const howToUpdate = "run go test ./pkg/lesson/tour/internal/scorecard -run RecordsAreCurrent -update -timeout 0"

func recordOf(t *testing.T, d Design) record {
	t.Helper()
	records, err := readRecords()
	if err != nil || records[d.key()].Rows == nil {
		t.Fatalf("%s has no record (%v): %s", d.key(), err, howToUpdate)
	}
	return records[d.key()]
}

// measureAll returns what records.json should contain, with a line for each row.
func measureAll(t *testing.T) []byte {
	all := offered()
	entries := make([][]byte, len(all))
	_, err := parallel.Each(t.Context(), 0, len(all), nil, func(i int) error {
		d := all[i].design()
		r, err := d.measure(d.days())
		if err != nil {
			return err
		}
		if _, r.Digest, err = d.explain(r); err != nil {
			return err
		}
		data, err := json.Marshal(r)
		entries[i] = fmt.Appendf(nil, "%q: %s", d.key(), bytes.ReplaceAll(data, []byte(`{"Days"`), []byte("\n  {\"Days\"")))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Appendf(nil, "{\n%s\n}\n", bytes.Join(entries, []byte(",\n")))
}

// Without the tag full, only the secret chain against six confirmations is counted again.
func TestRecordsAreCurrent(t *testing.T) {
	sample.Slow(t)
	switch {
	case *update:
		recordsFile = measureAll(t)
		if err := os.WriteFile("records.json", recordsFile, 0o644); err != nil {
			t.Fatal(err)
		}
	case sample.All():
		if !bytes.Equal(measureAll(t), recordsFile) {
			t.Errorf("records.json is out of date: %s", howToUpdate)
		}
	}
	d := choices{mining: true, wait: 6}.design()
	for i, trick := range d.tricks() {
		if trick.Plan != SecretChain {
			continue
		}
		days, err := d.try(trick, d.days())
		if got, want := rowOf(days), recordOf(t, d).Rows[i]; err != nil || got != want {
			t.Errorf("got %+v (%v), but the record has %+v: %s", got, err, want, howToUpdate)
		}
	}
}

func TestOneChangedAnswerChangesTheKey(t *testing.T) {
	original := choices{mining: true, wait: 6}.design()
	for i := range 4 * (mostConfirmations + 1) {
		edited := original
		edited.Sell = func(confirmations int, cutOff, repeated bool) bool {
			isChanged := confirmations == i/4 && cutOff == (i&1 != 0) && repeated == (i&2 != 0)
			return original.Sell(confirmations, cutOff, repeated) != isChanged
		}
		if edited.key() == original.key() {
			t.Errorf("edit %d gets the record of the original rule", i)
		}
	}
}

// Another design's record stands in for one that was made before a change of the protocol.
func TestARecordThatTheRunsContradictIsNotUsed(t *testing.T) {
	stale := recordOf(t, choices{quorum: 4, wait: 1, members: true}.design())
	card, err := choices{quorum: 5, wait: 1, members: true}.design().score(stale)
	if err != nil || !card.IsRough || card.Total.Robbed != 0 {
		t.Errorf("got %+v, %v", card.Total, err)
	}
}
