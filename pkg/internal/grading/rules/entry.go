package rules

// State says what a table may show of a grade. The state of a sum is the highest of its parts.
type State int

const (
	// Pending is work that may still be handed in. Its cell stays empty.
	Pending State = iota
	// Missing is work that was not handed in before its exercise closed. It has 0 points.
	Missing
	// Earned is a grade with known points.
	Earned
	// Unknown is a grade that the instructor has to settle. It is never written as a number.
	Unknown

	// Excused is an exercise that does not count for a student.
	Excused State = -1
)

// ExcusedText stands for Excused in a table.
const ExcusedText = "EX"

// Entry is a grade, or a sum of grades, in a table.
type Entry struct {
	State  State
	Points float64
}

// Plus returns the sum of two entries.
func (e Entry) Plus(other Entry) Entry {
	return Entry{max(e.State, other.State), e.Points + other.Points}
}
