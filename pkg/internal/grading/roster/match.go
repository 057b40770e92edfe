package roster

import (
	"regexp"
	"slices"
	"strings"
)

// A wrong match gives one student another's points, while a missing one is reported.
// So a guess counts only if nothing speaks against it.

// Find looks for the student whose folder or file is called that: by name,
// e-mail, login or number, also behind a number or an assignment's name. What
// fits several students fits none.
func (l *List) Find(called string) (Student, bool) {
	if i, _ := l.match(called, nil); i != nobody {
		return l.Students[i], true
	}
	return Student{}, false
}

// Named returns the one student who has exactly that name, e-mail address, login or
// number. Unlike Find, it does not look for a name inside a longer text.
func (l *List) Named(name string) (Student, bool) {
	i := l.lookUp(strings.TrimSuffix(name, ".0"))
	if i == nobody {
		i = l.lookUp(numericKey(name))
	}
	if i != nobody {
		return l.Students[i], true
	}
	return Student{}, false
}

// Same returns the student of this list who is the person s on the list from. An ID
// alone is not enough, because two lists may number their students differently.
func (l *List) Same(s Student, from *List) (Student, bool) {
	if l == from {
		return s, true
	}
	if same, ok := l.Named(s.Email); ok {
		return same, true
	}
	if i := from.lookUp(s.ID); i != nobody {
		for _, id := range from.table.all(from.rows[i], id) {
			if same, ok := l.Named(id); ok && (mayBeCalled(same, s.String()) || s.First+s.Last == "") {
				return same, true
			}
		}
	}
	if from.lookUp(s.First+s.Last) == nobody { // a namesake, or no name
		return Student{}, false
	}
	return l.Named(s.First + s.Last)
}

// mayBeCalled reports whether a text contains every word of the student's name, or
// every word but one of a long name. It is true if the list has no names.
func mayBeCalled(s Student, text string) bool {
	words := strings.Fields(s.First + " " + s.Last)
	found, folded := 0, fold(text)
	for _, word := range words {
		if strings.Contains(folded, fold(word)) || strings.Contains(folded, fold(umlauts.Replace(word))) {
			found++
		}
	}
	return found == len(words) || found >= 2 && found == len(words)-1
}

func (l *List) has(called string) bool {
	_, ok := l.Find(called)
	return ok
}

// anonymousName matches how Moodle names a student in anonymous marking.
var anonymousName = regexp.MustCompile(`^(Participant|Teilnehmer)`)

// lookUp is the index of the one student who is known by that key, or nobody.
func (l *List) lookUp(key string) int {
	if l != nil && fold(key) != "" {
		if i, ok := l.known[fold(key)]; ok {
			return i
		}
	}
	return nobody
}

// numberedName is a name with a number behind it, as Moodle and Canvas write them.
var numberedName = regexp.MustCompile(`^(.+)_(\d+)$`)

// longNumber is how many digits a number needs so that two lists hardly share it by
// accident.
const longNumber = 5

// match finds a student's index, and says whether that is more than a guess. Others are
// the names under which the same exercise was handed in.
func (l *List) match(called string, others []string) (student int, certain bool) {
	if l == nil || l.groupOf(called) != nil {
		return nobody, true
	}
	if i := l.lookUp(called); i != nobody {
		return i, true
	}
	if m := numberedName.FindStringSubmatch(called); m != nil {
		byName, byNumber := l.lookUp(m[1]), l.lookUp("#"+m[2])
		_, listed := l.known[fold(m[1])] // perhaps for several students
		switch {
		case byNumber != nobody && (l.canvas || byName == byNumber || !l.moodle && listed && byName == nobody):
			return byNumber, true
		case l.moodle && byNumber != nobody && byName == nobody && (mayBeCalled(l.Students[byNumber], m[1]) || anonymousName.MatchString(m[1])):
			return byNumber, true
		case l.moodle: // the number may be that of a group, or from another assignment
			return byName, false
		case l.canvas: // its numbers never change, while Moodle has new ones for each assignment
			return nobody, false
		case byName != nobody:
			return byName, false
		case byNumber != nobody && len(m[2]) >= longNumber:
			return byNumber, mayBeCalled(l.Students[byNumber], m[1])
		}
	}
	for at, r := range called {
		if i := l.lookUp(called[at:]); (r == '-' || r == '_') && i != nobody && isAssignment(called[:at+1], others) {
			return i, false
		}
	}
	return nobody, false
}

var endsInNumber = regexp.MustCompile(`\d[-_]$`)

// isAssignment says whether a prefix is an assignment's name or a number, and not the
// first half of a name such as kim-lee.
func isAssignment(prefix string, others []string) bool {
	without := slices.DeleteFunc(slices.Clone(others), func(name string) bool { return strings.HasPrefix(name, prefix) })
	return len(others) == 0 || 2*len(without) < len(others) || endsInNumber.MatchString(prefix)
}

// identify sets Who in each origin. A guess is dropped if the student has handed in
// the same exercise under another name.
func (l *List) identify(origins []Origin, files []File) {
	names := map[string][]string{} // by exercise
	for i, o := range origins {
		if e := files[i].Exercise; !files[i].Beside && !slices.Contains(names[e], o.Student) {
			names[e] = append(names[e], o.Student)
		}
	}
	students := map[string]int{} // by name
	for _, here := range names {
		claims, guessed := map[int]int{}, []string(nil)
		found := map[string]int{}
		for i, name := range here {
			student, certain := l.match(name, slices.Delete(slices.Clone(here), i, i+1))
			found[name] = student
			if claims[student]++; !certain {
				guessed = append(guessed, name)
			}
		}
		for name, student := range found {
			if claims[student] > 1 && slices.Contains(guessed, name) {
				student = nobody
			}
			if was, seen := students[name]; seen && was != student {
				student = nobody
			}
			students[name] = student
		}
	}
	for i, o := range origins {
		student, seen := students[o.Student]
		if !seen { // has handed in nothing that is graded
			student, _ = l.match(o.Student, nil)
		}
		if student == nobody {
			continue
		}
		origins[i].Who = l.Students[student]
		if m := numberedName.FindStringSubmatch(o.Student); m != nil && l.canvas && l.lookUp(m[1]) != student && !mayBeCalled(l.Students[student], m[1]) {
			l.warn("%q belongs to %s by its number, but has another name: if that is a group, list its members under teams in the course file", o.Student, l.Students[student])
		}
	}
}
