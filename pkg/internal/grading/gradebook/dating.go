package gradebook

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// submission is the place of a student or a group in one of Moodle's assignments. Each
// download shows the files that it had at some moment, and each worksheet shows the time of
// its last change. Neither says when it was downloaded.
type submission struct {
	assignment *assignment
	files      []*work
	times      []time.Time // from all worksheets, in order and without repetition
}

// dateWork sets the time of all work. A worksheet's time belongs to one version of a
// submission, so it is exact only if no other version and no other time are left.
func (b *Book) dateWork() {
	b.indexRecord()
	submissions := b.submissions()
	for _, s := range submissions {
		b.confirmTimes(s)
	}
	throughMoodle := map[string]bool{}
	for _, w := range b.work {
		if showsWork(w.report) && (w.isFromMoodle() && w.sheet.HasTimes() || b.lacksWorksheet(w)) {
			throughMoodle[w.Exercise] = true
		}
	}
	for i := range b.work {
		w := &b.work[i]
		w.When = b.when(w, w.rows)
		switch at := b.recorded(w); {
		case !at.IsZero():
			w.report.HandedIn, w.report.Clock, w.recorded = at, byRecord, true
			w.When = rules.When{Evidence: rules.Exact, At: at, Source: "according to the " + byRecord}
		case w.When.Evidence != rules.NoEvidence || !b.dated(w.Exercise) || slices.ContainsFunc(w.rows, isUnreadable):
		case !w.isFromMoodle() && throughMoodle[w.Exercise]:
			w.setRange(time.Time{}, b.Now, "it did not come through Moodle, so the worksheet's time is not its own; "+b.howToDate("set the file's time, and write file_times: true under late in the course file"))
		case b.lacksWorksheet(*w):
			w.setRange(time.Time{}, b.Now, NoWorksheet)
			w.When.Lack = rules.NoWorksheet
		case w.isFromMoodle() && w.rows != nil && !w.OtherAssignment && w.sheet.HasTimes():
			w.setRange(time.Time{}, b.Now, "the worksheet lists no submission, so it seems older than the download; download the worksheet again")
		}
	}
	var lacking []work
	for _, s := range submissions {
		lacking = append(lacking, b.dateVersions(s)...)
	}
	b.doubtUnclearTimes()
	b.doubtSharedTimes()
	b.work = append(b.work, lacking...)
}

// NoWorksheet is part of the reason for each grade that is unknown because a class's folder has
// a download from Moodle without its worksheet.
const NoWorksheet = "no grading worksheet with Moodle's times and extensions was found for this exercise; add it to the downloads"

// lacksWorksheet reports whether some work came through Moodle, and no worksheet has times for
// its exercise. Without a record of times, such work counts as punctual, with a warning.
func (b *Book) lacksWorksheet(w work) bool {
	return b.Times != nil && w.isFromMoodle() && !w.OtherAssignment && !w.sheet.HasTimes()
}

func (w work) isFromMoodle() bool { return w.report.From.Origin.System == moodle }

func isUnreadable(e roster.Entry) bool { return e.Unreadable != "" }

func (w *work) setRange(earliest, latest time.Time, doubt string) {
	w.When = rules.When{Evidence: rules.Between, Earliest: earliest, At: latest, Source: "at the latest", Doubt: doubt}
	w.report.HandedIn, w.report.Clock = time.Time{}, ""
}

// submissions groups the work that worksheets describe. A file with another name than Moodle's
// is taken for a renamed folder if there is no such folder. Otherwise it has come another
// way, and loses its rows of the worksheet.
func (b *Book) submissions() (all []*submission) {
	type place struct {
		assignment *assignment
		row        string
	}
	byPlace := map[place]*submission{}
	for i := range b.work {
		w := &b.work[i]
		if len(w.rows) == 0 || w.rows[0].Student.ID == "" || w.report.From.Revision != "" {
			continue
		}
		key := place{b.assignmentWith(w.sheet), w.rows[0].Student.ID}
		if byPlace[key] == nil {
			byPlace[key] = &submission{assignment: key.assignment, times: key.assignment.timesOf(w.rows)}
			all = append(all, byPlace[key])
		}
		byPlace[key].files = append(byPlace[key].files, w)
	}
	for _, s := range all {
		inMoodle := slices.ContainsFunc(s.files, (*work).isFromMoodle)
		s.files = slices.DeleteFunc(s.files, func(w *work) bool {
			if inMoodle && !w.isFromMoodle() {
				w.rows = nil
			}
			return w.rows == nil
		})
	}
	return all
}

// downloads returns the files of a submission in each download.
func (s *submission) downloads() (downloads [][]*work) {
	byPath := map[string][]*work{}
	for _, w := range s.files {
		dir := path.Dir(w.report.From.Path)
		if m := moodleFolder.FindStringSubmatch(w.report.From.Path); m != nil {
			dir = m[1]
		} else if !slices.ContainsFunc(s.files, func(other *work) bool { return other != w && other.Exercise == w.Exercise }) {
			dir = "" // each exercise may have a folder of its own
		}
		byPath[dir] = append(byPath[dir], w)
	}
	for _, dir := range slices.Sorted(maps.Keys(byPath)) {
		downloads = append(downloads, byPath[dir])
	}
	return downloads
}

