package program

import (
	"fmt"
	"slices"
)

// A front end that sends no text gets GoNB's history: the declarations are those of the
// cells as they were run last. Running a cell again replaces what it declared before, and
// what then no longer fits in other cells is set aside until it fits again.
//
// A request with the text never reads the history. It replaces the history by that text, so that
// a notebook's console, which sends none, continues below the notebook's last cell.

// Delete forgets cells that are no longer in the notebook.
func (b *Book) Delete(ids ...string) {
	b.pages = slices.DeleteFunc(b.pages, func(p page) bool { return p.id != "" && slices.Contains(ids, p.id) })
}

// Reset forgets all cells.
func (b *Book) Reset() { b.pages, b.fitted = nil, nil }

// adopt makes the cells of r.Notebook the history. The runs that came without a text follow them.
func (b *Book) adopt(r Run) {
	if b.numbers == nil {
		b.numbers = map[string]int{}
	}
	b.numbers[r.ID] = r.Number
	others := slices.DeleteFunc(b.pages, func(p page) bool {
		return p.adopted || slices.ContainsFunc(r.Notebook.Cells, func(c NotebookCell) bool { return c.ID == p.id })
	})
	b.pages = nil
	for _, c := range r.Notebook.Cells {
		if c.ID == r.ID {
			c.Number, c.Source = r.Number, r.Source
		}
		if !c.Text {
			b.take(page{id: c.ID, number: c.Number, source: c.Source, adopted: true})
		}
	}
	for _, p := range others {
		b.add(p)
	}
}

// add makes a page the last one that was run. It takes the place of its cell's
// earlier page, or else comes below all others.
func (b *Book) add(p page) {
	for _, other := range b.pages {
		if p.id != "" && other.id == p.id {
			p.place = other.place
			break
		}
		p.place = max(p.place, other.place+1)
	}
	b.Delete(p.id)
	b.pages = append(b.pages, p)
}

// note keeps in mind which cells have declared what.
func (b *Book) note(units []*Unit) {
	if b.past == nil {
		b.past = map[string]int{}
	}
	for _, u := range units {
		for _, name := range u.Names {
			b.past[name] = u.Cell.Number
		}
	}
}

// setAside names the declarations that compiled before this run and no longer do.
// Those that never compiled have had their errors shown already.
func (b *Book) setAside(s *state) []string {
	if b.complete { // running a cell again would change nothing
		return nil
	}
	var cells []*Cell
	fresh := map[*Cell][]string{}
	key := func(u *Unit) string { return fmt.Sprintf("%s %d %s", u.Cell.id, u.Cell.Number, u.title()) }
	for _, u := range s.broken {
		if !b.fitted[key(u)] || u.Cell.Err != nil {
			continue
		}
		if fresh[u.Cell] == nil {
			cells = append(cells, u.Cell)
		}
		fresh[u.Cell] = append(fresh[u.Cell], "`"+u.title()+"`")
	}
	b.fitted = map[string]bool{}
	for _, u := range s.units {
		b.fitted[key(u)] = true
	}
	var notes []string
	for _, c := range cells {
		verb := "fits"
		if len(fresh[c]) > 1 {
			verb = "fit"
		}
		notes = append(notes, fmt.Sprintf("%s, from cell [%d], no longer %s the other cells: run that cell again.", and(fresh[c]), c.Number, verb))
	}
	return notes
}
