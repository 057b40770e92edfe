package limit

import (
	"os"
	"strconv"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/watchdog"
)

// usual are the limits of a cell's program, where the machine has more.
const (
	usualMemory = 4 << 30
	usualTime   = time.Hour
)

// Stack is how many bytes the calls of a cell may take: a million of them, or so.
const Stack = 256 << 20

// Memory is how many bytes a cell may use: 4 GB, or half of what the machine has;
// or as many GB as FAULTLINE_CELL_MEMORY says.
func Memory() int64 {
	if gigabytes, err := strconv.ParseInt(os.Getenv("FAULTLINE_CELL_MEMORY"), 10, 16); err == nil && gigabytes > 0 {
		return gigabytes << 30
	}
	if machine := watchdog.MachineMemory(); machine > 0 {
		return min(usualMemory, machine/2)
	}
	return usualMemory
}

// Time is how long a cell may run: an hour, or what FAULTLINE_CELL_TIME says,
// such as 8h.
func Time() time.Duration {
	if limit, err := time.ParseDuration(os.Getenv("FAULTLINE_CELL_TIME")); err == nil && limit > 0 {
		return limit
	}
	return usualTime
}
