package program

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestReplacedNamesBothCells(t *testing.T) {
	const answer = "answer:"
	for name, x := range map[string]struct {
		cells []string
		want  []string
	}{
		"nothing is replaced": {[]string{"type T int", answer + "func (T) M() {}", "func init() {}", "func init() {}"}, nil},
		"a method": {[]string{"type T int", answer + "func (T) M() {}", "func (t *T) M() {}"},
			[]string{"`T.M` in cell [2] is not checked, because cell [3] declares it again."}},
		"a method of an alias": {[]string{"type T int", answer + "func (T) M() {}", "type A = T\nfunc (A) M() {}"},
			[]string{"`T.M` in cell [2] is not checked, because cell [3]"}},
		"a copy of the answer cell": {[]string{answer + "type T int\nvar a, b = 1, 2", answer + "type T int\nvar b = 3"},
			[]string{"`T` and `b` in cell [1] are not checked, because cell [2] declares them again."}},
		"three versions": {[]string{answer + "type T int", "type T bool", "type T string"},
			[]string{"in cell [1] is not checked, because cell [3]", "in cell [2] is not checked, because cell [3]"}},
		"a helper of the answer": {[]string{"func help() {}", answer + "type T int\nfunc (T) M() { help() }", "func help() {}"},
			[]string{"`help` in cell [1] is not checked, because cell [3]"}},
		"an experiment that the answer does not use": {[]string{answer + "type T int", "func try() {}", "func try() {}"}, nil},
		"many names": {[]string{answer + "var a, b, c, d, e, f, g int", "var a, b, c, d, e, f, g int"},
			[]string{"`e` and 2 more in cell [1] are not checked"}},
	} {
		var cells []GradedCell
		for i, source := range x.cells {
			source, isAnswer := strings.CutPrefix(source, answer)
			cells = append(cells, GradedCell{NotebookCell: NotebookCell{ID: fmt.Sprint(i), Number: i + 1, Source: source, Solution: isAnswer}})
		}
		if got := Replaced(cells, exercisePackage+"/warmup", "T"); !slices.EqualFunc(got, x.want, strings.Contains) {
			t.Errorf("%s: got %q, want %q", name, got, x.want)
		}
	}
}
