package folder

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

var peopleColumns = []string{"change", "name", "email", "id", "logins", "version"}

// These are the values of the column change.
const (
	wasAdded   = "added"
	wasRemoved = "removed"
)

// People is the table of the roster's changes.
type People struct {
	// History is never nil, which tells the gradebook to follow the students.
	History roster.Changes

	file  *record
	saved int // how much of the History the file has
}

// People reads the table, and adds the changes that lead to a roster, which may be nil. Without
// the table, the history begins with the students of the last run.
func (f Folder) People(list *roster.List) (p People, err error) {
	p.History = roster.Changes{}
	if p.file, err = readRecord(f.Path(PeopleFile), peopleColumns, len(peopleColumns)); err != nil {
		return p, err
	}
	err = p.file.each(func(_ int, cell func(string) string) error {
		who := rules.Identity{ID: table.ID(cell("id")), Name: cell("name"), Email: cell("email"), Logins: table.ID(cell("logins"))}
		version, isNumber := table.Number(cmp.Or(cell("version"), "0"))
		switch change := table.Fold(cell("change")); {
		case who == rules.Identity{}:
		case change != wasAdded && change != wasRemoved:
			return fmt.Errorf("the change is %q: write %s or %s", cell("change"), wasAdded, wasRemoved)
		case !isNumber:
			return fmt.Errorf("the version is %q: undo the change to it, or leave it empty in a line of your own", cell("version"))
		default:
			p.History = append(p.History, roster.Change{Version: int(version), Removed: change == wasRemoved, Identity: who})
		}
		return nil
	})
	if p.saved = len(p.History); list != nil {
		if p.saved == 0 {
			p.History = p.History.Until(f.lastRoster(list.Identities()))
		}
		p.History = p.History.Until(list.Identities())
	}
	return p, err
}

// lastRoster returns the students in the last run's table of grades, if that run had a roster.
// That table has no logins, so they are taken from the present roster.
func (f Folder) lastRoster(present []rules.Identity) []rules.Identity {
	data, _ := os.ReadFile(f.Path(Out, GradesFile))
	list, _ := roster.ReadList(data) // without the table, nobody is known
	last, logins := list.Identities(), map[string]string{}
	for _, who := range present {
		logins[who.ID] = who.Logins
	}
	for i := range last {
		last[i].Logins = logins[last[i].ID]
	}
	return slices.DeleteFunc(last, func(who rules.Identity) bool { return who.Name == "" })
}

// Save adds the new changes to the table.
func (p People) Save() error {
	var lines [][]string
	for _, c := range p.History[p.saved:] {
		change := wasAdded
		if c.Removed {
			change = wasRemoved
		}
		lines = append(lines, []string{change, c.Name, c.Email, table.ProtectID(c.ID), table.ProtectID(c.Logins), strconv.Itoa(c.Version)})
	}
	return p.file.save(lines)
}
