//go:build !unix

package bench

import "time"

var testsBegan = time.Now()

// ProcessorTime is the time of day where there is nothing better.
func ProcessorTime() time.Duration { return time.Since(testsBegan) }
