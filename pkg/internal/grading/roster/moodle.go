package roster

import (
	"regexp"
	"strings"
	"time"
	"unicode"

	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

// Entry is a student's row in Moodle's grading worksheet, which describes one assignment.
type Entry struct {
	Student Student
	// Number is the participant's, which is the same in each language.
	Number string
	// Folder is how Moodle's names for the student's own files begin, such as "Anna Lee_102".
	Folder string
	// Group is set if the assignment is handed in by groups.
	Group string
	// Draft reports that the student has uploaded files but has not submitted them.
	Draft bool
	// Reopened reports that Moodle has begun a new, empty attempt. The row's time is that of the
	// reopening, so the student's HandedIn is zero.
	Reopened bool
	// MarkedLate reports that Moodle calls the submission late, by the student's own due date there.
	MarkedLate bool
	// Unreadable is the text of a date, a part of the status or a sentence about the group that
	// could not be read.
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
// belongs to, given the name and number with which it begins. These are the members of a group, or
// the student with that participant number. The result is nil if the worksheet does not
// describe the folder, as with a folder from another assignment.
func (l *List) Submitters(folder string) []Entry {
	members := l.groupOf(folder)
	if members == nil {
		if i, certain := l.match(folder); i != nobody && certain && l.moodle {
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
	for _, fits := range []func(group string) bool{
		func(group string) bool { return group == folder || asFileName.Replace(group) == folder },
		func(group string) bool {
			return fold(group) == fold(folder) || fold(asFileName.Replace(group)) == fold(folder)
		},
	} {
		var found [][]int
		for group, members := range l.groups {
			if fits(group) {
				found = append(found, members)
			}
		}
		if len(found) == 1 {
			return found[0]
		}
	}
	return nil
}

// asFileName changes a group's name as Moodle does, which escapes it for HTML and then removes
// the characters that it allows in no file name.
var asFileName = strings.NewReplacer("&", "amp;", "<", "lt;", ">", "gt;", "_", " ", `"`, "", "`", "", "|", "", "'", "", ":", "", `\`, "", "/", "")

// These match the parts of a status, in English and German.
var (
	draft    = regexp.MustCompile(`^(Draft|Entwurf)\b`)
	reopened = regexp.MustCompile(`^(Reopened|Erneut geöffnet)$`)
	late     = regexp.MustCompile(`^\d.* (late|später|zu spät)$`)
	// extension matches in any language, because no other part has a year.
	extension = regexp.MustCompile(`^[^:：]*[:：] ?(.*\d{4}.*)$`)
	// ordinary matches the parts that add nothing to the row's times.
	ordinary = regexp.MustCompile(`^(|No submission|Submitted for grading|Keine Abgabe|Zur Bewertung abgegeben|(Assignment is overdue by|Abgabeende überschritten seit):.*)$`)
	// partsEnd matches what separates the parts, of which some may be empty.
	partsEnd = regexp.MustCompile(`( +-)+( +|$)`)
)

var (
	// noGroup matches what Moodle writes for a student who cannot submit with a group.
	noGroup = regexp.MustCompile(`^(Not a member of any group|Member of more than one group|(Kein|Nicht) Mitglied einer Gruppe|Mitglied in mehreren Gruppen)`)
	// sentence matches what may say the same in other words.
	sentence = regexp.MustCompile(`^(\S+ ){4,}\S+\.$|。$`)
)

func (l *List) readWorksheet() {
	t := l.table
	hasSubmitted := map[string]bool{} // by group
	for _, row := range l.rows {
		if t.cell(row, handedIn) != "" {
			hasSubmitted[t.cell(row, group)] = true
		}
	}
	l.groups = map[string][]int{}
	for i, row := range l.rows {
		e := Entry{Student: l.Students[i], Number: l.numberIn(row), Graded: dates.Exact(t.cell(row, gradedAt))}
		e.Folder = strings.ReplaceAll(e.Student.String(), "_", " ") + "_" + e.Number
		e.Student.HandedIn = e.readDate(t.cell(row, handedIn))
		e.Student.Due = e.readDate(t.cell(row, dueDate))
		e.readStatus(t.cell(row, status))
		switch name := t.cell(row, group); {
		case name == "", noGroup.MatchString(name):
		case sentence.MatchString(name) && !hasSubmitted[name]:
			e.Unreadable = name
		default:
			e.Group = name
			l.groups[name] = append(l.groups[name], i)
		}
		l.Students[i] = e.Student
		l.worksheet = append(l.worksheet, e)
	}
}

func (e *Entry) readDate(text string) time.Time {
	at := dates.Exact(text)
	if at.IsZero() && text != "" {
		e.Unreadable = text
	}
	return at
}

// readStatus reads a list such as "Submitted for grading - 2 days late - Graded". After the first
// part, those without a digit are about locks and marking, and cannot change a grade.
func (e *Entry) readStatus(text string) {
	for i, part := range partsEnd.Split(" "+text, -1) {
		switch part = strings.TrimSpace(part); {
		case ordinary.MatchString(part):
		case draft.MatchString(part):
			e.Draft = true
		case reopened.MatchString(part):
			e.Reopened = true
			e.Student.HandedIn = time.Time{}
		case late.MatchString(part):
			e.MarkedLate = !e.Reopened
		case extension.MatchString(part):
			if until := e.readDate(extension.FindStringSubmatch(part)[1]); until.After(e.Student.Due) {
				e.Student.Due = until
			}
		case i == 0 || strings.ContainsFunc(part, unicode.IsDigit):
			e.Unreadable = part
		}
	}
}
