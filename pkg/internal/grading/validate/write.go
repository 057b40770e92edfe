package validate

import (
	"fmt"
	"io"
	"strings"
)

// Write writes the report for people.
func (r Report) Write(w io.Writer) error {
	var b strings.Builder
	fmt.Fprintln(&b, r.Exercise)
	for _, f := range r.Findings {
		mark := "ok  "
		if len(f.Problems) > 0 {
			mark = "BAD "
		}
		outcome := "" // it may not have run at all
		if len(f.Fails) > 0 {
			outcome = "fails " + strings.Join(f.Fails, ", ")
		} else if len(f.Problems) == 0 {
			outcome = "passes everything"
		}
		fmt.Fprintln(&b, strings.TrimRight(fmt.Sprintf("  %s %-18s %s", mark, f.Version, outcome), " "))
		for _, p := range f.Problems {
			fmt.Fprintf(&b, "       %s\n", p)
		}
	}
	for _, m := range r.Missing {
		fmt.Fprintf(&b, "  BAD  %s\n", m)
	}
	if r.Finished() {
		fmt.Fprintln(&b, "  finished")
	} else {
		fmt.Fprintln(&b, "  not finished")
	}
	_, err := io.WriteString(w, b.String())
	return err
}
