package program

import (
	"fmt"
	"slices"
	"strings"
)

// A student's exercise notebook is stored data, and its provided cells are compiled with the
// answers. This file reads the names that released exercise notebooks use and that no
// package declares any more. It is a step of bind, which knows what a name stands for in a
// cell, and which the grader and both kernels share. The notebook's text does not change.

// formerName is a name that some packages below pkg/exercise used to declare.
type formerName struct {
	name      string
	successor string // in package lesson; "" if the name only served a demonstration
	packages  string // separated by spaces
}

const demonstrated = "byzantine capregister certificate clocksync crdt exactlyonce failover failureclasses " +
	"failuredetector generals gossiping lamportclock locking longestchain raftelection raftlog raftrecovery " +
	"synod totalorder vectorclock"

var formerNames = []formerName{
	{"Idle", "Idle", demonstrated + " finality lightclient warmup"},
	{"ToAll", "SendAll", "certificate finality locking"},
	{"Run", "", demonstrated},
	{"Cheated", "", "coin/launch"},
	{"Reverted", "", "coin/launch"},
	{"Payments", "", "panel"},
}

// former looks up a name of the package with this import path.
func former(path, name string) (formerName, bool) {
	folder, isExercise := strings.CutPrefix(path, exercisePackage+"/")
	for _, f := range formerNames {
		if isExercise && f.name == name && slices.Contains(strings.Fields(f.packages), folder) {
			return f, true
		}
	}
	return formerName{}, false
}

// withFormerNames returns a library whose packages also have their former names.
func (l library) withFormerNames() library {
	has := l.has
	l.has = func(path, member string) (bool, bool) {
		if _, ok := former(path, member); ok {
			return true, true
		}
		return has(path, member)
	}
	return l
}

// formerAt returns the former name that a mention stands for. The unit must have its packages.
func (u *Unit) formerAt(m mention) (formerName, bool) {
	i := u.packages[m.name]
	if i.Name == "." {
		return former(i.Path, m.name)
	}
	return former(i.Path, m.member)
}

// useSuccessors replaces the former names in a unit, given the imports of its cell.
func (b *binder) useSuccessors(u *Unit, imports map[string]Import) {
	for index := range u.mentions {
		m := &u.mentions[index]
		f, _ := u.formerAt(*m)
		if f.successor == "" {
			continue
		}
		if u.lessonName == "" {
			u.lessonName = b.nameForLesson(u, imports)
		}
		if u.packages[m.name].Name == "." {
			u.replace(m.at, len(m.name), u.lessonName+"."+f.successor)
			m.memberAt = m.at + len(u.lessonName+".")
		} else {
			u.replace(m.memberAt, len(m.member), f.successor)
			u.replace(m.at, len(m.name), u.lessonName)
		}
		m.name, m.member = u.lessonName, f.successor
	}
	if u.lessonName != "" {
		u.packages[u.lessonName] = Import{Cell: u.Cell, Line: u.Line, Name: u.lessonName, Path: lessonPackage}
		delete(u.uses, u.lessonName)
	}
}

// nameForLesson returns a name for package lesson that can mean nothing else in the unit.
func (b *binder) nameForLesson(u *Unit, imports map[string]Import) string {
	words := wordsIn(u.text)
	for name := "lesson"; ; name += "_" {
		i, isImported := imports[name]
		if !words[name] && b.scope[name] == nil && (!isImported || i.Path == lessonPackage) {
			return name
		}
	}
}

// replace changes a piece of one line of the unit's text, and moves the offsets that follow it.
func (u *Unit) replace(at, size int, with string) {
	u.text = u.text[:at] + with + u.text[at+size:]
	growth := len(with) - size
	move := func(offset *int) {
		if *offset > at {
			*offset += growth
		}
	}
	for i := range u.mentions {
		move(&u.mentions[i].at)
		move(&u.mentions[i].memberAt)
	}
	for i := range u.renames {
		r := &u.renames[i]
		end := r.at + r.size
		move(&r.at)
		move(&end)
		r.size = end - r.at
	}
	for i := range u.shifts {
		move(&u.shifts[i].end)
	}
	u.shifts = append(u.shifts, shift{at + len(with), growth})
}

// removedName is a unit's use of a former name that has no successor.
type removedName struct {
	written  string // such as synod.Run
	from, to int    // in the unit's text
}

func (u *Unit) removedNames() (found []removedName) {
	for _, m := range u.mentions {
		f, ok := u.formerAt(m)
		switch {
		case !ok:
		case f.name == m.member:
			found = append(found, removedName{m.name + "." + m.member, m.at, m.memberAt + len(m.member)})
		default:
			found = append(found, removedName{m.name, m.at, m.at + len(m.name)})
		}
	}
	return found
}

// removedAt returns the complaint about a removed name at this offset of the unit's text, or "".
func (u *Unit) removedAt(offset int) string {
	for _, r := range u.removedNames() {
		if r.from <= offset && offset < r.to {
			return fmt.Sprintf("Faultline no longer has `%s`: remove the code that uses it. A check that fails shows its run", r.written)
		}
	}
	return ""
}

// skipDemonstration leaves out the statements of the current cell if they use a removed
// name, so that Run All gets past them. It returns a note that says so. The cell's
// declarations still count, and a check is never skipped.
func (s *state) skipDemonstration(packages Packages) (notes []string) {
	current := s.current()
	if current.Main == nil || s.exercise != "" {
		return nil
	}
	removed := current.Main.removedNames()
	if len(removed) == 0 {
		return nil
	}
	current.Main = nil
	s.check(packages, s.checked())
	return []string{fmt.Sprintf("This cell's demonstration was skipped, because Faultline no longer has `%s`. "+
		"Your points do not depend on it, and a check that fails shows its run.", removed[0].written)}
}
