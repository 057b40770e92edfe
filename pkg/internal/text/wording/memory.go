package wording

// A cell fails in these words at its memory limit, whether it crashes or the watchdog kills it.
// The advice follows the calls, if those are known.
const (
	OutOfMemory  = "The cell has exceeded its memory limit: does something keep growing?"
	MemoryAdvice = "\n  → look for an endless loop, or lower the sizes in the cell" +
		"\n  → to set this notebook's limit in GB, run a line such as `%env FAULTLINE_CELL_MEMORY 8`" +
		" (if the computer has that much, and not in the web version)"
)
