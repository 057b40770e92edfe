package program

import (
	"fmt"
	"go/scanner"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// This file recovers an exercise's declarations from cells that have been merged, split or made
// a heading, which takes only one key in Jupyter.

var (
	startsDeclaration = regexp.MustCompile(`(?m)^(?:func \w|func \([^()]*\) *\w+\(|(?:type|var|const|import) [^_])`)
	headingOfCode     = regexp.MustCompile(`^#{1,6} (//|/\*|(?:func|type|var|const|import) )`)
	looksLikeProse    = regexp.MustCompile("^(?:#+ |<details|!\\[|\\*\\*|```|[A-Z`*].* .*[.:?!][*)]*$)")
)

// repairCells rewrites the cells that have been merged or split, and notes that in their field repair.
func repairCells(cells []NotebookCell) {
	for i := range cells {
		rejoin(cells[i:])
		c := &cells[i]
		if c.Text { // Jupyter makes a heading by putting # before the first line
			c.Source = headingOfCode.ReplaceAllString(c.Source, "$1")
		}
		source, advice := untangle(c.Source, c.Text)
		if advice != "" {
			c.Source = source
			c.repair = strings.TrimSpace(c.repair + " " + nameCells(fmt.Sprintf("Cell [%d] %s", c.Number, advice)))
		}
	}
}

// rejoin moves the following cells into the first one, if they parse only together.
func rejoin(cells []NotebookCell) {
	const mostPieces = 4
	var pieces []string
	for i, c := range cells[:min(len(cells), mostPieces)] {
		if c.Text || parsesUntangled(c.Source) {
			return
		}
		if pieces = append(pieces, c.Source); i == 0 {
			continue
		}
		for _, separator := range []string{"\n", ""} { // the cursor may have been inside a line
			if whole := strings.Join(pieces, separator); parsesUntangled(whole) {
				const note = "Cell [%d] is split in the middle of a declaration, which ends in cell [%d]. They are graded as one cell; merge them again."
				for j := range pieces {
					cells[j].Source = ""
				}
				cells[0].Source, cells[0].repair = whole, nameCells(fmt.Sprintf(note, cells[0].Number, c.Number))
				return
			}
		}
	}
}

func parsesUntangled(source string) bool {
	source, _ = untangle(source, false)
	return Read(0, source).Err == nil
}

// untangle returns a merged cell with only its declarations, which keep their lines, and its checks below them.
// The advice completes a sentence about the cell. It is empty if the source is returned unchanged.
func untangle(source string, isText bool) (code, advice string) {
	if !startsDeclaration.MatchString(source) && !notebook.HasCheck(source) {
		return source, ""
	}
	cell := Read(0, source)
	parses := cell.Err == nil && (cell.Main == nil || cell.Main.err == nil)
	if parses && cell.parts.main < 0 {
		return source, ""
	}
	var kept, checks []string
	isBelow, blocks := false, blocksOf(cell.lines)
	for i, b := range blocks {
		isBelow = isBelow || b.kind == mainBlock
		text, keep := strings.Join(b.lines, "\n"), !isBelow
		switch {
		case b.kind == proseBlock && !parses, b.kind == otherBlock && isText:
			keep = false
			if advice == "" {
				advice = "contains text that is not Go. Its declarations are graded anyway; move the text into a Markdown cell."
			}
		case b.kind == declarationBlock && isBelow && (isTrailing(blocks[i:], parses) || !parses && strings.HasPrefix(text, "func ")):
			keep = true
			advice = "has declarations below its line `%%`. They are graded anyway; move them above that line, or into a cell of their own."
		case b.kind == mainBlock && notebook.HasCheck(text):
			checks = append(checks, b.lines...)
		}
		if !keep {
			clear(b.lines)
		}
		kept = append(kept, b.lines...)
	}
	if advice == "" {
		return source, ""
	}
	return strings.Join(append(kept, checks...), "\n"), advice
}

// isTrailing reports whether no statement follows a declaration below %%, so that it cannot be meant as a local one.
// In a cell that parses, whatever resembles prose is part of a statement.
func isTrailing(blocks []block, parses bool) bool {
	next := slices.IndexFunc(blocks, func(b block) bool { return b.kind != declarationBlock })
	return next < 0 || blocks[next].kind == mainBlock || blocks[next].kind == proseBlock && !parses
}

// block is a run of lines of a cell. Empty lines and comments belong to the block above them.
type block struct {
	kind  blockKind
	lines []string
}

type blockKind int

const (
	otherBlock blockKind = iota
	declarationBlock
	proseBlock
	mainBlock // a line %% and the statements that follow it
)

func kindOfLine(line string) blockKind {
	switch {
	case startsDeclaration.MatchString(line):
		return declarationBlock
	case startsMain(command(line)):
		return mainBlock
	case looksLikeProse.MatchString(line):
		return proseBlock
	}
	return otherBlock
}

// blocksOf divides a cell that need not parse. It returns nil if the cell has so many
// declarations, or so many broken ones, that this would take long.
func blocksOf(lines []string) []block {
	const mostBlocks = 500
	blocks, broken := []block{{}}, 0
	for rest := []byte(strings.Join(lines, "\n") + "\n"); len(lines) > 0; {
		kind, length, first := kindOfLine(lines[0]), 1, strings.TrimSpace(lines[0])
		switch {
		case kind == declarationBlock:
			if length = declarationLength(rest); length == 0 {
				broken++
				length = 1 + linesBefore(lines[1:], func(line string) bool { return kindOfLine(line) != otherBlock })
			}
		case strings.HasPrefix(first, "```"): // an example in Markdown is not an answer
			length = 2 + linesBefore(lines[1:], func(line string) bool { return strings.Contains(line, "```") })
		case strings.HasPrefix(first, "/*"):
			length = 1 + linesBefore(lines, func(line string) bool { return strings.Contains(line, "*/") })
		}
		if broken > maxStubs || len(blocks) > mostBlocks {
			return nil
		}
		isCode := first != "" && first[0] != '/'
		if kind != otherBlock || isCode && blocks[len(blocks)-1].kind == declarationBlock {
			blocks = append(blocks, block{kind: kind})
		}
		last := &blocks[len(blocks)-1]
		for _, line := range lines[:min(length, len(lines))] {
			last.lines, lines, rest = append(last.lines, line), lines[1:], rest[len(line)+1:]
		}
	}
	return blocks
}

func linesBefore(lines []string, matches func(string) bool) int {
	if at := slices.IndexFunc(lines, matches); at >= 0 {
		return at
	}
	return len(lines)
}

// declarationLength returns the number of lines of the declaration that text begins with, or 0 if it does not parse.
func declarationLength(text []byte) int {
	file := token.NewFileSet().AddFile("", -1, len(text))
	var s scanner.Scanner
	s.Init(file, text, nil, 0)
	for depth := 0; ; {
		switch at, kind, _ := s.Scan(); kind {
		case token.EOF:
			return 0
		case token.LPAREN, token.LBRACK, token.LBRACE:
			depth++
		case token.RPAREN, token.RBRACK, token.RBRACE:
			depth--
		case token.SEMICOLON:
			if depth > 0 {
				continue
			}
			if c := Read(0, string(text[:file.Offset(at)])); c.Err == nil {
				return len(c.lines)
			}
			return 0
		}
	}
}

// repairNotes returns what has been repaired in a cell or, for a check, in any code cell.
func (n *Notebook) repairNotes(id string, isCheck bool) (notes []string) {
	for _, c := range n.Cells {
		if c.repair != "" && !c.Text && (isCheck || c.ID == id) {
			notes = append(notes, c.repair)
		}
	}
	return notes
}
