package collect

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
)

// Sort gives each file of the assignments and repositories its fate, and returns the submissions.
// The files of an owner for whom isIgnored returns true lie beside the work.
func (inv *Inventory) Sort(ctx context.Context, people People, isIgnored func(Origin) bool) ([]Submission, error) {
	var all []Submission
	for _, a := range slices.Concat(inv.Assignments, []*Assignment{{Name: Repositories}}) {
		s := sorter{known: inv.known, wanted: inv.listed}
		if a.Exercises != nil {
			s.isDeclared = true
			s.wanted = slices.DeleteFunc(slices.Clone(inv.listed), func(e *exercise.Exercise) bool { return !slices.Contains(a.Exercises, e.Name) })
		}
		owned, list := inv.withOwners(a.Name, s, people, isIgnored)
		for _, download := range groupBy(owned, func(f *File) [2]string { return [2]string{f.origin.Platform, f.origin.Download} }) {
			var found []Submission
			for _, delivery := range deliveries(download) {
				if err := ctx.Err(); err != nil {
					return nil, err
				}
				found = append(found, s.sort(delivery)...)
			}
			list = append(list, inv.checkDownload(a, download, found)...)
		}
		for _, one := range list {
			if s.isDeclared {
				one.Assignment = a.Name
			}
			if _, err := exercise.Find(inv.listed, one.Exercise); one.Kind != Elsewhere || err == nil {
				all = append(all, one)
			}
		}
	}
	return all, nil
}

// withOwners sets the origins of a folder's files, and returns those that have an owner. It
// refuses the others, and returns the submissions that stand for them.
func (inv *Inventory) withOwners(name string, s sorter, people People, isIgnored func(Origin) bool) (owned []*File, ownerless []Submission) {
	dir, downloads := filepath.Join(inv.dir, name), map[string]bool{}
	for _, f := range inv.folders[name] {
		parts := partsBelow(dir, f.Path)
		f.origin = people.owner(f, parts, inv.known)
		downloads[parts[0]] = downloads[parts[0]] || f.origin.Platform != ""
		if !strings.HasPrefix(f.clone, dir+"/") { // the commits of the instructor's own repository date no work
			f.clone = ""
		}
	}
	for _, f := range inv.folders[name] {
		parts := partsBelow(dir, f.Path)
		place, advice := f.onDisk, ""
		switch o, isLoose := f.origin, !f.hasFolder(parts); {
		case isIgnored(o):
			f.Fate, f.Note = Beside, "it is from Canvas's test student"
			continue
		case o.isAnonymous:
			place = filepath.Join(dir, o.Download)
			advice = "Canvas grades this assignment anonymously, so its files name nobody, and it accepts no upload: turn off anonymous grading, and replace the download"
		case o.Platform != "", people.has(o):
		case f.form == emptyFolder && people != nil:
			continue
		case downloads[parts[0]], isLoose && (people != nil || o.Name == "" || f.form != readable):
			advice = inv.adviceOn(f, name)
		case people != nil:
			place = filepath.Join(dir, parts[0])
			advice = "nobody on the class list has this name: rename the folder after its student or team, or add the student to the list; if it holds several students' folders, move those into " + inv.relative(dir)
		}
		if advice == "" {
			owned = append(owned, f)
			continue
		}
		before := len(inv.Refusals)
		inv.refuse(place, advice, f)
		for _, e := range s.lacking(nil) {
			if len(inv.Refusals) > before {
				ownerless = append(ownerless, standIn(place, e))
			}
		}
	}
	return owned, ownerless
}

// standIn returns the submission for a refused path that may hold anybody's work on an exercise.
func standIn(path string, e *exercise.Exercise) Submission {
	s := (&File{Path: path}).submission(Ownerless, e)
	s.Problem = s.Name + " is refused"
	return s
}

// adviceOn says what to do with a file that names no owner.
func (inv *Inventory) adviceOn(f *File, assignment string) string {
	switch isTable := tableName.MatchString(f.Path) && f.Path == f.onDisk; {
	case f.problem != nil && f.Path == f.onDisk && (isTable || f.form == damaged):
		return f.problem.Error() + "; download it again, or remove it"
	case isTable && filepath.Dir(f.Path) != filepath.Join(inv.dir, assignment):
		return "a worksheet must lie directly in its assignment's folder: " + inv.command(f.Path, assignment)
	case isTable:
		return "it is no grading worksheet of Moodle in English or German: download it again, or remove it"
	}
	return "it names no student: unpack it if it holds several students' work, remove it, or put it into a folder named after its student: " + inv.command(f.onDisk, assignment+"/NAME")
}

// checkDownload refuses a download in which most owners have only the notebook of another exercise.
// It returns the download's submissions, or in that case their stand-ins.
func (inv *Inventory) checkDownload(a *Assignment, files []*File, list []Submission) []Submission {
	origin, owners := files[0].origin, map[string]bool{}
	for _, s := range list {
		owners[s.Origin.Owner()] = owners[s.Origin.Owner()] || s.Kind == Work
	}
	astray := map[string]map[string]bool{} // the owners without work, by the exercise of their notebooks
	for _, s := range list {
		if s.Kind == Elsewhere && !owners[s.Origin.Owner()] {
			if astray[s.Exercise] == nil {
				astray[s.Exercise] = map[string]bool{}
			}
			astray[s.Exercise][s.Origin.Owner()] = true
		}
	}
	for _, e := range slices.Backward(inv.known) {
		if n := len(astray[e.Name]); origin.Platform == "" || a.Exercises == nil || n < 2 || 2*n <= len(owners) {
			continue
		}
		path := filepath.Join(inv.dir, a.Name, origin.Download)
		advice := fmt.Sprintf("most of its students have handed in %s instead: move their files into the folder of that assignment", number(e.Name))
		if origin.Download != "" {
			advice = fmt.Sprintf("most of its students have handed in %s instead: %s", number(e.Name), inv.command(files[0].topIn(filepath.Join(inv.dir, a.Name)), number(e.Name)))
		}
		inv.refuse(path, advice, files...)
		var refused []Submission
		for _, affected := range inv.listed {
			if affected.Name == e.Name || slices.Contains(a.Exercises, affected.Name) {
				refused = append(refused, standIn(path, affected))
			}
		}
		return refused
	}
	return list
}

// topIn returns the entry of a folder in which the file lies.
func (f *File) topIn(dir string) string { return filepath.Join(dir, partsBelow(dir, f.Path)[0]) }
