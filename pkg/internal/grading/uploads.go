package grading

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// writeUploads writes a table for each of the platform's assignments that has grades to import.
func (c *Class) writeUploads() error {
	if c.holdsUploads() {
		return nil
	}
	record, err := c.dir.Uploads(c.present)
	if err != nil {
		return err
	}
	u := uploader{Class: c, record: record, grades: c.Reports}
	u.readGrades()
	for _, a := range c.Book.Assignments {
		if sheets := c.Book.SheetsOf(a.Name); len(sheets) > 0 && !a.IsResit {
			u.writeAll("worksheet", sheets, func(e string) bool { return slices.Contains(a.Exercises, e) })
			u.inMoodle = append(u.inMoodle, a.Exercises...)
		}
	}
	if c.hasGradebook() {
		u.writeAll("gradebook", c.exports(), func(string) bool { return true })
	}
	return record.Save()
}

// uploader has what all uploads of a run share. Its maps are indexed by student and exercise.
type uploader struct {
	*Class
	record   *folder.Uploads
	grades   []report.Report // one for each student and exercise
	inMoodle []string        // the exercises that have a worksheet

	entries map[[2]string]rules.Entry
	// unrecorded has the last run's grades if that run kept no record of uploads.
	unrecorded map[[2]string]rules.Entry
	// byHand has the grades with points by hand. The value is true if the student's own line replaces the grade.
	byHand map[[2]string]bool
	// reduced has the grades from which Canvas deducts its late penalty. The value is false if it must not.
	reduced map[[2]string]bool
}

func (u *uploader) readGrades() {
	u.entries, u.byHand, u.reduced = map[[2]string]rules.Entry{}, map[[2]string]bool{}, map[[2]string]bool{}
	for _, r := range u.grades {
		key := [2]string{r.Student, r.Exercise}
		u.entries[key] = r.Entry()
		if r.IsLateOnCanvas {
			u.reduced[key] = r.IsLeftToCanvas
		}
		if own := u.Material.Find(r.Exercise); own != nil && own.Problem != nil { // not even its maximum is known
			u.entries[key] = rules.Entry{State: rules.Unknown}
		}
		if r.ByHand {
			u.byHand[key] = false
		}
	}
	for _, m := range u.marks.Rules() {
		u.byHand[[2]string{m.Name, m.Exercise}] = !m.Relative
	}
	if u.record.IsNew {
		last, _ := u.dir.LastRun().Follow(u.present)
		u.unrecorded = last.Entries()
	}
}

// upload is the making of the file for one assignment.
type upload struct {
	*uploader
	*roster.Assignment        // from the latest table that has it
	source             string // that table's path
	columns            []roster.Column
	rows               []row
	overdue            overdue
}

// row has a student's cell in the latest table that lists the student, and in those that may be as recent.
type row struct {
	folder.Place
	id        string // on the platform
	downloads []shown
}

// shown is a grade as one download shows it.
type shown struct {
	roster.Cell
	path     string
	download folder.Download
	decimals int
	grade    string // the stored one, in normal form
	missed   bool   // the download seems outdated, so the grade is from the record
}

