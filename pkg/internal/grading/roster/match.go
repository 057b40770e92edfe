package roster

import (
	"regexp"
	"strings"
)

// Find returns the student whom a folder or a platform's file names, such as "Anna Lee_102".
// IsCertain is false if only the name fits, and not the number after it.
func (l *List) Find(called string) (_ Student, found, isCertain bool) {
	if i, certain := l.match(called); i != nobody {
		return l.Students[i], true, certain
	}
	return Student{}, false, false
}

// Named returns the one student who has exactly that name, e-mail address, login or
// number.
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
	if l == nil {
		return Student{}, false
	}
	if l == from {
		return s, true
	}
	if same, ok := l.Named(s.Email); ok {
		return same, true
	}
	if i := from.lookUp(s.ID); i != nobody {
		for _, id := range from.table.all(from.rows[i], id) {
			if same, ok := l.Named(id); ok && (MayBeCalled(same, s.String()) || s.First+s.Last == "") {
				return same, true
			}
		}
	}
	if from.lookUp(s.First+s.Last) == nobody { // a namesake, or no name
		return Student{}, false
	}
	return l.Named(s.First + s.Last)
}

// MayBeCalled reports whether a text contains every word of the student's name, or
// every word but one of a long name. It is true if the list has no names.
func MayBeCalled(s Student, text string) bool {
	words := strings.Fields(s.First + " " + s.Last)
	found, folded := 0, fold(text)
	for _, word := range words {
		if strings.Contains(folded, fold(word)) || strings.Contains(folded, fold(umlauts.Replace(word))) {
			found++
		}
	}
	return found == len(words) || found >= 2 && found == len(words)-1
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

// match finds a student's index, and says whether that is more than a guess.
func (l *List) match(called string) (student int, certain bool) {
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
		case l.moodle && byNumber != nobody && byName == nobody && (MayBeCalled(l.Students[byNumber], m[1]) || anonymousName.MatchString(m[1])):
			return byNumber, true
		case l.moodle: // the number may be that of a group, or from another assignment
			return byName, false
		case l.canvas: // its numbers never change, while Moodle has new ones for each assignment
			return nobody, false
		case byName != nobody:
			return byName, false
		case byNumber != nobody && len(m[2]) >= longNumber:
			return byNumber, MayBeCalled(l.Students[byNumber], m[1])
		}
	}
	return nobody, false
}

// HasStatus reports whether the list has a column for the status of each submission.
func (l *List) HasStatus() bool { return l.table.columns[status] != nil }
