package reader

import (
	"context"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/publish/prebuilt"
	"github.com/faultline-go/faultline/pkg/jupyter"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// program is a compressed WebAssembly program that runs some cells of one or more lessons.
type program struct {
	cells   []*prebuilt.Cell
	packed  []byte
	address string
}

// buildPrograms gives lessons the programs for their live cells, and returns all of them. A cell
// that cannot be built has an error instead.
func buildPrograms(ctx context.Context, h jupyter.Home, lessons ...*lesson) ([]*program, error) {
	var notebooks []*notebook.Notebook
	for _, l := range lessons {
		notebooks = append(notebooks, l.notebook)
	}
	cells, err := prebuilt.Cells(ctx, h, notebooks...)
	if err != nil {
		return nil, err
	}
	built, err := prebuilt.Build(ctx, h, slices.Concat(cells...))
	if err != nil {
		return nil, err
	}
	var programs []*program
	for _, p := range built {
		programs = append(programs, &program{cells: p.Cells, packed: pack(p.Module)})
	}
	for i, l := range lessons {
		l.live = cells[i]
		for _, p := range programs {
			if slices.ContainsFunc(l.live, p.runs) {
				l.programs = append(l.programs, p)
			}
		}
	}
	return programs, nil
}

func (p *program) runs(cell *prebuilt.Cell) bool { return slices.Contains(p.cells, cell) }

// buildPrograms gives a lesson programs of its own, and fails unless they run all of its live cells.
func (l *lesson) buildPrograms(ctx context.Context, h jupyter.Home) error {
	_, err := buildPrograms(ctx, h, l)
	for i := 0; i < len(l.live) && err == nil; i++ {
		err = l.live[i].Err
	}
	if err != nil {
		return fmt.Errorf("%s: %w", l.path, err)
	}
	return nil
}

// writePrograms writes the programs of all lessons. The tour has its own, which keeps its download and the slides small.
func (w *writer) writePrograms(ctx context.Context) error {
	tour := w.lesson(tourPath)
	others := slices.DeleteFunc(slices.Clone(w.lessons), func(l *lesson) bool { return l == tour })
	programs, err := buildPrograms(ctx, w.Home, others...)
	if err == nil && tour != nil {
		err = tour.buildPrograms(ctx, w.Home)
		programs = append(programs, tour.programs...)
	}
	for i := 0; i < len(programs) && err == nil; i++ {
		programs[i].address, err = w.writePacked(programs[i].packed)
	}
	for _, l := range others {
		for _, cell := range l.live {
			if cell.Err != nil && w.Notes != nil {
				fmt.Fprintf(w.Notes, "The page of %s will show a saved result, because %v\n", l.path, cell.Err)
			}
		}
	}
	return err
}

// programAddresses returns the addresses of the programs, which cells name by index.
func (l *lesson) programAddresses() []string {
	addresses := []string{}
	for _, p := range l.programs {
		addresses = append(addresses, p.address)
	}
	return addresses
}

// programAttributes returns the attributes that tell programs.js how to run the cell with this index, or "".
func (l *lesson) programAttributes(index int) string {
	for _, cell := range l.live {
		for i, p := range l.programs {
			if cell.Index == index && p.runs(cell) {
				return fmt.Sprintf(` data-cell="%d" data-program="%d" data-entry="%s"`, index, i, cell.Entry)
			}
		}
	}
	return ""
}
