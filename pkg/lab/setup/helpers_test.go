package setup

import (
	"fmt"
	"time"
)

// within waits for a condition, up to a limit, and says whether it came.
func within(limit time.Duration, holds func() bool) bool {
	for deadline := time.Now().Add(limit); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		if holds() {
			return true
		}
	}
	return holds()
}

func hex8(n int) string { return fmt.Sprintf("%08x", n) }
