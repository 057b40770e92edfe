package carry

import (
	"regexp"
	"slices"
	"strings"
)

// Part is an earlier part of the project. A later notebook asks for it by declaring its stand-in.
type Part struct {
	File    string
	StandIn *regexp.Regexp
	method  *regexp.Regexp // matches the declaration of a method that the part would provide
}

// These are the parts that later ones use.
var (
	Ledger = Part{
		"20a-ledger.ipynb",
		regexp.MustCompile(`(?m)^type Ledger struct\s*\{\s*coin\.StandIn\s*\}`),
		regexp.MustCompile(`(?m)^func \([^)]*\bLedger\) *(Pay|Root|Prove|Mine|Apply)\(`),
	}
	Node = Part{
		"20b-full-node.ipynb",
		regexp.MustCompile(`(?m)^type Node struct\s*\{\s*coin\.Idle\s*\}`),
		regexp.MustCompile(`(?m)^func \([^)]*\bNode\) *(Start|Receive|Timer)\(`),
	}
)

// pasteHere marks the notebooks of earlier releases, into which students pasted the parts.
const pasteHere = "// Paste your code here."

// IsWantedBy reports whether code cells with these texts declare the part's stand-in, and leave its methods to the part.
func (p Part) IsWantedBy(code []string) bool {
	text := strings.Join(code, "\n")
	return strings.Contains(text, "coin.") && p.StandIn.MatchString(text) && !p.method.MatchString(text) && !strings.Contains(text, pasteHere)
}

// Cell is a cell of a later notebook.
type Cell struct {
	Code string // empty for a text cell
	Copy *Copy
}

// Restore copies those parts from a folder that the cells ask for, but have no copy of. It returns
// them by the index of the cell that should store each: its stand-in's, or the next free one if
// cells have been merged. A part whose notebook is missing or blank is not restored.
func Restore(cells []Cell, folder string) map[int]*Copy {
	var code []string
	for _, c := range cells {
		code = append(code, c.Code)
	}
	restored := map[int]*Copy{}
	for _, p := range []Part{Ledger, Node} {
		if !p.IsWantedBy(code) || slices.ContainsFunc(cells, func(c Cell) bool { return c.Copy != nil && c.Copy.From == p.File }) {
			continue
		}
		copied := &Copy{From: p.File}
		copied.Refresh(folder)
		at := max(slices.IndexFunc(code, p.StandIn.MatchString), 0)
		for at < len(cells) && (cells[at].Copy != nil || restored[at] != nil) {
			at++
		}
		if at < len(cells) && len(copied.Cells) > 0 {
			restored[at] = copied
		}
	}
	return restored
}