// undated returns the files in each version of a submission that the record does not explain.
func (b *Book) undated(downloads [][]*work) (versions [][]*work) {
	at := map[string]int{}
	for _, files := range downloads {
		isNew := func(w *work) bool { return !b.isListed(w) && w.isDatable() && !w.report.Untouched }
		if slices.ContainsFunc(files, func(w *work) bool { return w.recorded }) && !slices.ContainsFunc(files, isNew) {
			continue
		}
		var contents []string
		if len(downloads) > 1 { // otherwise no file needs to be read again
			for _, w := range files {
				contents = append(contents, w.Exercise+" "+w.content())
			}
		}
		key := strings.Join(slices.Sorted(slices.Values(contents)), " ")
		if _, seen := at[key]; !seen {
			at[key], versions = len(versions), append(versions, nil)
		}
		versions[at[key]] = append(versions[at[key]], slices.DeleteFunc(slices.Clone(files), func(w *work) bool { return w.recorded })...)
	}
	return versions
}

// unusedTimes returns the worksheets' times that the record has given to no file.
func (b *Book) unusedTimes(s *submission) []time.Time {
	return slices.DeleteFunc(slices.Clone(s.times), func(at time.Time) bool {
		return slices.ContainsFunc(b.linesOf[s.files[0].owner], func(i int) bool {
			line := b.Times[i]
			here := b.assignmentWith(b.sheetOf(line.Exercise)) == s.assignment || slices.ContainsFunc(s.files, func(w *work) bool { return w.Exercise == line.Exercise })
			return here && line.At.Truncate(time.Minute).Equal(at.Truncate(time.Minute)) && !b.isElsewhere(line, s.files[0])
		})
	})
}

// dateVersions shares the worksheets' times among the versions of a submission. It returns
// attempts that stand for a version which no download has.
func (b *Book) dateVersions(s *submission) []work {
	if len(s.times) == 0 || slices.ContainsFunc(s.files[0].rows, isUnreadable) {
		return nil
	}
	downloads := s.downloads()
	versions, times := b.undated(downloads), b.unusedTimes(s)
	files := slices.Concat(versions...)
	switch {
	case len(versions) == 0:
		return b.laterVersion(s, times, len(downloads))
	case len(versions) == 1 && len(times) == 1:
		for _, w := range files {
			w.report.HandedIn, w.report.Clock, w.described = times[0], byList, times[0]
			w.When = rules.When{Evidence: rules.Exact, At: times[0], Source: "according to the " + byList}
		}
		return nil
	}
	earliest, latest := time.Time{}, slices.MaxFunc(append([]time.Time{b.Now}, s.times...), time.Time.Compare)
	if len(times) >= len(versions) { // each version has a worksheet
		earliest, latest = times[0], times[len(times)-1]
	}
	doubt := "the submission has changed, and nothing shows which version a worksheet describes; " + b.howToDate("grade each download with its own worksheet")
	if len(times) == 0 {
		doubt = "the worksheet describes another version of this submission; download the worksheet again, or " + b.howToDate("")
	}
	for _, w := range files {
		w.setRange(earliest, latest, doubt)
	}
	if len(times) > 0 && len(times) <= len(versions) {
		// One of the versions has the first time, so the grade is at least that of the worst one.
		for _, w := range worstOfEach(versions) {
			w.When.At = times[0]
		}
	}
	return nil
}

// worstOfEach returns, for each exercise that all versions have, its file in the version that scores least.
func worstOfEach(versions [][]*work) (worst []*work) {
	byScore := func(a, b *work) int { return cmp.Compare(a.Score, b.Score) }
	for _, w := range versions[0] {
		var best []*work
		for _, files := range versions {
			if same := slices.DeleteFunc(slices.Clone(files), func(other *work) bool { return other.Exercise != w.Exercise || other.Resit != w.Resit }); len(same) > 0 {
				best = append(best, slices.MaxFunc(same, byScore))
			}
		}
		if len(best) == len(versions) {
			worst = append(worst, slices.MinFunc(best, byScore))
		}
	}
	return worst
}

// laterVersion handles a worksheet whose time is after that of every file. If there is a
// download for each time, the student has handed in the same files again.
func (b *Book) laterVersion(s *submission, unused []time.Time, downloads int) (lacking []work) {
	if len(unused) == 0 || b.isIrrelevant(s.files[0].owner) {
		return nil
	}
	last, first := unused[len(unused)-1], s.files[0]
	known := map[int64]bool{}
	for _, w := range s.files {
		if w.recorded && w.When.At.After(last) {
			return nil
		}
		if w.recorded {
			known[w.When.At.Unix()] = true
		}
	}
	for _, w := range s.files {
		if w.recorded && w.When.At.Unix() == slices.Max(slices.Collect(maps.Keys(known))) {
			w.changed = last
		}
	}
	if downloads >= len(known)+len(unused) {
		b.note("the worksheet lists a later submission by %s on %s, but the downloads have no new file, so the earlier time counts", b.nameOf(*first), rules.Minute(last))
		return nil
	}
	problem := fmt.Sprintf("it lists a later submission on %s, but no new file was found; download the submissions again, and keep the earlier download", rules.Minute(last))
	if b.Times != nil {
		problem += "; if the file has not changed, repeat its line in times.csv with this time"
	}
	for _, exercise := range b.kept {
		if b.assignmentWith(b.sheetOf(exercise)) == s.assignment && b.dated(exercise) {
			w := b.undownloaded(exercise, last, problem)
			w.Student, w.Team, w.later = first.Student, first.Team, true
			lacking = append(lacking, w)
		}
	}
	return lacking
}

// nameOf returns the name of the student or team that has handed in some work.
func (b *Book) nameOf(w work) string { return cmp.Or(w.Team, b.people.byID[w.Student].String()) }
