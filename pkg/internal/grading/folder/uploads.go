package folder

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

var uploadColumns = []string{"student", "exercise", "table", "grade", "status", "name", "seen", "run", "downloads", "shown"}

// Status says what has happened to a grade on the platform.
type Status string

const (
	// Written means that a run has put the grade into an upload.
	Written Status = "written"
	// Arrived means that a download has shown the grade, so that earlier ones are no longer ours.
	Arrived Status = "arrived"
	// Kept means that somebody else has entered the grade.
	Kept Status = "kept"
	// Accepted means that somebody else has entered the grade, and that ours has come to agree.
	Accepted Status = "accepted"
	// Replaceable is what the instructor writes in place of Kept, so that our grade counts.
	Replaceable Status = "replace"
)

// Place identifies a grade on the platform.
type Place struct {
	Student, Name string
	// Table is "worksheet" or "gradebook".
	Table string
	// Exercises are the numbers of those that make up the grade.
	Exercises []string
	// Seen dates the download, in a form that sorts as text. It is empty if nothing dates it.
	Seen string
	// Run is the time of the run, in the same form. Downloads has the fingerprints of the tables that
	// the run read. Both are empty in lines from commit 7866d0fa.
	Run       string
	Downloads []string
	// Shown is what remains of the grade after Canvas's late penalty, or "".
	Shown string
}

// Download has the evidence of when a platform's table was downloaded. Its times have the form of
// [Place.Seen].
type Download struct {
	// Seen dates the table, as in [Place]. Graded does so without the times of submission.
	Seen, Graded string
	// Saved is the file's modification time. Copying a file changes it, so it can show only that a
	// download is old.
	Saved string
	// Fingerprint identifies the file's name and content.
	Fingerprint string
}

// isAfter reports whether the download was made after the run that added a line. A worksheet may be
// later without any new date in it, so a new file counts unless one of its times shows that it is old.
func (d Download) isAfter(line upload) bool {
	switch {
	case d.Saved < line.Run, slices.Contains(line.Downloads, d.Fingerprint):
		return false
	case len(line.Downloads) == 0: // commit 7866d0fa recorded only this date
		return d.Graded > line.Seen
	}
	return d.Seen >= line.Seen
}

type upload struct {
	Place
	grade  string
	status Status
}

// Uploads is the table that tells our grades on the platform from other people's.
type Uploads struct {
	// IsNew reports that the folder has no such table yet.
	IsNew bool

	file  *record
	lines map[string][]upload // by student
	added [][]string
}

// unit follows each number, or some spreadsheets would take 9.5 for the ninth of May.
const unit = " points"

// Normal returns a grade in one spelling. It returns "" for a placeholder, such as "Needs Grading".
func Normal(cell string) string {
	if n, ok := table.Decimal(cell); ok {
		return rules.Number(n)
	}
	switch table.Fold(cell) {
	case "ex", "exempt":
		return rules.ExcusedText
	case "", "needsgrading", "inprogress":
		return ""
	}
	return strings.ToLower(cell)
}

// Uploads reads the table. Present returns a student's ID, given the one in a line.
func (f Folder) Uploads(present func(id string) string) (u *Uploads, err error) {
	u = &Uploads{lines: map[string][]upload{}}
	if u.file, err = readRecord(f.Path(UploadsFile), uploadColumns, 5); err != nil {
		return nil, err
	}
	u.IsNew = u.file.file == nil
	return u, u.file.each(func(_ int, cell func(string) string) error {
		text := strings.ToLower(strings.Join(strings.Fields(cell("grade")), " "))
		line := upload{status: Status(table.Fold(cell("status"))), grade: Normal(strings.TrimSuffix(text, unit))}
		line.Place = Place{Student: present(table.ID(cell("student"))), Table: table.Fold(cell("table")), Exercises: strings.Fields(strings.ToLower(cell("exercise")))}
		line.Seen, line.Run, line.Downloads = cell("seen"), cell("run"), strings.Fields(cell("downloads"))
		line.Shown = Normal(strings.TrimSuffix(cell("shown"), unit))
		if len(line.Exercises) > 0 && !slices.Contains([]Status{Written, Arrived, Kept, Accepted, Replaceable}, line.status) {
			return fmt.Errorf("the status is %q: write %s to let Faultline's grade count, or undo the change", cell("status"), Replaceable)
		}
		u.lines[line.Student] = append(u.lines[line.Student], line)
		return nil
	})
}

// at returns the lines for a place. An assignment may have gained exercises since they were written.
func (u *Uploads) at(p Place) []upload {
	return slices.DeleteFunc(slices.Clone(u.lines[p.Student]), func(line upload) bool {
		return line.Table != p.Table || !slices.ContainsFunc(line.Exercises, func(e string) bool { return slices.Contains(p.Exercises, e) })
	})
}

// Ours returns the grades that an upload may replace, the earliest first.
func (u *Uploads) Ours(p Place) []string {
	return convert.All(u.ourLines(p), func(line upload) string { return line.grade })
}

func (u *Uploads) ourLines(p Place) (lines []upload) {
	for _, line := range u.at(p) {
		switch line.status {
		case Written, Replaceable:
			lines = append(lines, line)
		case Accepted:
			lines = nil
		case Arrived:
			first := slices.IndexFunc(lines, func(ours upload) bool { return ours.grade == line.grade })
			lines = lines[max(0, first):]
		}
	}
	return lines
}

