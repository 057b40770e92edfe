package grading

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

// exportTime matches the time that Canvas and Blackboard put into the name of an export.
var exportTime = regexp.MustCompile(`(20\d\d-\d\d-\d\d)(?:[T-](\d\d)-?(\d\d))?`)

// compareExports orders two exports by the times in their names. It returns 0 if these do not tell.
func compareExports(x, y collect.Table) int {
	a, b := timeOf(x), timeOf(y)
	shared := min(len(a), len(b))
	return strings.Compare(a[:shared], b[:shared])
}

func timeOf(export collect.Table) string {
	if m := exportTime.FindStringSubmatch(filepath.Base(export.Path)); m != nil {
		return strings.Join(m[1:], "")
	}
	return ""
}

// datesOf returns the time of a worksheet's last grading, and that of its last grading or submission.
// For an export, both are the time in its name.
func datesOf(sheet collect.Table) (graded, changed time.Time) {
	rows := sheet.List.Worksheet()
	if rows == nil {
		named, _ := time.ParseInLocation("2006-01-021504", timeOf(sheet), time.Local)
		return named, named
	}
	for _, row := range rows {
		graded = latestOf(graded, row.Graded)
		changed = latestOf(changed, row.Graded, row.Student.HandedIn)
	}
	return graded, changed
}

func latestOf(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// formatDate returns a time in the form of [folder.Place.Seen].
func formatDate(at time.Time) string {
	if at.IsZero() {
		return ""
	}
	return dates.Format(at)
}

// describeDownload returns what is known of the age of a table.
func describeDownload(sheet collect.Table) folder.Download {
	graded, changed := datesOf(sheet)
	d := folder.Download{Seen: formatDate(changed), Graded: formatDate(graded)}
	if info, err := os.Stat(sheet.Path); err == nil {
		d.Saved = formatDate(info.ModTime())
	}
	data, _ := os.ReadFile(sheet.Path) // this run has already read it
	sum := sha256.Sum256(append(data, filepath.Base(sheet.Path)...))
	d.Fingerprint = fmt.Sprintf("x%x", sum[:4]) // the letter keeps spreadsheets from taking it for a number
	return d
}

// exports returns the gradebooks of Canvas and Blackboard, beginning with the one that seems the latest.
func (c *Class) exports() []collect.Table {
	return slices.SortedStableFunc(slices.Values(c.Book.Exports), func(x, y collect.Table) int {
		if order := strings.Compare(timeOf(y), timeOf(x)); order != 0 {
			return order
		}
		return c.Book.CompareDownloads(y, x)
	})
}

// hasGradebook reports whether the class is on Canvas or Blackboard, as an export or the roster shows.
func (c *Class) hasGradebook() bool {
	data, _ := os.ReadFile(c.plan.Roster.Text) // a class may have no roster
	return len(c.Book.Exports) > 0 || collect.IsExport(data)
}
