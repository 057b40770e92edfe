package sandbox

import (
	"runtime/debug"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/watchdog"
)

// Limits of a judging child. The soft one makes it collect garbage harder, and the hard one ends it.
const (
	softMemory = 1 << 30
	hardMemory = 3 << 30
	orphanTime = 300 * time.Second // of a processor, for a child whose parent is gone
)

func limitSelf() {
	debug.SetGCPercent(400) // the process is short-lived
	debug.SetMemoryLimit(softMemory)
	_ = watchdog.Limits{Memory: hardMemory, Time: orphanTime}.LimitSelf() // The parent watches the child anyway.
}
