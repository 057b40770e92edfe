package validate

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/mutation"
)

const mutantPackage = "github.com/faultline-go/faultline/pkg/lab/linked/mutant"

// switched is the program with all changes in it, each behind its switch. The
// first one's number is given; the others follow.
func switched(r *mutation.Program, first int) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, "package main; import faultlineMutant %q", mutantPackage)
	for _, name := range slices.Sorted(maps.Keys(r.Lacks)) {
		// The change that needed a package may have been dropped.
		if slices.ContainsFunc(r.Changes, func(c mutation.Change) bool { return strings.Contains(c.Kind, name+".") }) {
			fmt.Fprintf(&b, "; import %s %q", name, r.Lacks[name])
		}
	}
	_, rest, _ := strings.Cut(r.Wrapped(r.Switches("faultlineMutant.Is", first)), "package main")
	b.WriteString(rest)
	b.WriteString("\nvar _ = faultlineMutant.Is // a version that only changes a type has no switch\n")
	return []byte(b.String())
}
