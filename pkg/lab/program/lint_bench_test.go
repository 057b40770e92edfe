package program

import (
	"fmt"
	"go/importer"
	"go/types"
	"testing"
)

// standard is the standard library as a notebook's packages.
type standard struct{ types.Importer }

func (standard) Named(name string) []string        { return []string{name} }
func (standard) Names() []string                   { return nil }
func (standard) Source(types.Object) (string, int) { return "", 0 }

// BenchmarkLint compares the warnings with the type check that precedes them, in
// a notebook of 40 cells and 600 lines.
func BenchmarkLint(b *testing.B) {
	book := Book{Packages: standard{importer.Default()}}
	for i := range 40 {
		book.pages = append(book.pages, page{number: i + 1, source: fmt.Sprintf(`type Node%d struct {
	votes map[int]bool
	log   []int
	delay time.Duration
}

func (n *Node%[1]d) Receive(from int) {
	n.votes = map[int]bool{}
	for i := range n.log {
		n.votes[n.log[i]] = true
	}
	n.delay = 200 * time.Millisecond
	fmt.Printf("%%d %%v\n", from, float64(len(n.log))/3)
}
`, i)})
	}
	s := book.read()
	bind(s.units, s.imports, libraryOf(book.Packages, ""))
	s.check(book.Packages, s.units)
	b.Run("check", func(b *testing.B) {
		for b.Loop() {
			s.check(book.Packages, s.units)
		}
	})
	b.Run("lint", func(b *testing.B) {
		for b.Loop() {
			if notes := s.lint(s.cells[0]); len(notes)+len(s.found) > 0 {
				b.Fatal(notes, s.found)
			}
		}
	})
}
