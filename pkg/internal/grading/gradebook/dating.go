package gradebook

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// submission is the place of a student or a group in one of Moodle's assignments. Each
// download shows the files that it had at some moment, and each worksheet shows the time of
// its last change. Neither says when it was downloaded.
type submission struct {
	assignment *assignment
	files      []*Attempt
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
	for i := range b.Attempts {
		b.date(&b.Attempts[i])
	}
	var lacking []Attempt
	stale := staleSheets(submissions)
	for _, s := range submissions {
		lacking = append(lacking, b.dateVersions(s, stale)...)
		s.addMarkers()
	}
	b.doubtUnclearTimes()
	b.doubtSharedTimes()
	b.Attempts = append(b.Attempts, lacking...)
}

const fromWorksheet = "according to Moodle's worksheet"

const staleSheet = "the worksheet is older than the download, so the work may have changed since; download the worksheet again"

// noWorksheet is the reason for each grade that is unknown because a download from Moodle lacks its worksheet.
const noWorksheet = "no grading worksheet with Moodle's times and extensions was found for this work; download it into the assignment's folder"

// date sets what is known about an attempt's time without the times in worksheets.
func (b *Book) date(w *Attempt) {
	s := w.Submission
	switch at := b.recorded(w); {
	case !at.IsZero():
		w.setTime(at, byRecord, "according to the "+byRecord)
		w.recorded = true
	case !s.Commit.Time.IsZero():
		w.dateCommit()
	case !s.Origin.Time.IsZero():
		w.setTime(s.Origin.Time, s.Origin.Platform, "according to "+s.Origin.Platform)
	case s.Origin.Platform == collect.Canvas && (w.Elsewhere || w.assignment.IsResit && !w.Resit):
		w.When.Doubt = "Canvas has compared it with the deadline of another assignment; enter its time in times.csv"
	case s.Origin.Late:
		w.Clock, w.When.Evidence = collect.Canvas, rules.Late
	case s.Origin.Platform == collect.Canvas:
		w.Clock, w.When.Evidence = collect.Canvas, rules.Punctual
	case w.isFromMoodle() && (w.rows == nil || !w.rows[0].sheet.List.HasTimes()):
		w.When.Doubt, w.When.Lack = cmp.Or(w.assignment.conflict, noWorksheet), rules.NoWorksheet
	case w.isFromMoodle():
		w.When.Doubt = "the worksheet lists no submission, so it seems older than the download; download the worksheet again, or enter the time in times.csv"
		if i := slices.IndexFunc(w.rows, isUnreadable); i >= 0 {
			w.When.Doubt = cannotRead(w.rows[i])
		} else if w.rows[0].Reopened {
			w.When.Doubt = "the submission was reopened, so the worksheet no longer has its time; look it up in Moodle, and enter it in times.csv"
		}
	case b.Course.Listed(w.Exercise).Punctual && s.Repository == "" && !w.Elsewhere:
		w.When.Evidence = rules.Punctual
	case s.Repository != "":
		w.When.Doubt = "it differs from its last commit, so that time does not count for it; enter its time in times.csv, or undo the change"
	default:
		w.When.Lack = rules.NoTime
		w.When.Doubt = "nothing shows when the work was handed in; enter the times in times.csv, or write \"punctual: true\" under the exercise in the course file if all work without a time met the deadline"
	}
	if s.Origin.Late && !w.Elsewhere {
		w.When.Marker = rules.CanvasLate
	}
}

func cannotRead(r row) string {
	return fmt.Sprintf("%q in %s cannot be read, and may be a time or an extension; download the worksheet in English or German, and do not save it with a spreadsheet", r.Unreadable, r.sheet.Path)
}

func isUnreadable(r row) bool { return r.Unreadable != "" }

func (w *Attempt) setTime(at time.Time, clock, source string) {
	w.HandedIn, w.Clock = at, clock
	w.When = rules.When{Evidence: rules.Exact, At: at, Source: source}
}

func (w *Attempt) setRange(earliest, latest time.Time, doubt string) {
	w.When = rules.When{Evidence: rules.Between, Earliest: earliest, At: latest, Source: "at the latest", Doubt: doubt}
	w.HandedIn, w.Clock = time.Time{}, ""
}

// submissions groups the attempts that worksheets describe.
func (b *Book) submissions() (all []*submission) {
	type place struct {
		assignment *assignment
		row        string
	}
	byPlace := map[place]*submission{}
	for i := range b.Attempts {
		w := &b.Attempts[i]
		if len(w.rows) == 0 || w.Empty {
			continue
		}
		key := place{w.assignment, w.rows[0].Number}
		if byPlace[key] == nil {
			byPlace[key] = &submission{assignment: w.assignment, times: w.assignment.timesOf(w.rows)}
			all = append(all, byPlace[key])
		}
		byPlace[key].files = append(byPlace[key].files, w)
	}
	return all
}

// downloads returns the files of a submission in each download.
func (s *submission) downloads() (downloads [][]*Attempt) {
	byPath := map[string][]*Attempt{}
	for _, w := range s.files {
		byPath[w.Submission.Origin.Download] = append(byPath[w.Submission.Origin.Download], w)
	}
	for _, path := range slices.Sorted(maps.Keys(byPath)) {
		downloads = append(downloads, byPath[path])
	}
	return downloads
}

// addMarkers gives the files of the latest version what the worksheet's status says about lateness.
func (s *submission) addMarkers() {
	rows, marker := s.files[0].rows, rules.MoodleLate
	var last time.Time
	for _, r := range rows {
		if !r.sheet.List.HasStatus() || r.Draft || r.Reopened || isUnreadable(r) {
			return
		}
		if last = slices.MaxFunc([]time.Time{last, r.Student.HandedIn}, time.Time.Compare); !r.MarkedLate && !r.Student.HandedIn.IsZero() {
			marker = rules.MoodlePunctual
		}
	}
	for _, w := range s.files {
		if w.When.Evidence == rules.Exact && w.When.At.Equal(last) && !w.Elsewhere && !w.Resit && !s.assignment.IsResit {
			w.When.Marker = marker
		}
	}
}