// Stored returns the grade that the platform has, given a cell that is rounded to some decimals
// and the time at which it was last changed. That is the recorded grade that would be displayed
// so, or else the cell's own.
func (u *Uploads) Stored(p Place, shown string, decimals int, graded string) (stored string) {
	isShown := func(line upload) bool {
		n, isNumber := table.Decimal(line.grade)
		unit := math.Pow10(-decimals)
		return isNumber && rules.Number(math.Round(n/unit+1e-9)*unit) == shown
	}
	last := u.lastSeen(p)
	if isShown(last) {
		stored = last.grade
	}
	for _, line := range u.ourLines(p) {
		wasImported := line.Run != "" && last.Run <= line.Run && line.Run <= graded
		if isShown(line) && (stored == "" || wasImported) {
			stored = line.grade
		}
	}
	return cmp.Or(stored, shown)
}

// BeforePenalty returns our grade from which Canvas has deducted its late penalty to get the shown
// one, or "" if there is none. IsPenalty reports whether a penalty can explain the difference.
func (u *Uploads) BeforePenalty(p Place, shown string, d Download, isPenalty func(ours string) bool) string {
	lines, last := u.ourLines(p), u.lastSeen(p)
	if lines == nil || u.Is(p, shown, Kept) {
		return ""
	}
	written := lines[len(lines)-1]
	isNew := d.isAfter(written) && (last.Shown == "" || last.grade != written.grade)
	switch isUnchanged := shown == last.Shown; {
	case isNew && (!isUnchanged || shown == "0") && isPenalty(written.grade):
		return written.grade
	case isUnchanged:
		return last.grade
	}
	return ""
}

// MayHaveChanged reports whether an upload may have replaced the grade that a download shows.
func (u *Uploads) MayHaveChanged(p Place, shown string, d Download) bool {
	lines := u.ourLines(p)
	if !slices.ContainsFunc(lines, func(line upload) bool { return line.status == Written && line.grade != shown }) {
		return false
	}
	last := lines[len(lines)-1]
	return last.grade != shown || !d.isAfter(last)
}

// IsOverdue reports whether a download that shows a grade, or an empty cell, was made after a run
// had written a newer grade.
func (u *Uploads) IsOverdue(p Place, shown string, d Download) bool {
	if last := u.lastSeen(p); last.status != "" && last.grade != shown && !d.isAfter(last) {
		return false // a more recent download has shown something else
	}
	for _, line := range slices.Backward(u.ourLines(p)) {
		if line.grade == shown {
			break
		}
		if line.status == Written && d.isAfter(line) {
			return true
		}
	}
	return false
}

// lastSeen returns the last line that describes the platform, or the zero value.
func (u *Uploads) lastSeen(p Place) upload {
	for _, line := range slices.Backward(u.at(p)) {
		if line.status != Written {
			return line
		}
	}
	return upload{}
}

// Is reports whether the platform was last seen with a grade, and that grade has the status.
func (u *Uploads) Is(p Place, grade string, status Status) bool {
	last := u.lastSeen(p)
	return last.grade == grade && last.status == status
}

// Missed returns a grade that somebody else has entered, and when it was seen, if a download that
// shows another grade may be from before that. Otherwise the grade is empty.
func (u *Uploads) Missed(p Place, shown string) (grade, seen string) {
	last := u.lastSeen(p)
	isOlder := u.Recency(p, shown) < u.Recency(p, last.grade)
	if p.Seen != "" && last.Seen != "" && p.Seen != last.Seen {
		isOlder = p.Seen < last.Seen
	}
	if isOlder && shown != last.grade && (last.status == Kept || last.status == Accepted) {
		return last.grade, last.Seen
	}
	return "", ""
}

// Recency orders grades by when they last appeared in the table. One that is not there is the latest.
func (u *Uploads) Recency(p Place, grade string) int {
	if grade == "" {
		return -1
	}
	for i, line := range slices.Backward(u.at(p)) {
		if line.grade == grade && line.status != Arrived {
			return i
		}
	}
	return math.MaxInt
}

// Add adds a line, unless it would say nothing new.
func (u *Uploads) Add(p Place, grade string, status Status) {
	ours := u.Ours(p)
	switch {
	case grade == "",
		status == Written && len(ours) > 0 && ours[len(ours)-1] == grade,
		status == Arrived && !slices.Contains(ours, grade),
		u.Is(p, grade, status) && (p.Shown == "" || p.Shown == u.lastSeen(p).Shown):
		return
	}
	shown := ""
	if status != Arrived {
		p.Shown = ""
	} else if p.Shown != "" {
		shown = p.Shown + unit
	}
	u.lines[p.Student] = append(u.lines[p.Student], upload{p, grade, status})
	if grade != rules.ExcusedText {
		grade += unit
	}
	u.added = append(u.added, []string{table.ProtectID(p.Student), strings.Join(p.Exercises, " "), p.Table, grade, string(status),
		p.Name, p.Seen, p.Run, strings.Join(p.Downloads, " "), shown})
}

// Save writes the added lines, and any columns that the table lacks for them.
func (u *Uploads) Save() error {
	u.file.addMissingColumns()
	return u.file.save(u.added)
}

// IsReplaceable reports whether the instructor has asked to replace a grade.
func (u *Uploads) IsReplaceable(p Place, grade string) bool {
	return slices.ContainsFunc(u.at(p), func(line upload) bool { return line.status == Replaceable && line.grade == grade })
}
