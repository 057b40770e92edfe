package definition

import (
	"go/parser"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

var commentedMethod = regexp.MustCompile(`^\s*// ?func \([^)]*?(\w+)\) \w+\(`)

// restored undoes [Definition.giveUp]. In a copy of the cells, the aliases of the chosen shared
// types are replaced by the declarations in their comments, and the methods of these types are code
// again. An alias whose comment is lost stays as it is. All lines keep their numbers.
func (d *Definition) restored(cells []*notebook.Cell, isChosen func(name string) bool) []*notebook.Cell {
	lines := linesOfCells(cells)
	isRestored := map[string]bool{}
	for _, u := range listingOf(cells).units {
		if s := parse(u); d.isAlias(s) && isChosen(u.Names[0]) {
			isRestored[u.Names[0]] = restoreType(lines[u.Cell.Number-1][s.line(s.typeSpec().Pos())-1:])
		}
	}
	for i, c := range cells {
		for at := 0; at < len(lines[i]) && c.Type == notebook.Code; at++ {
			if m := commentedMethod.FindStringSubmatch(lines[i][at]); m != nil && isRestored[m[1]] {
				at += restoreMethod(lines[i][at:]) - 1
			}
		}
	}
	return withLines(cells, lines)
}

// isAlias reports whether a declaration takes its type from the exercise's package.
func (d *Definition) isAlias(s syntax) bool {
	spec := s.typeSpec()
	return spec != nil && spec.Assign.IsValid() && selects(spec.Type, d.packageName(), spec.Name.Name)
}

// restoreType reports whether it has restored the alias with which the lines begin.
func restoreType(lines []string) bool {
	code, ok := uncommented(lines, func(source string) bool {
		_, err := parser.ParseExpr(source)
		return err == nil
	})
	if ok {
		beginning, _, _ := strings.Cut(lines[0], "=")
		code[0] = beginning + code[0]
		copy(lines, code)
	}
	return ok
}

// restoreMethod restores the method with which the lines begin, and returns how many it has read.
func restoreMethod(lines []string) int {
	code, ok := uncommented(lines, func(source string) bool { return program.Read(1, source).Err == nil })
	if ok {
		copy(lines, code)
	}
	return len(code)
}

// uncommented returns the text of the comments at the start of some lines, until it is complete.
func uncommented(lines []string, isComplete func(source string) bool) (code []string, ok bool) {
	const longest = 200
	for i, line := range lines[:min(len(lines), longest)] {
		before, comment, found := strings.Cut(line, "//")
		if !found || i > 0 && strings.TrimSpace(before) != "" {
			break
		}
		code = append(code, comment)
		if isComplete(strings.Join(code, "\n")) {
			return code, true
		}
	}
	return code, false
}

func linesOfCells(cells []*notebook.Cell) (lines [][]string) {
	for _, c := range cells {
		lines = append(lines, linesOf(c.Source))
	}
	return lines
}

// withLines returns copies of the cells, with other texts.
func withLines(cells []*notebook.Cell, lines [][]string) []*notebook.Cell {
	copies := slices.Clone(cells)
	for i, original := range cells {
		c := *original
		c.Source = strings.Join(lines[i], "\n")
		copies[i] = &c
	}
	return copies
}
