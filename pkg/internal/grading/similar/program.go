package similar

import (
	"go/scanner"
	"go/token"
	"slices"
	"strings"
)

// program is the words of a work: of each its kind, and where it stands. A kind
// of 0 is a gap, over which no fingerprint goes.
type program struct {
	cells []Cell
	kinds []byte
	at    []place
	size  int              // words that fingerprints cover
	where map[string][]int // fingerprints

	added     []Passage // the runs of lines that were not handed out
	signature string    // their text, if an equal text cannot be chance
}

type place struct{ cell, first, last int } // lines, from 1

// repeats is how many places of a fingerprint are looked at. Somebody may hand in
// the same line a hundred thousand times.
const repeats = 20

// read takes cells apart, whether or not they are correct Go. A gap stands
// before each declaration.
func read(cells []Cell) *program {
	p := &program{cells: cells}
	for i, c := range cells {
		text := []byte(c.Text)
		file := token.NewFileSet().AddFile("", -1, len(text))
		var s scanner.Scanner
		s.Init(file, text, func(token.Position, string) {}, 0)
		depth := 0
		for pos, kind, word := s.Scan(); kind != token.EOF; pos, kind, word = s.Scan() {
			switch kind {
			case token.LBRACE, token.LPAREN:
				depth++
			case token.RBRACE, token.RPAREN:
				depth--
			case token.FUNC, token.TYPE, token.VAR, token.CONST, token.IMPORT:
				if depth == 0 {
					p.add(0, place{})
				}
			case token.SEMICOLON, token.ILLEGAL:
				continue
			}
			line := file.Line(pos)
			p.add(byte(kind), place{i, line, line + strings.Count(word, "\n")})
		}
		p.add(0, place{})
	}
	return p
}

func (p *program) add(kind byte, at place) {
	p.kinds, p.at = append(p.kinds, kind), append(p.at, at)
}

// fingerprint is the run of words that begins at i; "" if there is a gap in it.
func (p *program) fingerprint(i int) string {
	if i+run > len(p.kinds) || slices.Contains(p.kinds[i:i+run], 0) {
		return ""
	}
	return string(p.kinds[i : i+run])
}

func (p *program) fingerprints() map[string]bool {
	all := map[string]bool{}
	for i := range p.kinds {
		if f := p.fingerprint(i); f != "" {
			all[f] = true
		}
	}
	return all
}

// blank makes gaps of what those fingerprints cover.
func (p *program) blank(fingerprints map[string]bool) {
	for i, covered := range p.covered(func(f string) bool { return fingerprints[f] }) {
		if covered {
			p.kinds[i] = 0
		}
	}
}

// covered says of each word whether it is in a fingerprint of that kind.
func (p *program) covered(is func(string) bool) []bool {
	words := make([]bool, len(p.kinds))
	for i := range p.kinds {
		if f := p.fingerprint(i); f != "" && is(f) {
			for j := range run {
				words[i+j] = true
			}
		}
	}
	return words
}

func (p *program) index() {
	p.where = map[string][]int{}
	for i := range p.kinds {
		if f := p.fingerprint(i); f != "" && len(p.where[f]) < repeats {
			p.where[f] = append(p.where[f], i)
		}
	}
	for _, covered := range p.covered(func(string) bool { return true }) {
		if covered {
			p.size++
		}
	}
}

// common is a run of words that two programs have: where it begins in each.
type common struct{ p, q, words int }

// in finds what of the program is also in another one, and how many words that
// are.
func (p *program) in(q *program) (found []common, words int) {
	for i := 0; i+run <= len(p.kinds); {
		longest := common{p: i}
		for _, j := range q.where[string(p.kinds[i:i+run])] {
			n := run
			for i+n < len(p.kinds) && j+n < len(q.kinds) && p.kinds[i+n] != 0 && p.kinds[i+n] == q.kinds[j+n] {
				n++
			}
			if n > longest.words {
				longest = common{i, j, n}
			}
		}
		if longest.words > 0 {
			found = append(found, longest)
		}
		words += longest.words
		i += max(longest.words, 1)
	}
	return found, words
}

// passage is the lines on which so many words stand.
func (p *program) passage(from, words int) Passage {
	first, last := p.at[from], p.at[from+words-1]
	c := p.cells[first.cell]
	lines := strings.Split(c.Text, "\n")[first.first-1 : last.last]
	return Passage{c.Number, first.first, strings.Join(lines, "\n")}
}
