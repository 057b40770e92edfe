package class

import (
	"encoding/csv"
	"slices"
	"strings"
)

// table is a CSV file: what it said, and which columns say what.
type table struct {
	rows      [][]string
	separator rune
	marked    bool // it began with a byte order mark
	header    int  // the row with the columns' names
	columns   map[kind][]int
}

// kind is what a column says.
type kind int

const (
	id kind = iota + 1 // a number or login
	name
	first
	last
	email
	grade    // of Moodle's grading worksheet, as the next two
	most     // the points that one can have
	handedIn // when
)

// headers are the columns' names as platforms and people write them, folded.
var headers = map[string]kind{}

func init() {
	for k, names := range map[kind]string{
		id: "id idnumber identifier studentid studentnumber studentno userid user username login loginid netid orgdefinedid sisuserid sisloginid github githubusername " +
			"matriculationnumber matrikelnummer matrikelnr matrnr kennung benutzername anmeldename idnummer numerodidentification numerodeid",
		name:     "name fullname student studentname displayname vollstandigername nomcomplet nombrecompleto",
		first:    "firstname givenname forename vorname prenom nombre nome voornaam",
		last:     "lastname surname familyname nachname familienname nom apellidos apellido cognome achternaam",
		email:    "email emailaddress mail emailadresse adressedecourriel courriel correo correoelectronico direcciondecorreo direccionemail emailadres indirizzoemail",
		grade:    "grade bewertung note calificacion",
		most:     "maximumgrade bestwertung notemaximale calificacionmaxima",
		handedIn: "lastmodifiedsubmission zuletztgeandertabgabe",
	} {
		for _, name := range strings.Fields(names) {
			headers[name] = k
		}
	}
}

// highest is how many lines may stand above the columns' names.
const highest = 20

// readTable reads a table with the separator, and the row of names, that make
// most columns known. A list of one column needs no name.
func readTable(text string) table {
	text = strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
	if strings.HasPrefix(text, "sep=") { // Excel's own line
		_, text, _ = strings.Cut(text, "\n")
	}
	var best table
	wide := 0
	for _, separator := range ",;\t|" {
		in := csv.NewReader(strings.NewReader(text))
		in.Comma, in.LazyQuotes, in.FieldsPerRecord = separator, true, -1
		rows, err := in.ReadAll()
		if err != nil {
			continue
		}
		t, width := table{rows: rows, separator: separator, header: -1}, 0
		for i, row := range rows {
			width = max(width, len(row))
			if columns := meanings(row); i < highest && count(columns) > count(t.columns) {
				t.header, t.columns = i, columns
			}
		}
		if best.rows == nil || count(t.columns) > count(best.columns) || count(t.columns) == count(best.columns) && width > wide {
			best, wide = t, width
		}
	}
	if wide == 1 && best.columns == nil {
		best.rows = append([][]string{{"student_id"}}, best.rows...)
		best.header, best.columns = 0, map[kind][]int{id: {0}}
	}
	return best
}

func count(columns map[kind][]int) int {
	n := 0
	for _, list := range columns {
		n += len(list)
	}
	return n
}

// meanings says which columns a row of names names, whatever their order. Where
// there are first names, a "name" is the last one.
func meanings(row []string) map[kind][]int {
	columns := map[kind][]int{}
	for i, cell := range row {
		if k := headers[fold(cell)]; k != 0 {
			columns[k] = append(columns[k], i)
		}
	}
	slices.SortStableFunc(columns[id], func(a, b int) int { return strings.Compare(fold(row[a]), fold(row[b])) })
	if columns[first] != nil && columns[last] == nil && columns[name] != nil {
		columns[last] = columns[name]
		delete(columns, name)
	}
	return columns
}

// all are the cells of that kind in a row that say something.
func (t table) all(row int, k kind) []string {
	var cells []string
	for _, i := range t.columns[k] {
		if i < len(t.rows[row]) {
			if cell := strings.TrimSpace(t.rows[row][i]); cell != "" && cell != "-" {
				cells = append(cells, cell)
			}
		}
	}
	return cells
}

// pointsPossible is the row in which Canvas says what each assignment is worth; -1: none.
func (t table) pointsPossible() int {
	return slices.IndexFunc(t.rows, func(row []string) bool { return fold(row[0]) == "pointspossible" })
}

func (t table) cell(row int, k kind) string { return firstOf(t.all(row, k)) }
