package grading

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// writeUploads fills one table for each of Moodle's assignments and for each gradebook.
func (c *Class) writeUploads() error {
	record, err := c.dir.Uploads(c.present)
	if err != nil {
		return err
	}
	best := verdict.Best(c.Reports)
	for _, a := range c.Book.Assignments() {
		own := slices.DeleteFunc(slices.Clone(best), func(r verdict.Report) bool { return !slices.Contains(a.Exercises, r.Exercise) })
		u := upload{Class: c, record: record, kind: "worksheet", grades: own}
		u.write("moodle-"+strings.Join(convert.All(a.Exercises, folder.Number), "-"), a.Sheet, a.Rivals)
	}
	for _, exports := range c.gradebooks() {
		u, latest := upload{Class: c, record: record, kind: "gradebook", grades: best}, exports[0]
		u.write("filled-"+strings.TrimSuffix(filepath.Base(latest.Path), filepath.Ext(latest.Path)), latest, exports[1:])
	}
	return record.Save()
}

// upload is the making of one file for the platform.
type upload struct {
	*Class
	record *folder.Uploads
	kind   string           // see [folder.Place]
	grades []verdict.Report // one for each student and exercise

	origin folder.Place // has the fields that all places in this upload share
	// overdue collects the grades that an earlier run has written, and that a later download lacks.
	overdue *overdue
	// byHand has the grades with points by hand, by student and exercise number. The value is true
	// if the student's own line replaces the grade.
	byHand map[[2]string]bool
}

func (u upload) gradesByHand() map[[2]string]bool {
	byHand := map[[2]string]bool{}
	for _, r := range u.grades {
		if r.ByHand {
			byHand[[2]string{r.Student, folder.Number(r.Exercise)}] = false
		}
	}
	for _, m := range asRules(u.marks) {
		byHand[[2]string{m.Name, folder.Number(m.Exercise)}] = !m.Relative
	}
	return byHand
}

// isByHand reports whether points by hand affect a grade, and whether the student's own lines decide all of it.
func (u upload) isByHand(p folder.Place) (partly, wholly bool) {
	wholly = true
	for _, number := range p.Exercises {
		replaced, given := u.byHand[[2]string{p.Student, number}]
		partly, wholly = partly || given, wholly && replaced
	}
	return partly, wholly
}

// shown is a grade as one download shows it.
type shown struct {
	text, path string
	missed     bool // the download seems outdated, so the text is from the record
	download   folder.Download
}

// write fills a platform's table. Any of its rivals may have the later grade of a student. A table
// that cannot be filled does not hold up the others.
func (u upload) write(name string, sheet gradebook.Sheet, rivals []gradebook.Sheet) {
	if len(u.grades) == 0 {
		return
	}
	sheets := append([]gradebook.Sheet{sheet}, rivals...)
	ages := convert.All(sheets, describeDownload)
	u.origin = folder.Place{Table: u.kind, Seen: ages[0].Seen, Run: formatDate(u.request.Now)}
	fingerprints := convert.All(ages, func(d folder.Download) string { return d.Fingerprint })
	u.origin.Downloads = slices.Compact(fingerprints) // the course file may name a worksheet that is also in the inbox
	u.byHand, u.overdue = u.gradesByHand(), &overdue{names: map[string][]string{}}
	path := classUploads + "/" + name + ".csv"
	for n := 2; u.files[path] != nil; n++ {
		path = fmt.Sprintf("%s/%s-%d.csv", classUploads, name, n)
	}
	entries := map[[2]string]rules.Entry{}
	for _, r := range u.grades {
		entry := r.Entry()
		if own := u.Material.Find(r.Exercise); own != nil && own.Problem != nil { // not even its maximum is known
			entry = rules.Entry{State: rules.Unknown}
		}
		entries[[2]string{r.Student, r.Exercise}] = entry
	}
	if u.record.IsNew { // earlier releases kept no record, but their last grades are known
		last, _ := u.dir.LastRun().Follow(u.present)
		u.visit(sheet, last.Entries(), func(p folder.Place, cell rules.Cell) { u.record.Add(p, cell.New, folder.Written) })
	}
	downloads := map[string][]shown{}
	for i, s := range sheets {
		u.visit(s, entries, func(p folder.Place, cell rules.Cell) {
			downloads[fmt.Sprint(p)] = append(downloads[fmt.Sprint(p)], shown{text: cell.Old, path: s.Path, download: ages[i]})
		})
	}
	var data bytes.Buffer
	notices, err := u.fill(&data, sheet, entries, func(p folder.Place, cell rules.Cell) string { return u.choose(p, cell, downloads[fmt.Sprint(p)]) })
	if err != nil {
		u.Notices.Decide("%s gives no upload file: %v", sheet.Path, err)
		return
	}
	u.files[path] = data.Bytes()
	u.overdue.report(&u.Notices, folder.Out+"/"+path)
	if _, absent := u.rows(sheet.List); absent != nil {
		u.Notices.Decide("%s has no row for %s, so %s lacks their grades: download it again, unless they belong to another section; take those who have left off the class list", sheet.Path, strings.Join(absent, ", "), path)
	}
	for _, notice := range notices {
		u.Notices.Add(rules.Notice{Text: path + ": " + notice.Text, Decision: notice.Decision})
	}
}

