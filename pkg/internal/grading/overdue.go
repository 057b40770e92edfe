package grading

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// overdue has the grades of one upload that should have reached the platform, but have not.
type overdue struct {
	names    []string // of students
	download string   // the path of a table that lacks grades
}

// checkArrival records our grade as overdue if a later download shows theirs in its place.
func (u *upload) checkArrival(p folder.Place, theirs string, downloads []shown) {
	for _, d := range downloads {
		if d.grade == theirs && u.record.IsOverdue(p, theirs, d.download) {
			u.overdue = overdue{append(u.overdue.names, p.Name), d.path}
			return
		}
	}
}

// reportOverdue adds one decision for all overdue grades, if there are any. It goes before the
// other notices, because the terminal shows only the first few.
func (u *upload) reportOverdue(path string) {
	names := u.overdue.names
	if names == nil {
		return
	}
	const advice = "enter on the platform any grade that it skips, and download the table again"
	text := fmt.Sprintf("%s still lacks %s that an earlier run wrote (%s: %s): upload %s/%s, %s",
		u.overdue.download, wording.Count(len(names), "grade"), strings.Join(u.numbers(), " and "), strings.Join(names, ", "), folder.Out, path, advice)
	u.Notices = slices.Insert(u.Notices, 0, rules.Notice{Text: text, Decision: true})
}
