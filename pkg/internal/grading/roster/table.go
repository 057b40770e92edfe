package roster

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// sheet is a table whose columns have been identified.
type sheet struct {
	table.Table
	columns map[kind][]int
	// isNumbered reports that the first column of IDs has the numbers by which a platform names files.
	isNumbered bool
}

// kind is what a column says.
type kind int

const (
	id kind = iota + 1 // a number or login
	name
	first
	last
	email
	// The other kinds are columns of Moodle's grading worksheet.
	grade
	most     // the points that one can have
	handedIn // when
	status
	group
	dueDate
	changeable
	comments
	gradedAt
)

// headers are the columns' names as platforms and people write them, folded.
var headers = map[string]kind{}

func init() {
	for k, names := range map[kind]string{
		id: "id idnumber identifier studentid studentnumber studentno userid user username login loginid netid orgdefinedid sisuserid sisloginid github githubusername " +
			"matriculationnumber matrikelnummer matrikelnr matrnr kennung benutzername anmeldename idnummer numerodidentification numerodeid",
		name:       "name fullname student studentname displayname vollstandigername nomcomplet nombrecompleto",
		first:      "firstname givenname forename vorname prenom nombre nome voornaam",
		last:       "lastname surname familyname nachname familienname nom apellidos apellido cognome achternaam",
		email:      "email emailaddress mail emailadresse adressedecourriel courriel correo correoelectronico direcciondecorreo direccionemail emailadres indirizzoemail",
		grade:      "grade bewertung note calificacion",
		most:       "maximumgrade bestwertung notemaximale calificacionmaxima",
		handedIn:   "lastmodifiedsubmission zuletztgeandertabgabe",
		status:     "status statut estado",
		group:      "group gruppe groupe grupo",
		dueDate:    "duedate falligkeitsdatum abgabetermin",
		changeable: "gradecanbechanged bewertungkanngeandertwerden",
		gradedAt:   "lastmodifiedgrade zuletztgeandertbewertung dernieremodificationnote ultimamodificacioncalificacion",
		comments:   "feedbackcomments feedbackalskommentar",
	} {
		for _, name := range strings.Fields(names) {
			headers[name] = k
		}
	}
}

// readSheet reads a table and identifies its columns. A list of one column needs no header.
func readSheet(data []byte) (sheet, error) {
	t, err := table.Read(data, func(name string) bool { return headers[fold(name)] != 0 })
	if t.Header < 0 && t.Width() == 1 {
		t.Rows, t.Lines, t.Header = slices.Insert(t.Rows, 0, []string{"student_id"}), slices.Insert(t.Lines, 0, 0), 0
	}
	if err != nil || t.Header < 0 {
		return sheet{Table: t}, err
	}
	for i, title := range t.Rows[t.Header] {
		if k := headers[fold(title)]; k == grade || k == most || k == 0 && numbersIn(title) != nil {
			t.UseNumbers(i)
		}
	}
	s := sheet{Table: t, columns: meanings(t.Rows[t.Header])}
	s.followPlatform()
	return s, nil
}

// followPlatform corrects the columns whose titles or places a platform fixes.
func (t *sheet) followPlatform() {
	isCanvas := t.pointsPossible() >= 0
	if !isCanvas && !t.isMoodle() {
		return
	}
	titles := t.Rows[t.Header]
	if section := t.section(); isCanvas && section >= 0 {
		// Custom columns follow the section. They may have any title, and can add only logins and addresses.
		all := t.columns
		t.columns = meanings(titles[:section])
		t.columns[id], t.columns[email] = all[id], all[email]
	}
	number := slices.IndexFunc(titles, func(title string) bool {
		return fold(title) == "id" || !isCanvas && strings.HasPrefix(fold(title), "identifi") // also in French and Spanish
	})
	if t.isNumbered = number >= 0; t.isNumbered {
		others := slices.DeleteFunc(t.columns[id], func(at int) bool { return at == number })
		t.columns[id] = append([]int{number}, others...)
	}
}

func (t sheet) isMoodle() bool {
	return t.columns[most] != nil || t.columns[changeable] != nil || t.columns[handedIn] != nil
}

// section returns the last of the columns with which Canvas identifies a student, or -1.
func (t sheet) section() int {
	titles := t.Rows[t.Header]
	at := slices.IndexFunc(titles, func(title string) bool { return fold(title) == "section" })
	if before := meanings(titles[:max(at, 0)]); before[name] == nil && before[last] == nil {
		return -1 // somebody has rearranged the columns
	}
	return at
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
func (t sheet) all(row int, k kind) []string {
	var cells []string
	for _, i := range t.columns[k] {
		if cell := t.Cell(row, i); cell != "" && cell != "-" {
			cells = append(cells, cell)
		}
	}
	return cells
}

// pointsPossible is the row in which Canvas says what each assignment is worth; -1: none.
func (t sheet) pointsPossible() int {
	for row := range t.Rows {
		if fold(firstOf([]string{t.cell(row, name), t.cell(row, last)})) == "pointspossible" {
			return row
		}
	}
	return -1
}

func (t sheet) cell(row int, k kind) string { return firstOf(t.all(row, k)) }

func fold(s string) string { return table.Fold(s) }
