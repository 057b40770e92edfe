package rules

// Identity is how one list names a student.
type Identity struct {
	ID, Name, Email string
	// Logins are the list's further IDs, separated by spaces.
	Logins string
}
