//go:build !unix

package cputime

import "time"

// started is set on first use, because the sandbox's guests also initialise this package, and lack the clock's code.
var started time.Time

// Self returns the time since its first call, because a web page has no better clock.
func Self() time.Duration {
	if started.IsZero() {
		started = time.Now()
	}
	return time.Since(started)
}
