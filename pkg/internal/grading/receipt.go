package grading

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// totals counts the grades in each exercise that has any.
func (c *Class) totals() (totals []report.Total) {
	for _, e := range c.plan.Exercises {
		t := report.Total{Exercise: folder.Number(e.Name), Most: c.Book.Most(e.Name), Collected: e.Collected}
		counts := map[rules.State]*int{rules.Earned: &t.Graded, rules.Unknown: &t.Unknown, rules.Missing: &t.Absent, rules.Pending: &t.Open, rules.Excused: &t.Excused}
		var sum float64
		for _, r := range c.Reports {
			if entry := r.Entry(); r.Exercise == e.Name {
				*counts[entry.State]++
				sum += entry.Points
			}
		}
		if t.Average = sum / float64(max(1, t.Graded+t.Absent)); c.Book.IsAssigned(e.Name) {
			totals = append(totals, t)
		}
	}
	return totals
}

// folders returns every file of the inventory under its folder, and each assignment with its totals.
func (c *Class) folders(totals []report.Total) (folders []report.Folder) {
	byName := map[string]*report.Folder{}
	add := func(name string) *report.Folder {
		if byName[name] == nil {
			byName[name] = &report.Folder{Path: sandbox.Shown(path.Join(folder.In, name)) + "/"}
		}
		return byName[name]
	}
	for _, a := range c.inventory.Assignments {
		numbers := convert.All(a.Exercises, folder.Number)
		if !a.IsResit && (a.HasFiles || c.inventory.AssignmentOf(a.Exercises...) == a) {
			add(a.Name).Totals = slices.DeleteFunc(slices.Clone(totals), func(t report.Total) bool { return !slices.Contains(numbers, t.Exercise) })
		}
	}
	for _, f := range c.inventory.Files {
		shown := collect.File{Path: sandbox.Shown(c.dir.Short(f.Path)), Fate: f.Fate, Note: sandbox.Shown(f.Note)}
		name, _, isInFolder := strings.Cut(strings.TrimPrefix(f.Path, c.dir.Path(folder.In)+"/"), "/")
		if !isInFolder {
			name = ""
		}
		add(name).Files = append(add(name).Files, shown)
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		folders = append(folders, *byName[name])
	}
	return folders
}
