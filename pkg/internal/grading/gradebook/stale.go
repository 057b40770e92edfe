package gradebook

import (
	"os"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
)

// A worksheet dates the files of a download only if both were taken together. This file looks for
// evidence that they were not. Such evidence can make a time unknown, but never gives one.

// anyZone is how far a time without a zone may be off.
const anyZone = 14 * time.Hour

// isPackedBefore reports whether some work was downloaded before a time.
func (w *Attempt) isPackedBefore(at time.Time) bool {
	packed := w.Submission.Packed
	return !packed.IsZero() && packed.Add(anyZone).Before(at)
}

// pairing is a download with the latest worksheet that lists one of its students.
type pairing struct{ download, sheet string }

func (w *Attempt) pairing() pairing {
	return pairing{w.Submission.Origin.Download, w.rows[0].sheet.Path}
}

// staleSheets returns the pairings whose worksheet is older than the download: it lacks one of the
// submissions, or its file was saved before the zip was made.
func staleSheets(submissions []*submission) map[pairing]bool {
	stale, saved := map[pairing]bool{}, map[string]os.FileInfo{}
	for _, s := range submissions {
		for _, w := range s.files {
			p := w.pairing()
			if saved[p.sheet] == nil {
				saved[p.sheet], _ = os.Stat(p.sheet) // a file without a time is no evidence
			}
			isUnlisted := len(s.times) == 0 && !slices.ContainsFunc(w.rows, func(r row) bool { return r.Reopened || r.Draft || isUnreadable(r) })
			isSavedEarlier := saved[p.sheet] != nil && saved[p.sheet].ModTime().Add(anyZone).Before(w.Submission.Packed)
			if isSavedEarlier || isUnlisted && w.Submission.Kind == collect.Work && !w.IsShared {
				stale[p] = true
			}
		}
	}
	return stale
}

// withoutReplaced returns the versions that were not downloaded before the first of the worksheets'
// times. The others were handed in before their download.
func withoutReplaced(versions [][]*Attempt, first time.Time) (rest [][]*Attempt) {
	for _, files := range versions {
		i := slices.IndexFunc(files, func(w *Attempt) bool { return w.isPackedBefore(first) })
		if i < 0 {
			rest = append(rest, files)
			continue
		}
		for _, w := range files {
			w.setRange(time.Time{}, files[i].Submission.Packed.Add(anyZone), "this notebook was first downloaded before the worksheet's time; look up its own time in Moodle's logs, and enter it in times.csv")
		}
	}
	return rest
}
