package gradebook

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// AddFolders extends the result of [Book.ForFolders] for the students who have no submission in
// Moodle, but have other work, points by hand or a comment. Each gets a copy of a report that
// lies in the folder which the worksheet's participant number gives them.
func (b *Book) AddFolders(reports []verdict.Report, hasComment func(verdict.Report) bool) []verdict.Report {
	served := map[[2]string]bool{}
	for _, r := range reports {
		if r.From.Origin.System == moodle && r.From.Origin.Student != "" {
			served[[2]string{r.Student, r.Exercise}] = true
		}
	}
	all := slices.Clone(reports)
	for _, r := range reports {
		key, sheet := [2]string{r.Student, r.Exercise}, b.sheetOf(r.Exercise)
		if served[key] || r.Submission == "" && !r.ByHand && !hasComment(r) {
			continue
		}
		served[key] = true
		switch entries := b.entryOf(b.people.byID[r.Student].Student, sheet); {
		case entries == nil:
		case entries[0].Group != "":
			b.note("Moodle's zip has no page for %s in %s, because it needs the number of a group's submission: send the page from out/students", entries[0].Student, number(r.Exercise))
		default:
			download, folder := b.placeInMoodle(r, sheet, entries[0].Folder)
			r.From.Path, r.From.Origin.System, r.From.Origin.Student = download+folder+"_assignsubmission_file/", moodle, folder
			all = append(all, r)
		}
	}
	return all
}

// placeInMoodle returns the download and the folder for a student's page. It prefers the student's
// folder with other work for the assignment, and then a download with work on the exercise.
func (b *Book) placeInMoodle(r verdict.Report, sheet *roster.List, folder string) (download, name string) {
	download = r.Exercise + "/" // there may be no download at all
	for _, w := range b.work {
		m := moodleFolder.FindStringSubmatch(w.report.From.Path)
		switch {
		case m == nil || w.sheet != sheet || w.OtherAssignment:
		case w.Student == r.Student:
			return m[1], w.report.From.Origin.Student
		case w.Exercise == r.Exercise && !w.report.Untouched:
			download = m[1]
		}
	}
	return download, folder
}