// undated returns the files in each version of a submission that the record does not explain.
func (b *Book) undated(downloads [][]*Attempt) (versions [][]*Attempt) {
	at := map[string]int{}
	for _, files := range downloads {
		isNew := func(w *Attempt) bool { return !w.recorded && w.isDatable() && !w.Verdict.Untouched }
		if slices.ContainsFunc(files, func(w *Attempt) bool { return w.recorded }) && !slices.ContainsFunc(files, isNew) {
			continue
		}
		var contents []string
		for _, w := range files {
			contents = append(contents, w.Exercise+" "+w.Submission.Content())
		}
		key := strings.Join(slices.Sorted(slices.Values(contents)), " ")
		if _, seen := at[key]; !seen {
			at[key], versions = len(versions), append(versions, nil)
		}
		versions[at[key]] = append(versions[at[key]], slices.DeleteFunc(slices.Clone(files), func(w *Attempt) bool { return w.recorded })...)
	}
	return versions
}

// unusedTimes returns those of a worksheet's times that the record has given to no file of an owner.
func (b *Book) unusedTimes(a *assignment, owner string, times []time.Time) []time.Time {
	return slices.DeleteFunc(slices.Clone(times), func(at time.Time) bool {
		return slices.ContainsFunc(b.linesOf[owner], func(i int) bool {
			line := b.Times[i]
			origin := collect.ReadOrigin(line.File)
			isHere := origin.Platform != collect.Moodle || a.rowsOf(origin) != nil
			return isHere && slices.Contains(a.Exercises, line.Exercise) && line.At.Truncate(time.Minute).Equal(at.Truncate(time.Minute))
		})
	})
}

// dateVersions shares the worksheets' times among the versions of a submission. It returns
// attempts that stand for a version which no download has.
func (b *Book) dateVersions(s *submission, stale map[pairing]bool) []Attempt {
	if len(s.times) == 0 || slices.ContainsFunc(s.files[0].rows, func(r row) bool { return isUnreadable(r) && r.Student.HandedIn.IsZero() }) {
		return nil
	}
	downloads := s.downloads()
	versions, times := b.undated(downloads), b.unusedTimes(s.assignment, s.files[0].owner, s.times)
	if len(times) > 0 {
		versions = withoutReplaced(versions, times[0])
	}
	files := slices.Concat(versions...)
	switch {
	case len(versions) == 0:
		return b.laterVersion(s, times, len(downloads))
	case len(versions) == 1 && len(times) == 1 && !slices.ContainsFunc(files, func(w *Attempt) bool { return !stale[w.pairing()] }):
		for _, w := range files {
			w.setRange(times[0], b.Now, staleSheet)
			w.When.Lack = rules.NoWorksheet
		}
		return nil
	case len(versions) == 1 && len(times) == 1:
		for _, w := range files {
			w.setTime(times[0], byList, fromWorksheet)
			if !slices.ContainsFunc(w.rows, isUnreadable) {
				w.described = times[0]
			}
		}
		return nil
	}
	earliest, latest := time.Time{}, slices.MaxFunc(append([]time.Time{b.Now}, s.times...), time.Time.Compare)
	if len(times) >= len(versions) { // each version has a worksheet
		earliest, latest = times[0], times[len(times)-1]
	}
	doubt := "the submission has changed, and nothing shows which version a worksheet describes; enter its time in times.csv"
	if len(times) == 0 {
		doubt = "the worksheet describes another version of this submission; download the worksheet again, or enter its time in times.csv"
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
func worstOfEach(versions [][]*Attempt) (worst []*Attempt) {
	byScore := func(a, b *Attempt) int { return cmp.Compare(a.Score, b.Score) }
	for _, w := range versions[0] {
		var best []*Attempt
		for _, files := range versions {
			if same := slices.DeleteFunc(slices.Clone(files), func(other *Attempt) bool { return other.Exercise != w.Exercise || other.Resit != w.Resit }); len(same) > 0 {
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
func (b *Book) laterVersion(s *submission, unused []time.Time, downloads int) (lacking []Attempt) {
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
		isProven := slices.ContainsFunc(s.files, func(other *Attempt) bool {
			return other.Submission.Content() == w.Submission.Content() && other.isPackedBefore(last)
		})
		if w.recorded && !isProven && w.When.At.Unix() == slices.Max(slices.Collect(maps.Keys(known))) {
			w.changed = last
		}
	}
	isRecent := slices.ContainsFunc(s.files, func(w *Attempt) bool { return !w.isPackedBefore(last) })
	if isRecent && downloads >= len(known)+len(unused) {
		b.note("the worksheet lists a later submission by %s on %s, but the downloads have no new file, so the earlier time counts", b.nameOf(*first), rules.Minute(last))
		return nil
	}
	problem := fmt.Sprintf("it lists a later submission on %s, but no new file was found; download the submissions again, and keep the earlier download; if the file has not changed, repeat its line in times.csv with this time", rules.Minute(last))
	for _, exercise := range s.assignment.Exercises {
		if b.dated(exercise) {
			w := undownloaded(exercise, last, problem)
			w.Student, w.Team, w.Resit = first.Student, first.Team, s.assignment.IsResit
			lacking = append(lacking, w)
		}
	}
	return lacking
}

// nameOf returns the name of the student or team that has handed in some work.
func (b *Book) nameOf(w Attempt) string { return cmp.Or(w.Team, b.people.byID[w.Student].String()) }
