package report

import (
	"bytes"
	"encoding/json"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// TestManualListsTheFieldsOfTheJSON compares the manual's two tables with what grade --json writes.
func TestManualListsTheFieldsOfTheJSON(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/reference/formats.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n## Verdicts\n")
	section, _, _ = strings.Cut(section, "\n## ")
	tables := regexp.MustCompile(`(?m)(^\|.*\n)+`).FindAllString(section, -1)
	if len(tables) != 2 {
		t.Fatalf("the section Verdicts has %d tables, want one for a report and one for a check", len(tables))
	}

	full := withAllFields[verdict.Verdict]()
	full.Checks = []verdict.Check{withAllFields[verdict.Check]()}
	empty := verdict.Verdict{Checks: []verdict.Check{{}}}
	for name, v := range map[string]verdict.Verdict{"full": full, "empty": empty} {
		report := writtenReport(t, v)
		check := report["checks"].([]any)[0].(map[string]any)
		for i, object := range []map[string]any{report, check} {
			written := slices.Sorted(maps.Keys(object))
			if listed := listedFields(tables[i], name == "full"); !slices.Equal(written, listed) {
				t.Errorf("the %s verdict has the fields %q, but docs/reference/formats.md lists %q", name, written, listed)
			}
		}
	}
}

// withAllFields returns a struct in which no exported string, integer or boolean is zero.
func withAllFields[T any]() (value T) {
	for _, field := range reflect.ValueOf(&value).Elem().Fields() {
		switch {
		case !field.CanSet():
		case field.Kind() == reflect.String:
			field.SetString("text")
		case field.Kind() == reflect.Bool:
			field.SetBool(true)
		case field.CanInt():
			field.SetInt(1)
		case field.CanUint():
			field.SetUint(1)
		}
	}
	return value
}

// writtenReport returns the object that grade --json writes for a verdict.
func writtenReport(t *testing.T, v verdict.Verdict) map[string]any {
	t.Helper()
	var out bytes.Buffer
	if err := WriteJSON(&out, []Report{OfNotebook(collect.Submission{}, v)}); err != nil {
		t.Fatal(err)
	}
	var reports []map[string]any
	if err := json.Unmarshal(out.Bytes(), &reports); err != nil {
		t.Fatal(err)
	}
	return reports[0]
}

// listedFields returns the sorted names in a table's first column.
func listedFields(table string, withOptional bool) (names []string) {
	quoted := regexp.MustCompile("`(\\w+)`")
	for row := range strings.Lines(table) {
		cells := strings.Split(row, "|")
		if !withOptional && strings.Contains(cells[2], "*optional:*") {
			continue
		}
		for _, m := range quoted.FindAllStringSubmatch(cells[1], -1) {
			names = append(names, m[1])
		}
	}
	slices.Sort(names)
	return names
}