// visit calls see for each cell that fill would write.
func (u upload) visit(sheet gradebook.Sheet, entries map[[2]string]rules.Entry, see func(folder.Place, rules.Cell)) {
	_, _ = u.fill(io.Discard, sheet, entries, func(p folder.Place, cell rules.Cell) string { // write reports the problems of the latest table
		see(p, cell)
		return cell.Old
	})
}

// fill writes a table with entries, which are given by student and exercise. The rows of other
// people stay as they are.
func (u upload) fill(w io.Writer, sheet gradebook.Sheet, entries map[[2]string]rules.Entry, choose func(folder.Place, rules.Cell) string) (rules.Notices, error) {
	var columns []roster.Column
	for _, e := range u.Book.Class.Exercises {
		if slices.ContainsFunc(u.grades, func(r verdict.Report) bool { return r.Exercise == e.Name }) {
			columns = append(columns, roster.Column{Exercise: e.Name, Most: e.Max()})
		}
	}
	places, _ := u.rows(sheet.List)
	entry := func(student, column int) rules.Entry {
		if p, ok := places[sheet.List.Students[student].ID]; ok {
			return entries[[2]string{p.Student, columns[column].Exercise}]
		}
		return rules.Entry{State: rules.Unknown}
	}
	return sheet.List.Upload(w, columns, entry, func(cell rules.Cell) string {
		p, ok := places[sheet.List.Students[cell.Student].ID]
		if !ok {
			return cell.Old
		}
		p.Exercises = convert.All(cell.Exercises, folder.Number)
		return choose(p, cell)
	})
}

// rows returns our students by their IDs in a table, and the names of those who have work or
// points but no row.
func (u upload) rows(list *roster.List) (places map[string]folder.Place, absent []string) {
	places = map[string]folder.Place{}
	for _, r := range u.grades {
		name := cmp.Or(r.From.Who.String(), r.Student)
		if s, ok := rowOf(r, u.Book.Class.List, list); ok {
			p := u.origin
			p.Student, p.Name = r.Student, name
			places[s.ID] = p
		} else if isStranger := u.Book.Roster != nil && r.From.Who.ID == ""; (r.Submission != "" || r.ByHand) && !r.Excused && !isStranger && !slices.Contains(absent, name) {
			absent = append(absent, name)
		}
	}
	return places, absent
}

func rowOf(r verdict.Report, roster, list *roster.List) (roster.Student, bool) {
	if roster != nil && r.From.Who.ID != "" {
		return list.Same(r.From.Who, roster)
	}
	if entries := list.Submitters(r.From.Origin.Student); len(entries) == 1 && roster != nil {
		return entries[0].Student, true
	}
	return list.Named(r.Student)
}

