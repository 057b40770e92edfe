package similar

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// randomClass returns works of 30 statements. Each begins as a copy of an earlier work, and
// has up to `edits` statements replaced. Some students hand in twice.
func randomClass(seed uint64, students, edits int) []Work {
	r := rand.New(rand.NewPCG(seed, 0))
	statement := func() string {
		text := "x = a"
		for range 4 {
			text += []string{" + b", " * 2", " - f(c)", ".d", "[i]", " % n", " << 1", " / g()"}[r.IntN(8)]
		}
		return text
	}
	var class []Work
	var texts [][]string
	for i := range students {
		lines := make([]string, 30)
		for j := range lines {
			lines[j] = statement()
		}
		if i > 0 {
			copy(lines, texts[r.IntN(i)])
		}
		for range r.IntN(edits + 1) {
			lines[r.IntN(len(lines))] = statement()
		}
		texts = append(texts, lines)
		text := "func f() {\n" + strings.Join(lines[:len(lines)-r.IntN(edits+1)%len(lines)], "\n") + "\n}"
		class = append(class, Work{fmt.Sprint(i - r.IntN(2)), []Cell{{1, text}}})
	}
	return class
}

// kruskal finds the forest by comparing and sorting all pairs.
func kruskal(works []Work, programs []*program) (forest []Pair) {
	var all []Pair
	for b := range programs {
		for a := range b {
			if s := share(programs[a], programs[b]); s >= alike && works[a].Student != works[b].Student {
				all = append(all, Pair{A: a, B: b, Share: s})
			}
		}
	}
	slices.SortStableFunc(all, func(x, y Pair) int { return cmp.Compare(y.Share, x.Share) })
	parent := map[int]int{}
	root := func(i int) int {
		for p, has := parent[i]; has; p, has = parent[i] {
			i = p
		}
		return i
	}
	for _, p := range all {
		if a, b := root(p.A), root(p.B); a != b {
			parent[a], forest = b, append(forest, p)
		}
	}
	return forest
}

func TestLinksEqualThoseOfAllPairs(t *testing.T) {
	for _, edits := range []int{0, 1, 3, 10, 29} {
		for i := range uint64(sample.Size(8)) {
			seed := sample.Seed(t) + i
			class := randomClass(seed, 80, edits)
			programs := prepare(class, nil)
			got, want := links(class, programs), kruskal(class, programs)
			if len(want) == 0 || !reflect.DeepEqual(got, want) {
				t.Errorf("%d edits, seed %d:\ngot  %v\nwant %v", edits, seed, got, want)
			}
		}
	}
}

// BenchmarkFind times classes of identical, slightly changed and mostly different works.
func BenchmarkFind(b *testing.B) {
	for _, students := range []int{2000, 20000} {
		for _, edits := range []int{0, 3, 29} {
			b.Run(fmt.Sprintf("students=%d/edits=%d", students, edits), func(b *testing.B) {
				class := randomClass(1, students, edits)
				for b.Loop() {
					Find(class, nil)
				}
			})
		}
	}
}