// writeAll writes the uploads of some exercises, given the platform's tables with the latest first.
func (u *uploader) writeAll(kind string, sheets []collect.Table, isWanted func(exercise string) bool) {
	var columns []roster.Column
	for _, e := range u.Book.Exercises {
		if isWanted(e.Name) && slices.ContainsFunc(u.grades, func(r report.Report) bool { return r.Exercise == e.Name }) {
			columns = append(columns, roster.Column{Exercise: e.Name, Most: e.Max()})
		}
	}
	ages := convert.All(sheets, describeDownload)
	var uploads []*upload
	var unexported, absent []string
	for c, column := range columns {
		assignments := convert.All(sheets, func(s collect.Table) *roster.Assignment { return s.List.Assignment(columns, c) })
		for i, a := range assignments {
			if a != nil && uploadOf(uploads, a) == nil {
				uploads = append(uploads, &upload{uploader: u, Assignment: a, source: sheets[i].Path, columns: columns})
			}
		}
		for _, r := range u.grades {
			if r.Exercise != column.Exercise {
				continue
			}
			found, a := u.findRow(r, sheets, assignments, ages)
			switch isStranger := u.Book.Roster != nil && r.Who.ID == ""; {
			case a != nil:
				found.Table = kind
				uploadOf(uploads, a).add(found, isStranger)
			case r.Submission == "" && !r.ByHand, r.Excused, isStranger, kind == "gradebook" && slices.Contains(u.inMoodle, r.Exercise):
			case cmp.Or(assignments...) == nil:
				unexported = append(unexported, folder.Number(r.Exercise))
			case !slices.Contains(absent, found.Name):
				absent = append(absent, found.Name)
			}
		}
	}
	uploads = slices.DeleteFunc(uploads, func(one *upload) bool { return one.rows == nil })
	for _, one := range uploads {
		name := one.Platform() + "-" + strings.Join(one.numbers(), "-")
		if slices.ContainsFunc(uploads, func(other *upload) bool { return other != one && slices.Equal(other.Exercises, one.Exercises) }) {
			name += "-" + one.ID
		}
		path := classUploads + "/" + name + ".csv"
		for n := 2; u.files[path] != nil; n++ { // each section may have its own assignment
			path = fmt.Sprintf("%s/%s-%d.csv", classUploads, name, n)
		}
		one.write(path)
	}
	if unexported != nil {
		u.Notices.Decide("there is no upload for %s, because no export of the gradebook has such an assignment: put the exercise's number into the assignment's name, export the gradebook, and save it in %s/gradebooks/",
			strings.Join(slices.Compact(unexported), ", "), folder.In)
	}
	if absent != nil && (u.Book.Roster != nil || kind == "worksheet") { // a missing roster has its own decision
		u.Notices.Decide("the upload lacks grades of %s, because no %s has a row for them and their assignment (the latest is %s): download one that has, or take those who have left off the class list",
			strings.Join(absent, ", "), kind, sheets[0].Path)
	}
}

func uploadOf(uploads []*upload, a *roster.Assignment) *upload {
	if i := slices.IndexFunc(uploads, func(u *upload) bool { return u.ID == a.ID }); i >= 0 {
		return uploads[i]
	}
	return nil
}

// findRow returns the row for a report, and its assignment. That is nil if no table has both the
// student and the exercise. The slices have an element for each table.
func (u *uploader) findRow(r report.Report, sheets []collect.Table, assignments []*roster.Assignment, ages []folder.Download) (found row, latest *roster.Assignment) {
	found.Place = folder.Place{Student: r.Student, Name: r.Name(), Run: formatDate(u.now)}
	var first collect.Table
	for i, a := range assignments {
		if a == nil || latest != nil && (a.ID != latest.ID || isOutdated(sheets[i], first)) {
			continue
		}
		s, isListed := rowOf(r, u.Book.Roster, sheets[i].List)
		if !isListed || slices.Contains(found.Downloads, ages[i].Fingerprint) {
			continue
		}
		if latest == nil {
			latest, first = a, sheets[i]
			found.id, found.Seen = s.ID, ages[i].Seen
		}
		found.Downloads = append(found.Downloads, ages[i].Fingerprint)
		found.downloads = append(found.downloads, shown{Cell: a.Cell(s), path: sheets[i].Path, download: ages[i], decimals: a.Decimals})
	}
	return found, latest
}

// isOutdated reports whether a table is known to be older than the latest one that lists a student.
func isOutdated(t, latest collect.Table) bool {
	if t.List.Worksheet() != nil {
		return gradebook.IsOlder(t, latest)
	}
	return compareExports(t, latest) != 0
}

func rowOf(r report.Report, roster, list *roster.List) (roster.Student, bool) {
	entries := list.Submitters(r.From.Origin.Owner())
	switch isListed := roster != nil && r.Who.ID != ""; {
	case len(entries) == 1 && roster != nil && (!isListed || gradebook.IsAnonymous(entries[0])):
		return entries[0].Student, true
	case isListed:
		return list.Same(r.Who, roster)
	}
	return list.Named(r.Student)
}

// add adds a row once. Somebody who is not on the class list takes no row from a student who is.
func (u *upload) add(r row, isStranger bool) {
	r.Exercises = u.numbers()
	switch i := slices.IndexFunc(u.rows, func(other row) bool { return other.id == r.id }); {
	case i < 0:
		u.rows = append(u.rows, r)
	case !isStranger:
		u.rows[i] = r
	}
}

