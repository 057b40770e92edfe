//go:build !unix

package exercise

import "time"

var started = time.Now()

// processorTime returns the time since this program started, because a web page has no better clock.
func processorTime() time.Duration { return time.Since(started) }
