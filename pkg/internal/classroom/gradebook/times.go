package gradebook

import "time"

// Time says when one version of a file was handed in.
type Time struct {
	// Student is any name that the class list has for the student, or the name of a team.
	Student  string
	Exercise string // the full name
	// Content is the start of the hash of the notebook's cells.
	Content string
	// At is zero if the time is not known, so that the instructor can fill it in.
	At time.Time
	// File is the path under which the version was first found. It is only for the reader.
	File string
}

// Record returns Options.Times with what this run has added: the time of each file that a
// worksheet has dated beyond doubt, and an empty time for each file that needs one. It
// keeps every given line in its place, and changes none that has a time. Call it after [Book.Read].
func (b *Book) Record() []Time { return b.Times }
