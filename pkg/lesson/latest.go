package lesson

import "github.com/faultline-go/faultline/pkg/sim"

// Latest is what each of the first n processes has output last; nil if it has
// output nothing.
//
// Deprecated: Loop over [sim.World.Outputs].
func Latest(w *sim.World, n int) []any {
	latest := make([]any, n)
	for _, out := range w.Outputs() {
		if int(out.Node) < n {
			latest[out.Node] = out.Value
		}
	}
	return latest
}
