package roster

import (
	"regexp"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

// Entry is a student's row in Moodle's grading worksheet, which describes one assignment.
type Entry struct {
	Student Student
	// Folder is how Moodle's names for the student's own files begin, such as "Anna Lee_102".
	Folder string
	// Group is set if the assignment is handed in by groups.
	Group string
	// Draft reports that the student has uploaded files but has not submitted them.
	Draft bool
	// Unreadable is the text of a submission time, extension or due date that could not be parsed.
	Unreadable string
	// Graded is when the grade was last changed in Moodle, or zero.
	Graded time.Time
}

// Worksheet returns the rows of a grading worksheet in the order of Students. It
// returns nil for any other list.
func (l *List) Worksheet() []Entry {
	if l == nil {
		return nil
	}
	return l.worksheet
}

// HasTimes reports whether the list has a column for the time of submission, which may be empty.
func (l *List) HasTimes() bool { return l != nil && l.table.columns[handedIn] != nil }

// Submitters returns the rows of a grading worksheet that a folder of Moodle's download
// belongs to, given the folder's [Origin.Student]. These are the members of a group, or
// the student with that participant number. The result is nil if the worksheet does not
// describe the folder, as with a folder from another assignment.
func (l *List) Submitters(folder string) []Entry {
	members := l.groupOf(folder)
	if members == nil {
		if i, certain := l.match(folder, nil); i != nobody && certain && l.moodle {
			members = []int{i}
		}
	}
	var entries []Entry
	for _, i := range members {
		entries = append(entries, l.worksheet[i])
	}
	return entries
}

// groupOf returns the members of the group after which a folder is named. The number
// in such a name is the group's, and has nothing to do with participant numbers.
func (l *List) groupOf(folder string) []int {
	if m := numberedName.FindStringSubmatch(folder); m != nil {
		folder = m[1]
	}
	if members := l.groups[folder]; members != nil {
		return members
	}
	var found [][]int
	for group, members := range l.groups {
		if fold(group) == fold(folder) { // Moodle drops some punctuation from file names
			found = append(found, members)
		}
	}
	if len(found) != 1 {
		return nil
	}
	return found[0]
}

var (
	// extension matches the end of a status such as "Submitted for grading - Extension
	// granted until: DATE". In every language, no other part of a status has a year.
	extension = regexp.MustCompile(`(?:^| - )[^:：]*[:：] ?(.*\d{4}.*?)(?: -[ -]*)?$`)
	draft     = regexp.MustCompile(`^(Draft|Entwurf)\b`)
	// noGroup matches what Moodle writes for a student who cannot submit with a group.
	noGroup = regexp.MustCompile(`^(Not a member of any group|Member of more than one group)`)
)

func (l *List) readWorksheet() {
	t := l.table
	l.groups = map[string][]int{}
	for i, row := range l.rows {
		s := &l.Students[i]
		e := Entry{Group: t.cell(row, group), Draft: draft.MatchString(t.cell(row, status)), Graded: dates.Exact(t.cell(row, gradedAt)),
			Folder: strings.ReplaceAll(s.String(), "_", " ") + "_" + digits.FindString(s.ID)}
		read := func(text string) time.Time {
			at := dates.Exact(text)
			if at.IsZero() && text != "" {
				e.Unreadable = text
			}
			return at
		}
		read(t.cell(row, handedIn))
		s.Due = read(t.cell(row, dueDate))
		if m := extension.FindStringSubmatch(t.cell(row, status)); m != nil && read(m[1]).After(s.Due) {
			s.Due = read(m[1])
		}
		if noGroup.MatchString(e.Group) {
			e.Group = ""
		}
		if e.Group != "" {
			l.groups[e.Group] = append(l.groups[e.Group], i)
		}
		e.Student = *s
		l.worksheet = append(l.worksheet, e)
	}
}