// choose returns the text of a cell. It replaces only an empty cell, a grade that we wrote, or an
// accepted grade for which there are new points by hand.
func (u upload) choose(p folder.Place, cell rules.Cell, downloads []shown) string {
	latest := slices.MaxFunc(downloads, func(a, b shown) int {
		return cmp.Compare(u.record.Recency(p, folder.Normal(a.text)), u.record.Recency(p, folder.Normal(b.text)))
	})
	if missed, seen := u.record.Missed(p, folder.Normal(latest.text)); missed != "" {
		if strings.Contains(cell.Old+cell.New, ",") {
			missed = strings.Replace(missed, ".", ",", 1)
		}
		latest.text, latest.missed, p.Seen, downloads = missed, true, seen, nil
	}
	theirs := folder.Normal(latest.text)
	isForeign := theirs != "" && !slices.Contains(u.record.Ours(p), theirs)
	isAccepted := u.record.Is(p, theirs, folder.Accepted)
	partlyByHand, whollyByHand := u.isByHand(p)
	switch same := agrees(theirs, cell); {
	case same && isForeign && (partlyByHand || isAccepted || u.record.Is(p, theirs, folder.Kept)):
		u.record.Add(p, theirs, folder.Accepted)
	case same:
		u.record.Add(p, theirs, folder.Written)
		u.record.Add(p, theirs, folder.Arrived)
	case !isForeign, isAccepted && whollyByHand:
		if ours := u.replace(p, cell, theirs); ours != "" {
			u.checkArrival(p, theirs, downloads)
			return ours
		}
	default:
		u.keep(p, cell, latest, downloads)
	}
	return latest.text
}

// replace returns our grade for a cell that may be overwritten, or "" if there is none to write.
func (u upload) replace(p folder.Place, cell rules.Cell, theirs string) string {
	u.record.Add(p, theirs, folder.Arrived)
	if n, _ := table.Number(theirs); cell.State == rules.Missing && n > 0 && !u.record.IsReplaceable(p, theirs) {
		cell.New = "" // a download may have been removed by mistake
	}
	if cell.New != "" {
		u.record.Add(p, cell.New, folder.Written)
		return cell.New
	}
	if theirs != "" {
		advice := map[rules.State]string{
			rules.Unknown: "the points are now unknown",
			rules.Missing: "this run has no work of the student: put the file back, or give 0 by hand",
			rules.Pending: "there is no grade yet: remove it on the platform",
			rules.Excused: "the student is excused: remove it on the platform, and download the table again",
		}[cell.State]
		text := fmt.Sprintf("%s, %s: the platform keeps the earlier %s, although %s", p.Name, strings.Join(p.Exercises, " and "), theirs, advice)
		// An own exercise has one decision for all the grades that it makes unknown.
		isOwn := slices.ContainsFunc(p.Exercises, func(number string) bool { return u.Material.Find(number) != nil })
		isDecided := cell.State == rules.Pending || cell.State == rules.Unknown && isOwn
		u.Notices.Add(rules.Notice{Text: text, Decision: !isDecided})
	} else if cell.State == rules.Excused {
		u.Notices.Note("%s is excused from %s, so the upload has no grade: if the platform already has one, remove it there", p.Name, strings.Join(p.Exercises, " and "))
	}
	return ""
}

// agrees reports whether the platform has our grade, as nearly as points with two decimals allow.
func agrees(theirs string, cell rules.Cell) bool {
	a, isNumber := table.Number(theirs)
	if b, ok := table.Number(cell.New); ok && isNumber {
		return math.Abs(a-b) <= 0.00501*cell.Scale
	}
	return cell.State == rules.Excused && theirs == rules.ExcusedText
}

// keep records a grade that somebody else has entered, and asks for a decision.
func (u upload) keep(p folder.Place, cell rules.Cell, latest shown, downloads []shown) {
	theirs := folder.Normal(latest.text)
	var rivalry string
	for _, other := range downloads {
		text := folder.Normal(other.text)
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
		points = rules.Number(n / cell.Scale)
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
	u.Notices.Decide("%s, %s: the platform has %s (%s), which Faultline did not write, so the upload keeps it; Faultline would give %s. To accept it, enter %s under points in %s; to overwrite it, change %s to %s in its last line of %s%s",
		p.Name, strings.Join(p.Exercises, " and "), theirs, source, cmp.Or(cell.New, "no grade"), points, u.request.Course.ByHand.Text, folder.Kept, folder.Replaceable, folder.UploadsFile, rivalry)
}
