// Package copies lets a program in a web page, which has one thread, use more cores. The page
// starts copies of the program (pkg/internal/viewer/web/src/wasm/spawn.js), and passes their reports on.
// On other platforms there are no copies.
package copies

import "time"

// Order says what a copy does. Exactly one of its fields is set.
type Order struct {
	// Share is some of an experiment's runs, which the copy makes before main begins.
	Share string
	// Repeat is a live.Input, with which the copy runs the cell.
	Repeat string
}

// worthCopies is how long the rest of a job must take for copies to be worth starting.
const worthCopies = 500 * time.Millisecond

// AreWorthStarting reports whether a job needs copies, given the time for its first pieces.
func AreWorthStarting(took time.Duration, done, total int) bool {
	return took > worthCopies/10 && took*time.Duration(total-done) > worthCopies*time.Duration(done)
}
