package roster

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

// List is a class's list: who is in it, and the table that it was read from,
// which [List.Fill] gives back with the points in it.
type List struct {
	Students []Student
	// Guessed says that the file does not tell its encoding.
	Guessed bool
	// Warnings are what the instructor should check. [ReadList] and
	// [List.Fill] add to them.
	Warnings []string

	table sheet
	rows  []int          // the row in the table of each student
	known map[string]int // what a folder of theirs may be called, and the student's index

	worksheet      []Entry // for each student, if the list is a grading worksheet
	groups         map[string][]int
	moodle, canvas bool
	testStudents   []string // their numbers in Canvas
}

// ReadList reads a list as learning platforms and spreadsheets save it: an Excel
// workbook, or a table in any encoding and with any separator. Its columns may stand
// in any order and are known by their names.
func ReadList(data []byte) (*List, error) {
	t, err := readSheet(data)
	if err != nil {
		return nil, err
	}
	if len(t.Rows) == 0 {
		return nil, errors.New("it lists nobody")
	}
	if !slices.ContainsFunc([]kind{id, name, first, last, email}, func(k kind) bool { return t.columns[k] != nil }) {
		return nil, errors.New("no column is called name, email or id: write such names into its first line")
	}
	l := &List{table: t, Guessed: t.Guessed, known: map[string]int{}, canvas: t.pointsPossible() >= 0, moodle: t.isMoodle()}
	if t.Warning != "" {
		l.warn("%s", t.Warning)
	}
	byID := map[string]int{}
	for i := t.Header + 1; i < len(t.Rows); i++ {
		l.add(i, byID)
	}
	if len(l.Students) == 0 {
		return nil, errors.New("it lists nobody")
	}
	if l.moodle {
		l.readWorksheet()
	}
	return l, nil
}

func (l *List) warn(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(l.Warnings, text) {
		l.Warnings = append(l.Warnings, text)
	}
}

var (
	// notPeople are the folded names of lines that are about no student.
	notPeople = []string{"pointspossible", "total", "sum", "summe", "average"}
	// testNames are those of the account with which an instructor tries Canvas's Student View.
	testNames = []string{"studenttest", "teststudent"}
)

// IsTestStudent reports whether a number in Canvas is that of its test student, who is not among
// the Students. The number may follow a name, as in "studenttest_4999".
func (l *List) IsTestStudent(id string) bool {
	return l != nil && slices.Contains(l.testStudents, id[strings.LastIndex(id, "_")+1:])
}

// add reads the student in a row, if there is one. ByID has the indexes of those so far.
func (l *List) add(row int, byID map[string]int) {
	t := l.table
	ids, names := t.all(row, id), t.all(row, name)
	for i := range ids {
		ids[i] = strings.TrimSuffix(ids[i], ".0") // a spreadsheet took it for a number
	}
	s := Student{First: t.cell(row, first), Last: t.cell(row, last), Email: t.cell(row, email)}
	if s.Last == "" && len(names) > 0 {
		s.Last = names[0]
		if l, f, ok := strings.Cut(s.Last, ","); ok && s.First == "" {
			s.Last, s.First = strings.TrimSpace(l), strings.TrimSpace(f)
		}
	}
	s.ID = firstOf(append(ids, s.Email, s.String()))
	switch called := fold(firstOf([]string{s.Last + s.First, s.Email, s.ID})); {
	case slices.Contains(testNames, called):
		l.testStudents = append(l.testStudents, s.ID)
		return
	case fold(s.ID+s.String()) == "", slices.Contains(notPeople, called):
		return
	}
	s.HandedIn = dates.Exact(t.cell(row, handedIn))
	if other, taken := byID[s.ID]; taken {
		if l.Students[other] == s {
			return
		}
		l.warn("lines %d and %d have the same ID, %q, and are treated as two students", t.Lines[l.rows[other]], t.Lines[row], s.ID)
		s.ID = fmt.Sprintf("%s (line %d)", s.ID, t.Lines[row])
	}
	byID[s.ID] = len(l.Students)
	login, _, _ := strings.Cut(s.Email, "@")
	keys := append([]string{s.ID, s.Email, login, s.First + s.Last, s.Last + s.First}, ids...)
	for _, id := range ids {
		keys = append(keys, numericKey(id))
		if !l.moodle && !l.canvas && digits.FindString(id) == id {
			keys = append(keys, "#"+id)
		}
	}
	if number := l.numberIn(row); number != "" {
		keys = append(keys, "#"+number)
	}
	for _, key := range keys {
		l.know(key, len(l.Students))
	}
	l.Students, l.rows = append(l.Students, s), append(l.rows, row)
}

// numberIn returns the number after which the platform names the files of a row's student, or "".
func (l *List) numberIn(row int) string {
	if !l.table.isNumbered {
		return ""
	}
	return digits.FindString(strings.TrimSuffix(l.table.Cell(row, l.table.columns[id][0]), ".0"))
}

// digits are a platform's number of a student: 12345, or Participant 12345.
var digits = regexp.MustCompile(`\d+$`)

// nobody stands for a name that several students have.
const nobody = -1

func (l *List) know(key string, student int) {
	for _, key := range []string{fold(key), fold(umlauts.Replace(norm.NFC.String(key)))} {
		if was, ok := l.known[key]; ok && was != student {
			l.known[key] = nobody
			continue
		}
		l.known[key] = student
	}
}

var umlauts = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "Ä", "ae", "Ö", "oe", "Ü", "ue", "å", "aa", "Å", "aa")

func firstOf(texts []string) string {
	for _, text := range texts {
		if text != "" {
			return text
		}
	}
	return ""
}

// numericKey returns the key of an ID whose leading zeros a spreadsheet may have dropped, or "".
func numericKey(id string) string {
	if digits := table.Digits(id); digits != "" {
		return "##" + digits
	}
	return ""
}
