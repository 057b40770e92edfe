package program

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/carry"
)

// An earlier part belongs where the text declares its stand-in, whichever cell's metadata
// holds the copy. This file finds both, and says so if the copy is gone.

// link connects a cell with an earlier part. Merged cells may have one for each part.
type link struct {
	exists bool
	lost   string // if no cell has the part's copy: what is gone, and how to restore it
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
// changed the stand-in, the code cell with the copy serves instead. A deleted stand-in gets a new cell.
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
	lost := p.copyIsGone()
	if n.lacksType(p) {
		n.Cells = slices.Insert(n.Cells, 0, NotebookCell{ID: "stand-in " + p.label, Source: p.standIn})
		at, code, lost = 0, append(code, p.standIn), p.lineIsGone()
		if copied != nil && len(copied.Cells) == 0 {
			copied = nil
		}
	}
	switch {
	case at < 0:
	case copied != nil:
		n.Cells[at].links[p.index].exists = true
		n.insert(p, at, copied)
	case !n.Ungraded && p.IsWantedBy(code):
		n.Cells[at].links[p.index] = link{exists: true, lost: lost, note: p.without + ", because " + lost}
	}
}

// lacksType reports whether the notebook is a later part that declares neither the stand-in nor a type of its own instead.
func (n *Notebook) lacksType(p *part) bool {
	hasCheck := func(c NotebookCell) bool { return p.laterCheck.MatchString(c.Source) }
	hasType := func(c NotebookCell) bool {
		if !strings.Contains(c.Source, p.name) || c.Text && p.StandIn.MatchString(c.Source) {
			return false
		}
		return slices.ContainsFunc(declaredIn(c.Source), p.isType)
	}
	return !n.Ungraded && slices.ContainsFunc(n.Cells, hasCheck) && !slices.ContainsFunc(n.Cells, hasType)
}

func (p *part) copyIsGone() string {
	return fmt.Sprintf("the notebook's copy of %s is gone. Tools such as nb-clean remove it. To restore it, %s", p.label, p.howToCopy())
}

func (p *part) lineIsGone() string {
	return fmt.Sprintf("the line that brings in %s is gone. Put `%s` into a code cell at the top. Then %s", p.label, p.standIn, p.howToCopy())
}

// howToCopy completes a sentence. The command grade copies nothing into a renamed notebook, which may be somebody else's.
func (p *part) howToCopy() string {
	return fmt.Sprintf("open this notebook in the same folder as your finished %s, which must have exactly the name %s, and press Verdict. "+
		"`faultline grade` makes the copy only if this notebook also has its original name and folder.", p.label, p.File)
}

func (p *part) neededButLost(lost string) string {
	return fmt.Sprintf("This needs your `%s` from %s, but %s", p.name, p.label, lost)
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
			if link.lost != "" && fails {
				return Outcome{Problems: []Problem{{Cell: r.Number, Message: p.neededButLost(link.lost)}}}
			}
			if c.ID == r.ID || isUsed || fails {
				notes = append(notes, link.note)
			}
		}
	}
	out.Notes = append(notes, out.Notes...)
	return out
}
