package gradebook

import "github.com/faultline-go/faultline/pkg/grade/class"

// Sheet is one download of a grading worksheet.
type Sheet struct {
	Path string
	List *class.List
}

// Assignment is an assignment in Moodle, with its latest worksheet.
type Assignment struct {
	Sheet
	Exercises []string
}

// Assignments returns the assignments whose exercises are known, in the course's order. Call
// it after [Book.Read]. For an upload file, make another book with the same options, but with
// the assignment's list as Class.List and its exercises as Asked.
func (b *Book) Assignments() []Assignment { return nil }
