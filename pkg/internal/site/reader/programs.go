package reader

import (
	"context"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/site/prebuilt"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// program is a compressed WebAssembly program that runs some cells of one or more lessons.
type program struct {
	cells   []*prebuilt.Cell
	packed  []byte
	address string
}

// findLiveCells gives lessons their live cells, and returns all of them.
func findLiveCells(ctx context.Context, h setup.Home, lessons ...*lesson) ([]*prebuilt.Cell, error) {
	var notebooks []*notebook.Notebook
	for _, l := range lessons {
		notebooks = append(notebooks, l.notebook)
	}
	cells, err := prebuilt.Cells(ctx, h, notebooks...)
	if err != nil {
		return nil, err
	}
	for i, l := range lessons {
		l.live = cells[i]
	}
	return slices.Concat(cells...), nil
}

// buildPrograms gives lessons the programs for these live cells, and returns all of them. A cell
// that cannot be built has an error instead.
func buildPrograms(ctx context.Context, h setup.Home, cells []*prebuilt.Cell, lessons ...*lesson) ([]*program, error) {
	built, err := prebuilt.Build(ctx, h, cells)
	if err != nil {
		return nil, err
	}
	var programs []*program
	for _, p := range built {
		programs = append(programs, &program{cells: p.Cells, packed: pack(p.Module)})
	}
	for _, l := range lessons {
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
func (l *lesson) buildPrograms(ctx context.Context, h setup.Home) error {
	cells, err := findLiveCells(ctx, h, l)
	if err == nil {
		_, err = buildPrograms(ctx, h, cells, l)
	}
	for i := 0; i < len(l.live) && err == nil; i++ {
		err = l.live[i].Err
	}
	if err != nil {
		return fmt.Errorf("%s: %w", l.path, err)
	}
	return nil
}

// writePrograms writes the programs and answers of all lessons. The tour has its own programs, which keeps
// its download and the slides small. It has no answers, because the slides must work as one file.
func (w *writer) writePrograms(ctx context.Context) error {
	tour := w.lesson(tourPath)
	others := slices.DeleteFunc(slices.Clone(w.lessons), func(l *lesson) bool { return l == tour })
	cells, err := findLiveCells(ctx, w.Home, others...)
	if err != nil {
		return err
	}
	if err := prebuilt.ComputeAnswers(ctx, w.Home, cells); err != nil {
		return err
	}
	if err := w.writeAnswers(others); err != nil {
		return err
	}
	programs, err := buildPrograms(ctx, w.Home, cells, others...)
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
			} else if cell.AnswersErr != nil && w.Notes != nil {
				why := colourCodes.ReplaceAllString(cell.AnswersErr.Error(), "")
				fmt.Fprintf(w.Notes, "The page of %s will search in the reader's browser, which is slow, because %s\n", l.path, why)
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
