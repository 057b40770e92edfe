package kernel

import (
	"context"
	"encoding/json"
	"fmt"
	"go/types"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

type noPackages struct{}

func (noPackages) Import(path string) (*types.Package, error) { return nil, fmt.Errorf("no %s", path) }
func (noPackages) Named(string) []string                      { return nil }
func (noPackages) Names() []string                            { return nil }
func (noPackages) Source(types.Object) (string, int)          { return "", 0 }

// printingKernel prints each program instead of running it, and fails if it has a panic.
func printingKernel() *Kernel {
	return New(noPackages{}, func(_ context.Context, p Process) (int, error) {
		_, err := p.Stdout.Write(p.Source)
		return strings.Count(string(p.Source), "panic("), err
	})
}

// screenCell is a cell as the lab sends it.
type screenCell struct {
	ID     string `json:"id"`
	Type   string `json:"cell_type"`
	Source string `json:"source"`
	Count  int    `json:"execution_count"`
}

var cellName = regexp.MustCompile(`(?i)cell-\d+|cell \[\d+\]|code cell \d+ from the top`)

// runOnScreen runs a cell, and returns all that it shows, without the numbers of cells.
func runOnScreen(t *testing.T, k *Kernel, cells []screenCell, at int, deleted []string) string {
	text, err := json.Marshal(Content{
		"msg_type": "execute_request", "code": cells[at].Source, "store_history": true,
		"cellId": cells[at].ID, "deletedCells": deleted, "faultlineNotebook": Content{"cells": cells},
	})
	var r Request
	if err != nil || json.Unmarshal(text, &r) != nil {
		t.Fatal("the request has no JSON form", err)
	}
	var shown strings.Builder
	reply := k.Handle(t.Context(), r, func(kind string, c Content) {
		if kind == "stream" {
			fmt.Fprint(&shown, c["text"])
		} else if kind == "error" {
			fmt.Fprint(&shown, "error: ", c["traceback"])
		}
	})
	cells[at].Count = reply["execution_count"].(int)
	return cellName.ReplaceAllString(shown.String(), "cell")
}

// randomSource returns a cell. Each # in a line becomes a number of its own.
func randomSource(random *rand.Rand) string {
	kinds := [][]string{
		{"func f() int { return # }", "func f() int { return # + g() }", "func f() int { return # + T{}.M() }"},
		{"func g() int { return # }", "func g() int { return # + max(n, 1) }", "const g = #"},
		{"var n = #", "var n, m = #, #"},
		{"type T struct{ x int }", "type T struct{ y int }", "type T struct{ x, y int }"},
		{"func (t T) M() int { return # + t.x }", "func (t T) M() int { return # + t.y }"},
		{"var v# = f()", "var _ = g()", "var v# = typo(n)", "var v# = func() int { n++; return n }()", "func init() { panic(#) }"},
		{"var w# = func() int { return # }()", "func init() { println(#) }"},
		{"func init() { n += # }", "func max(a, b int) int { return # }", "func broken() {", "func unused() { typo() }", "%rm g"},
	}
	var lines []string
	for _, kind := range random.Perm(len(kinds))[:1+random.IntN(6)] {
		lines = append(lines, kinds[kind][random.IntN(len(kinds[kind]))])
	}
	if random.IntN(2) == 0 {
		lines = append(lines, "%%", "println(n, f())")
	}
	return regexp.MustCompile("#").ReplaceAllStringFunc(strings.Join(lines, "\n"), func(string) string { return fmt.Sprint(1000 + random.IntN(9000)) })
}

var versionOfF = regexp.MustCompile(`func f\(\) int \{ return \d+`)

// nearestF returns the beginning of the declaration that f means in a cell.
func nearestF(cells []screenCell, at int) string {
	nearestFirst := slices.Clone(cells)
	slices.Reverse(nearestFirst[:at+1])
	for _, c := range nearestFirst {
		if found := versionOfF.FindString(c.Source); found != "" && c.Type == "code" {
			return found
		}
	}
	return ""
}

var independentInitialiser = regexp.MustCompile(`var w\d+| println\(\d+\)`)

// initialisersIn returns a part of each initialiser that compiles whatever the other cells declare.
func initialisersIn(cells []screenCell) (found []string) {
	for _, c := range cells {
		if program.Read(0, c.Source).Err == nil {
			found = append(found, independentInitialiser.FindAllString(c.Source, -1)...)
		}
	}
	return found
}

func TestAnyHistoryGivesTheResultOfAFreshKernel(t *testing.T) {
	programs, refusals := 0, 0
	for i := range uint64(sample.Size(100)) {
		seed := sample.Seed(t) + i
		random, ids := rand.New(rand.NewPCG(seed, 0)), 0
		newCell := func(source string) screenCell {
			ids++
			return screenCell{ID: fmt.Sprint(ids), Type: "code", Source: source}
		}
		var cells, removed []screenCell
		var deleted []string
		for range 6 {
			cells = append(cells, newCell(randomSource(random)))
		}
		k, saved := printingKernel(), slices.Clone(cells)
		for step := range 60 {
			at := random.IntN(len(cells))
			cell := cells[at]
			switch action := random.IntN(16); {
			case action < 2:
				cells[at].Source = randomSource(random)
			case action == 2 && len(cells) > 3:
				cells, removed, deleted = slices.Delete(cells, at, at+1), append(removed, cell), append(deleted, cell.ID)
			case action == 3 && len(removed) > 0:
				cells, removed = slices.Insert(cells, at, removed[0]), removed[1:]
			case action == 4 && strings.Contains(cell.Source, "\n"):
				upper, lower, _ := strings.Cut(cell.Source, "\n")
				cells[at].Source = lower
				cells = slices.Insert(cells, at, newCell(upper))
			case action == 5:
				cells = slices.Delete(cells, at, at+1)
				cells = slices.Insert(cells, random.IntN(len(cells)+1), cell)
			case action == 6: // a reload, which returns to what was saved
				if random.IntN(2) == 0 {
					saved = slices.Clone(cells)
				}
				cells, removed, deleted = slices.Clone(saved), nil, nil
			case action == 7:
				k = printingKernel()
			default:
				want := runOnScreen(t, printingKernel(), slices.Clone(cells), at, nil)
				got := runOnScreen(t, k, cells, at, deleted)
				deleted = nil
				if got != want {
					t.Fatalf("seed %d, step %d: cell %d of %#v shows\n%s\nbut in a fresh kernel\n%s", seed, step, at, cells, got, want)
				}
				if strings.Contains(got, "error: ") && !strings.Contains(got, "package main") {
					refusals++
				} else if strings.Contains(cell.Source, "%%\nprintln") {
					programs++
					for _, text := range append(initialisersIn(cells[:at+1]), nearestF(cells, at)) {
						if text == "" || !strings.Contains(got, text) {
							t.Fatalf("seed %d, step %d: cell %d of %#v lacks %q:\n%s", seed, step, at, cells, text, got)
						}
					}
				}
			}
		}
	}
	if programs < 10 || refusals < 10 {
		t.Errorf("only %d cells ran and %d were refused", programs, refusals)
	}
}

func TestASlowInitialiserIsNamed(t *testing.T) {
	cells := []screenCell{
		{ID: "a", Type: "code", Source: "func f() int { return 1 }\nvar quick = f()\nvar slow = f()"},
		{ID: "b", Type: "code", Source: "var own = f()\n%%\nprintln()"},
	}
	for takes, mentions := range map[time.Duration]int{time.Second / 2: 0, 5 * time.Second: 1, 2 * time.Hour: 2} {
		synctest.Test(t, func(t *testing.T) {
			k := New(noPackages{}, func(ctx context.Context, p Process) (int, error) {
				for i, d := range []time.Duration{0, takes, time.Minute, time.Minute} {
					for _, b := range fmt.Appendf(nil, "\x00faultline initialiser %d\n<\x00>", i) { // a pipe may split anywhere
						p.Stderr.Write([]byte{b})
					}
					select {
					case <-ctx.Done():
						return 0, ctx.Err()
					case <-time.After(d):
					}
				}
				return 0, nil
			})
			got := runOnScreen(t, k, cells, 1, nil)
			named := strings.Count(got, "initialiser of `slow` in cell, line 3")
			if named != mentions || strings.Count(got, "initialiser") != named || !strings.HasPrefix(got, "<\x00><\x00>") {
				t.Errorf("after %v, the cell shows %q", takes, got)
			}
		})
	}
}
