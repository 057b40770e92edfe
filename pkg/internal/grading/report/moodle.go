package report

import (
	"archive/zip"
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
)

// Recipient is a student or a group in one of Moodle's assignments.
type Recipient struct {
	// Name and Number begin the names of the recipient's files. Moodle reads only the number.
	Name, Number string
	// Reports are those of one student. For a group, they must have nothing that was given to one member.
	Reports []Report
	IsGroup bool
}

// MoodleArchive returns the zip for Moodle's "Upload multiple feedback files in a zip".
func MoodleArchive(exercises []*exercise.Exercise, recipients []Recipient, marks gradebook.Marks) ([]byte, error) {
	var data bytes.Buffer
	archive, lines := zip.NewWriter(&data), index(marks)
	for _, to := range recipients {
		reports := slices.Clone(to.Reports)
		for i := range reports {
			if to.IsGroup {
				reports[i].Student, reports[i].Who = cmp.Or(reports[i].Team, to.Name), roster.Student{Last: to.Name}
			}
		}
		recipient := Class{Exercises: exercises, Reports: reports}.students(lines)[0]
		page, err := written(studentPage, recipient.Name, recipient)
		if err != nil {
			return nil, err
		}
		// Moodle before 4.1 needs the last underscore, and later versions accept it.
		name := strings.NewReplacer("_", " ", "/", " ", `\`, " ").Replace(to.Name) + "_" + to.Number + "_assignsubmission_file_/feedback.html"
		w, err := archive.Create(name)
		if err == nil {
			_, err = w.Write(page)
		}
		if err != nil {
			return nil, err
		}
	}
	err := archive.Close()
	return data.Bytes(), err
}