func (u *upload) numbers() []string { return convert.All(u.Exercises, folder.Number) }

// write writes the file, unless the platform has all grades. A table that cannot take them does not hold up the others.
func (u *upload) write(path string) {
	if u.Problem != nil {
		u.Notices.Decide("%s gives no upload file: %v", u.source, u.Problem)
		return
	}
	exercises := strings.Join(u.numbers(), " and ")
	if u.IsHidden() {
		u.Notices.Decide("%s has N/A for everybody in %s, so Canvas would import no grade: turn off anonymous grading or post the grades, assign it to the class, and download the gradebook and the submissions again", u.source, exercises)
		return
	}
	slices.SortStableFunc(u.rows, func(a, b row) int {
		x, y := a.downloads[0], b.downloads[0]
		return cmp.Or(strings.Compare(x.path, y.path), cmp.Compare(x.Student, y.Student))
	})
	var cells []roster.Cell
	var notices rules.Notices
	for _, r := range u.rows {
		gradeFrom := func(entries map[[2]string]rules.Entry, notices *rules.Notices) roster.Grade {
			return u.Grade(r.Name, func(c int) rules.Entry { return entries[[2]string{r.Student, u.columns[c].Exercise}] }, notices)
		}
		u.record.Add(r.Place, gradeFrom(u.unrecorded, new(rules.Notices)).Text, folder.Written)
		switch ours := gradeFrom(u.entries, &notices); {
		case slices.ContainsFunc(u.Exercises, func(e string) bool { return u.isInQuestion(r.Student, e) }):
		case !r.downloads[0].IsClosed():
			if cell := u.choose(r, ours); cell.Text != "" {
				cells = append(cells, cell)
			}
		case ours.State == rules.Earned, ours.State == rules.Missing:
			u.Notices.Decide("%s, %s: %s has N/A, so the upload has no grade: assign it to the student and export the gradebook again, or excuse the student", r.Name, exercises, r.downloads[0].path)
		}
	}
	if cells != nil {
		u.files[path] = u.Upload(cells, &notices)
	}
	u.reportOverdue(path)
	for _, notice := range notices {
		u.Notices.Add(rules.Notice{Text: path + ": " + notice.Text, Decision: notice.Decision})
	}
}

// isByHand reports whether points by hand affect a grade, and whether the student's own lines decide all of it.
func (u *upload) isByHand(student string) (partly, wholly bool) {
	wholly = true
	for _, exercise := range u.Exercises {
		replaced, given := u.byHand[[2]string{student, exercise}]
		partly, wholly = partly || given, wholly && replaced
	}
	return partly, wholly
}

// choose returns a student's cell with the grade to write, which is empty if there is none. It
// replaces only an empty cell, a grade that we wrote, or an accepted grade for which there are new
// points by hand.
func (u *upload) choose(r row, ours roster.Grade) roster.Cell {
	p, downloads := r.Place, r.downloads
	for i, d := range downloads {
		if !d.IsClosed() {
			downloads[i].grade = u.record.Stored(p, folder.Normal(d.Text), d.decimals, formatDate(d.Graded))
		}
	}
	latest := slices.MaxFunc(downloads, func(a, b shown) int { return cmp.Compare(u.record.Recency(p, a.grade), u.record.Recency(p, b.grade)) })
	if missed, seen := u.record.Missed(p, latest.grade); missed != "" {
		latest.grade, latest.missed, p.Seen, downloads = missed, true, seen, nil
	}
	theirs, cell := latest.grade, latest.Cell
	cell.Text = ""
	if before := u.beforePenalty(p, ours, latest); before != "" {
		p.Shown, theirs = theirs, before
		downloads = []shown{{path: latest.path, download: latest.download, grade: before}}
	}
	if !agrees(latest.grade, ours) {
		u.questionPenalty(p, ours)
	}
	isForeign := theirs != "" && !slices.Contains(u.record.Ours(p), theirs)
	isAccepted := u.record.Is(p, theirs, folder.Accepted)
	partlyByHand, whollyByHand := u.isByHand(p.Student)
	switch {
	case agrees(theirs, ours):
		if isForeign && (partlyByHand || isAccepted || u.record.Is(p, theirs, folder.Kept)) {
			u.record.Add(p, theirs, folder.Accepted)
		} else {
			u.record.Add(p, theirs, folder.Written)
			u.record.Add(p, theirs, folder.Arrived)
		}
		if u.record.MayHaveChanged(p, theirs, latest.download) {
			u.record.Add(p, theirs, folder.Written)
			cell.Text = ours.Text
		}
	case !isForeign, isAccepted && whollyByHand:
		if cell.Text = u.replace(p, ours, theirs); cell.Text != "" {
			u.checkArrival(p, theirs, downloads)
		}
	default:
		u.keep(p, ours, latest, downloads)
	}
	return cell
}

