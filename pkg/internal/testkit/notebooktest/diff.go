// Package notebooktest executes the committed notebooks, beside and apart from
// the tests of what executes them.
package notebooktest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// DiffOutputs compares two lists of outputs byte by byte and says where they
// first differ; "" if nowhere.
func DiffOutputs(want, got []*notebook.Output) string {
	for i := range max(len(want), len(got)) {
		switch {
		case i >= len(want):
			return fmt.Sprintf("output %d, %s, is not committed", i+1, kind(got[i]))
		case i >= len(got):
			return fmt.Sprintf("output %d, %s, is committed but did not come", i+1, kind(want[i]))
		}
		if diff := diffOutput(want[i], got[i]); diff != "" {
			return fmt.Sprintf("output %d: %s", i+1, diff)
		}
	}
	return ""
}

func diffOutput(want, got *notebook.Output) string {
	if kind(want) != kind(got) {
		return fmt.Sprintf("%s is committed, %s came", kind(want), kind(got))
	}
	if diff := diffText(want.Text, got.Text); diff != "" {
		return "text: " + diff
	}
	if diff := diffText(want.ErrorValue, got.ErrorValue); diff != "" {
		return "error: " + diff
	}
	for mime := range want.Data {
		if mime == "image/png" && want.String(mime) != got.String(mime) {
			return fmt.Sprintf("image/png: another picture, %d characters, committed are %d", len(got.String(mime)), len(want.String(mime)))
		}
		if diff := diffText(fmt.Sprint(want.Data[mime]), fmt.Sprint(got.Data[mime])); diff != "" {
			return mime + ": " + diff
		}
	}
	return ""
}

// kind names an output by its type, stream and MIME types.
func kind(o *notebook.Output) string {
	var mimes []string
	for mime := range o.Data {
		mimes = append(mimes, mime)
	}
	slices.Sort(mimes)
	return strings.TrimSpace(strings.Join([]string{o.Type, o.Name, strings.Join(mimes, "+")}, " "))
}

// diffText shows the first line in which two texts differ.
func diffText(want, got string) string {
	if want == got {
		return ""
	}
	a, b := strings.Split(want, "\n"), strings.Split(got, "\n")
	for i := range min(len(a), len(b)) {
		if a[i] != b[i] {
			return fmt.Sprintf("line %d is %.200q, committed is %.200q", i+1, b[i], a[i])
		}
	}
	return fmt.Sprintf("%d lines, committed are %d", len(b), len(a))
}
