package zoo_test

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/zoo"
)

var ordinary = flag.Int("ordinary", 0, "add the missing lines to the table of ordinary storms, from so many runs of each kind")

// busy has many clients, which read, write and add, in a hurricane. Where no
// server may crash, none does.
func busy(s trial.Service) trial.Service {
	upright := s.Weather != trial.Weather{} && s.Weather.Crashes == 0
	s.Clients, s.Operations, s.Command, s.Weather = 8, 12, trial.Mixed, trial.Hurricane
	if upright {
		s.Weather.Crashes = 0
	}
	return s
}

// general says whether the mutant's protocol promises something in any storm.
func general(m zoo.Mutant) bool { return m.Service.Once == nil && m.Protocol != "nakamoto" }

// TestHurricanes: the right protocols survive the hurricanes that catch mutants.
func TestHurricanes(t *testing.T) {
	sample.Slow(t)
	tried, first := map[string]bool{}, sample.Seed(t)
	for _, m := range zoo.All() {
		if tried[m.Protocol] || !general(m) || m.Right.Adjust != nil || m.Right.Weather == trial.Fair {
			continue
		}
		tried[m.Protocol] = true
		result, err := explore.Seeds(t.Context(), explore.Options{First: first, Runs: 60}, func(seed uint64) error {
			r, err := trial.Run(busy(m.Right), seed)
			if err == nil {
				err = r.Err()
			}
			return err
		})
		if err != nil || len(result.Failures) > 0 {
			t.Errorf("%s: %v %v", m.Protocol, result, err)
		}
	}
	if len(tried) < 8 {
		t.Errorf("only %v were tried", tried)
	}
}

// breaks says whether a run violates the property.
func breaks(s trial.Service, seed uint64, property string) bool {
	r, err := trial.Run(s, seed)
	for _, v := range r.Verdicts {
		if err == nil && v.Property == property && v.Outcome == check.Violated {
			return true
		}
	}
	return false
}

// TestOrdinaryStorms keeps a table of what catches a mutant without the setting
// that was made for it: the lowest seed of a storm, and of a hurricane with many
// clients. A mutant with neither (0) is shown by its own setting only.
func TestOrdinaryStorms(t *testing.T) {
	sample.Slow(t)
	const file = "testdata/ordinary.txt"
	if *ordinary > 0 {
		writeOrdinary(t, file)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	caught, own := 0, []string{}
	for line := range strings.Lines(string(data)) {
		var name string
		var storm, hurricane uint64
		if _, err := fmt.Sscan(line, &name, &storm, &hurricane); err != nil {
			t.Fatalf("%s: %q: %v", file, line, err)
		}
		m, err := zoo.Find(name)
		if err != nil {
			t.Fatal(err)
		}
		if storm > 0 && !breaks(m.Ordinary(), storm, m.Property) || hurricane > 0 && !breaks(busy(m.Ordinary()), hurricane, m.Property) {
			t.Errorf("%s is not caught by storm %d and hurricane %d: delete its line and run with -ordinary 1500", name, storm, hurricane)
		}
		if storm+hurricane > 0 {
			caught++
		} else {
			own = append(own, name)
		}
	}
	if listed := caught + len(own); listed != len(zoo.All()) {
		t.Errorf("%s lists %d of %d mutants: run with -ordinary 1500", file, listed, len(zoo.All()))
	}
	listedInNotebook(t, caught, own)
	t.Logf("%d mutants are caught by ordinary storms; only a setting of its own shows %s", caught, strings.Join(own, ", "))
}

// listedInNotebook expects notebook 19 to say what the table says.
func listedInNotebook(t *testing.T, caught int, own []string) {
	text, err := os.ReadFile(committed.Lesson("19-can-you-trust-this.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	claims := []string{fmt.Sprintf("all %d mutants", caught+len(own)), fmt.Sprintf("%d mutants are caught", caught)}
	for _, name := range own {
		claims = append(claims, "`"+path.Base(name)+"`")
	}
	for _, claim := range claims {
		if !bytes.Contains(text, []byte(claim)) {
			t.Errorf("notebook 19 does not say %q", claim)
		}
	}
}

func writeOrdinary(t *testing.T, file string) {
	lowest := func(s trial.Service, property string) uint64 {
		result, err := explore.Seeds(t.Context(), explore.Options{Runs: *ordinary}, func(seed uint64) error {
			if breaks(s, seed, property) {
				return fmt.Errorf("caught")
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		if len(result.Failures) == 0 {
			return 0
		}
		return result.Failures[0].Seed
	}
	old, _ := os.ReadFile(file) // without a file, all lines are missing
	lines := map[string]string{}
	for line := range strings.Lines(string(old)) {
		name, _, _ := strings.Cut(line, " ")
		lines[name] = line
	}
	var table bytes.Buffer
	for _, m := range zoo.All() {
		if line, listed := lines[m.FullName()]; listed {
			table.WriteString(line)
			continue
		}
		storm, hurricane := m.Seed, uint64(0) // its setting is its protocol's
		if general(m) {
			storm, hurricane = lowest(m.Ordinary(), m.Property), lowest(busy(m.Ordinary()), m.Property)
		}
		fmt.Fprintf(&table, "%-42s %5d %5d\n", m.FullName(), storm, hurricane)
	}
	if err := os.WriteFile(file, table.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}
