package program

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/carry"
)

// An earlier part belongs where the text declares its stand-in, whichever cell's metadata
// holds the copy. This file finds both, and says so if the copy is gone.

// link connects a cell with an earlier part. Merged cells may have one for each part.
type link struct {
	exists bool
	isLost bool   // no cell has the part's copy
	line   int    // from which the stand-in was removed; 0 if it was not
	note   string // says that the copy is not used, or may be old
}

func (p *part) isLinkedTo(c NotebookCell) bool { return c.links[p.index].exists }

func (c NotebookCell) isLinked() bool { return ledgerPart.isLinkedTo(c) || nodePart.isLinkedTo(c) }

func (c NotebookCell) partNotes() string {
	return strings.TrimSpace(c.links[ledgerPart.index].note + " " + c.links[nodePart.index].note)
}

// standsIn reports whether a cell declares the part's stand-in.
func (p *part) standsIn(c NotebookCell) bool {
	return c.from == nil && strings.Contains(c.code(), "coin.") && p.StandIn.MatchString(c.Source)
}

func (c NotebookCell) code() string {
	if c.Text {
		return ""
	}
	return c.Source
}

// readParts brings the copies up to date with the notebooks in a folder, and restores those that are gone.
func (n *Notebook) readParts(folder string) {
	var cells []carry.Cell
	for _, c := range n.Cells {
		if c.Carried != nil {
			c.Carried.Refresh(folder)
		}
		cells = append(cells, carry.Cell{Code: c.code(), Copy: c.Carried})
	}
	for i, copied := range carry.Restore(cells, folder) {
		n.Cells[i].Carried = copied
	}
}

// connect links a part to the cell with its stand-in, and inserts its code. If the student has
// changed or deleted the stand-in, the code cell with the copy serves instead.
func (n *Notebook) connect(p *part) {
	var copied *carry.Copy
	var code []string
	at := slices.IndexFunc(n.Cells, p.standsIn)
	for i, c := range n.Cells {
		code = append(code, c.code())
		if c.Carried == nil || c.Carried.From != p.File {
			continue
		}
		if copied == nil || len(copied.Cells) == 0 {
			copied = c.Carried
		}
		if at < 0 && !c.Text {
			at = i
		}
	}
	switch {
	case at < 0:
	case copied != nil:
		n.Cells[at].links[p.index].exists = true
		n.insert(p, at, copied)
	case !n.Ungraded && p.IsWantedBy(code):
		note := fmt.Sprintf("%s, because its copy of %s is gone. %s", p.without, p.File, p.howToRestore())
		n.Cells[at].links[p.index] = link{exists: true, isLost: true, note: note}
	}
}

func (p *part) howToRestore() string {
	return fmt.Sprintf("The copy was in a cell's metadata, which tools such as nb-clean remove. "+
		"To restore it, put this notebook into the folder `exercises` with your finished %s, and press Verdict.", p.File)
}

func (p *part) neededButLost() string {
	return fmt.Sprintf("This needs your `%s` from %s, but the notebook's copy of it is gone. %s", p.name, p.File, p.howToRestore())
}

// missesLedger matches what the compiler says about a member that the student's ledger may have, but the stand-in lacks.
var missesLedger = regexp.MustCompile(`type \*?Ledger has no field or method|struct literal of type Ledger\b|\bLedger does not implement`)

// lacksLedger reports whether the current cell's problems, or the declarations that are set aside, miss such a member.
func (s *state) lacksLedger(problems []Problem) bool {
	return slices.ContainsFunc(problems, func(p Problem) bool { return missesLedger.MatchString(p.Message) }) ||
		slices.ContainsFunc(s.broken, func(u *Unit) bool { return missesLedger.MatchString(fmt.Sprint(u.err)) })
}

// dropStandIn removes the declaration of the part's type, and keeps whatever else the cell contains.
func (c *NotebookCell) dropStandIn(p *part) {
	link := &c.links[p.index]
	link.exists = true
	if at := p.StandIn.FindStringIndex(c.Source); at != nil { // the rest of the cell may not parse
		link.line = strings.Count(c.Source[:at[0]], "\n") + 1
		c.Source = p.StandIn.ReplaceAllStringFunc(c.Source, func(text string) string {
			return strings.Repeat("\n", strings.Count(text, "\n"))
		})
		return
	}
	text := linesOf(c.Source)
	for _, u := range Read(0, c.Source).Units {
		if last, _ := u.at(u.text); p.isType(u) {
			clear(text[u.Line-1 : last])
			link.line = u.Line
		}
	}
	c.Source = strings.Join(text, "\n")
}

// restoreStandIn undoes dropStandIn, and notes the reason.
func (c *NotebookCell) restoreStandIn(p *part, why string) {
	link, text := &c.links[p.index], linesOf(c.Source)
	if link.line > 0 {
		text[link.line-1] = p.standIn + text[link.line-1]
	} else {
		text = append(text, p.standIn)
	}
	c.Source, link.note = strings.Join(text, "\n"), p.because(why)
}

// explainParts adds the notes about the earlier parts that a cell's program contains, or whose cell it is.
// If the cell needs a part whose copy is gone, that is its only problem, since its failure would blame correct code.
func (n *Notebook) explainParts(r Run, out Outcome, isCheck bool) Outcome {
	var notes []string
	for _, c := range n.Cells {
		for _, p := range parts {
			link := c.links[p.index]
			if link.note == "" {
				continue
			}
			isUsed := bytes.Contains(out.File, []byte("type "+p.name+" "))
			fails := p == ledgerPart && out.lacksLedger || p == nodePart && isUsed && !isCheck && c.ID != r.ID
			if link.isLost && fails {
				return Outcome{Problems: []Problem{{Cell: r.Number, Message: p.neededButLost()}}}
			}
			if c.ID == r.ID || isUsed || fails {
				notes = append(notes, link.note)
			}
		}
	}
	out.Notes = append(notes, out.Notes...)
	return out
}
