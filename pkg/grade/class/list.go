package class

import (
	"bytes"
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/faultline-go/faultline/pkg/internal/saved"
)

// List is a class's list: who is in it, and the table that it was read from,
// which [List.Fill] gives back with the points in it.
type List struct {
	Students []Student
	// Guessed says that the file does not tell its encoding.
	Guessed bool

	table table
	rows  []int          // the row in the table of each student
	known map[string]int // what a folder of theirs may be called, and the student's index
}

// ReadList reads a list as learning platforms and spreadsheets save it: a table
// in any encoding, with any separator, whose columns may stand in any order and
// are known by their names.
func ReadList(data []byte) (*List, error) {
	if bytes.HasPrefix(data, []byte("PK\x03\x04")) {
		return nil, errors.New("this is a spreadsheet: export it as CSV")
	}
	text, guessed := saved.Text(data)
	l := &List{table: readTable(string(text)), Guessed: guessed, known: map[string]int{}}
	l.table.marked = bytes.HasPrefix(data, []byte("\ufeff"))
	if len(l.table.rows) == 0 {
		return nil, errors.New("it lists nobody")
	}
	if len(l.table.columns) == 0 {
		return nil, errors.New("no column is called name, email or id: write such names into its first line")
	}
	for i := l.table.header + 1; i < len(l.table.rows); i++ {
		l.add(i)
	}
	if len(l.Students) == 0 {
		return nil, errors.New("it lists nobody")
	}
	return l, nil
}

// notPeople are lines that are about no student, the first three in Canvas' list.
var notPeople = []string{"pointspossible", "studenttest", "teststudent", "total", "sum", "summe", "average"}

// add reads the student in a row, if there is one.
func (l *List) add(row int) {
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
	if s.ID == "" || slices.Contains(notPeople, fold(s.Last+s.First)) {
		return
	}
	s.HandedIn = moodleTime(t.cell(row, handedIn))
	if slices.Contains(l.Students, s) {
		return
	}
	login, _, _ := strings.Cut(s.Email, "@")
	keys := append([]string{s.Email, login, s.First + s.Last, s.Last + s.First}, ids...)
	for _, id := range ids {
		if number := digits.FindString(id); number == id || l.fromMoodle() {
			keys = append(keys, "#"+number)
		}
	}
	for _, key := range keys {
		l.know(key, len(l.Students))
	}
	l.Students, l.rows = append(l.Students, s), append(l.rows, row)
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

var (
	umlauts = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "Ä", "ae", "Ö", "oe", "Ü", "ue", "å", "aa", "Å", "aa")
	letters = strings.NewReplacer("ß", "ss", "ł", "l", "ø", "o", "đ", "d", "æ", "ae", "œ", "oe", "ı", "i")
)

// fold is what is left of a name when accents, case, spaces and signs do not
// count, but for the mark of a number.
func fold(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || r == '#' {
			return r
		}
		return -1
	}, letters.Replace(strings.ToLower(norm.NFKD.String(s))))
}

func firstOf(texts []string) string {
	for _, text := range texts {
		if text != "" {
			return text
		}
	}
	return ""
}

var (
	weekday      = regexp.MustCompile(`^\pL+, `)
	germanMonths = strings.NewReplacer("Januar ", "January ", "Februar ", "February ", "März ", "March ", "Mai ", "May ",
		"Juni ", "June ", "Juli ", "July ", "Oktober ", "October ", "Dezember ", "December ")
)

// moodleTime reads a time as Moodle's grading worksheet has it in English or German; in
// other languages it stays zero.
func moodleTime(text string) time.Time {
	text = germanMonths.Replace(weekday.ReplaceAllString(text, ""))
	for _, layout := range []string{"2 January 2006, 3:04 PM", "2 January 2006, 15:04", "2. January 2006, 15:04", "2006-01-02 15:04:05", time.RFC3339} {
		if at, err := time.ParseInLocation(layout, text, time.Local); err == nil {
			return at
		}
	}
	return time.Time{}
}