// replace returns our grade for a cell that may be overwritten, or "" if there is none to write.
func (u *upload) replace(p folder.Place, ours roster.Grade, theirs string) string {
	u.record.Add(p, theirs, folder.Arrived)
	if n, _ := table.Number(theirs); ours.State == rules.Missing && n > 0 && !u.record.IsReplaceable(p, theirs) {
		ours.Text = "" // a download may have been removed by mistake
	}
	if ours.Text != "" {
		u.record.Add(p, ours.Text, folder.Written)
		return ours.Text
	}
	if theirs != "" {
		advice := map[rules.State]string{
			rules.Unknown: "the points are now unknown",
			rules.Missing: "this run has no work of the student: put the file back, or give 0 by hand",
			rules.Pending: "there is no grade yet: remove it on the platform",
			rules.Excused: "the student is excused: remove it on the platform, and download the table again",
		}[ours.State]
		text := fmt.Sprintf("%s, %s: the platform keeps the earlier %s, although %s", p.Name, strings.Join(p.Exercises, " and "), theirs, advice)
		isDecided := ours.State == rules.Pending || ours.State == rules.Unknown // which has its own decision
		u.Notices.Add(rules.Notice{Text: text, Decision: !isDecided})
	} else if ours.State == rules.Excused {
		u.Notices.Note("%s is excused from %s, so the upload has no grade: if the platform already has one, remove it there", p.Name, strings.Join(p.Exercises, " and "))
	}
	return ""
}

// agrees reports whether the platform has our grade, as nearly as points with two decimals allow.
func agrees(theirs string, ours roster.Grade) bool {
	a, isNumber := table.Number(theirs)
	if b, ok := table.Number(ours.Text); ok && isNumber {
		return math.Abs(a-b) <= 0.00501*ours.Scale
	}
	return ours.State == rules.Excused && theirs == rules.ExcusedText
}

// keep records a grade that somebody else has entered, and asks for a decision.
func (u *upload) keep(p folder.Place, ours roster.Grade, latest shown, downloads []shown) {
	theirs := latest.grade
	var rivalry string
	for _, other := range downloads {
		text := other.grade
		if text != theirs && u.record.Recency(p, text) == math.MaxInt {
			u.record.Add(p, text, folder.Kept)
		}
		if text != theirs && text != "" {
			rivalry = fmt.Sprintf("; if %s, which has %s, is the later download, remove or replace the earlier one", other.path, text)
		}
	}
	u.record.Add(p, theirs, folder.Kept)
	points := "the points"
	if n, ok := table.Number(theirs); ok {
		points = `"` + rules.Number(n/ours.Scale) + ` points"`
	} else if theirs == rules.ExcusedText {
		points = theirs
	}
	if len(p.Exercises) > 1 {
		points += " in all"
	}
	source := latest.path
	if latest.missed {
		source = fmt.Sprintf("according to %s; %s does not show it and seems outdated, so download it again", folder.UploadsFile, latest.path)
	}
	u.Notices.Decide("%s, %s: the platform has %s (%s), which Faultline did not write, so the upload leaves it alone; Faultline would give %s. To accept it, enter %s under points in %s; to overwrite it, change %s to %s in its last line of %s%s",
		p.Name, strings.Join(p.Exercises, " and "), theirs, source, cmp.Or(ours.Text, "no grade"), points, u.plan.ByHand.Text, folder.Kept, folder.Replaceable, folder.UploadsFile, rivalry)
}
