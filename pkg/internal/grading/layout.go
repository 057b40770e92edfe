package grading

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// moves returns the proposals for what lies in no declared folder.
func (c *Class) moves() []collect.Move {
	return c.inventory.Moves(collect.Hints{
		People:     c.Book.People(),
		Worksheets: c.namedWorksheets(),
		Counted:    c.dir.LastRun().Counted(),
		Due:        func(exercise string) time.Time { return c.plan.Listed(exercise).Due() },
	})
}

// refuseUndeclared fails if anything lies in no declared folder, and writes the proposed moves as
// a script. Otherwise it removes that script.
func (c *Class) refuseUndeclared() error {
	moves := c.moves()
	if err := c.dir.ProposeMoves(moves); err != nil || moves == nil {
		return err
	}
	const mostShown = 5
	text := fmt.Sprintf("nothing was graded, because each file in %s must lie in the folder of its assignment, such as %s/%s/",
		c.dir.Path(folder.In), folder.In, folder.Number(c.plan.Exercises[0].Name))
	unclear := 0
	for i, m := range moves {
		if m.To == nil {
			unclear++
		}
		switch {
		case i >= mostShown:
		case m.To == nil:
			text += "\n  " + sandbox.Shown(m.From+": "+m.Why)
		default:
			text += "\n  " + sandbox.Shown(m.From+" → "+strings.Join(m.To, " and "))
		}
	}
	if len(moves) > mostShown {
		text += fmt.Sprintf("\n  and %d more", len(moves)-mostShown)
	}
	script := terminal.Quote(c.dir.Path(folder.MovesFile))
	if unclear < len(moves) {
		text += fmt.Sprintf("\nRead the proposed moves, which overwrite and delete nothing, and make them with: sh %s", script)
	}
	if unclear > 0 {
		text += fmt.Sprintf("\nMove or remove %s yourself: the end of %s has the list", wording.Count(unclear, "unclear path"), script)
	}
	return errors.New(text)
}

// makeFolders creates a folder for each exercise that has none, and one for gradebooks if the class has any.
func (c *Class) makeFolders() error {
	names := convert.All(c.plan.Names(), func(exercise string) string { return c.inventory.AssignmentOf(exercise).Name })
	if c.hasGradebook() {
		names = append(names, collect.Gradebooks)
	}
	for _, name := range names {
		if err := os.MkdirAll(c.dir.Path(folder.In, name), 0o755); err != nil {
			return err
		}
	}
	return nil
}
