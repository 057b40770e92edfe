package grading

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// overdue has the grades of one upload that should have reached the platform, but have not.
type overdue struct {
	names    map[string][]string // of students, by the exercises that make up the grade
	download string              // the path of a table that lacks grades
}

// checkArrival records our grade as overdue if a later download shows theirs in its place.
func (u upload) checkArrival(p folder.Place, theirs string, downloads []shown) {
	for i, d := range downloads {
		// Instructors edit the class list, so a change of it is no sign of a new download.
		isSpareRoster := i > 0 && d.path == u.request.Course.Roster.Text
		if isSpareRoster || folder.Normal(d.text) != theirs || !u.record.IsOverdue(p, theirs, d.download) {
			continue
		}
		exercises := strings.Join(p.Exercises, " and ")
		u.overdue.names[exercises] = append(u.overdue.names[exercises], p.Name)
		u.overdue.download = d.path
		return
	}
}

// report adds one decision for all overdue grades, if there are any. It goes before the other
// notices, because the terminal shows only the first few.
func (o *overdue) report(notices *rules.Notices, upload string) {
	var lists []string
	count := 0
	for _, exercises := range slices.Sorted(maps.Keys(o.names)) {
		lists = append(lists, exercises+": "+strings.Join(o.names[exercises], ", "))
		count += len(o.names[exercises])
	}
	if count == 0 {
		return
	}
	const advice = "enter on the platform any grade that it skips, and download the table again"
	text := fmt.Sprintf("%s still lacks %s that an earlier run wrote (%s): upload %s, %s",
		o.download, wording.Count(count, "grade"), strings.Join(lists, "; "), upload, advice)
	*notices = slices.Insert(*notices, 0, rules.Notice{Text: text, Decision: true})
}
