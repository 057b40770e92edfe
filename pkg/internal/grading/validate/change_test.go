package validate

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/mutation"
)

// acceptor has one of each kind of statement that is changed.
const acceptor = `package main

type Ask struct {
	View int
	Urgent bool
}
type Node struct {
	View, low, high int
	held []int
	last Ask
}

func (n *Node) Receive(m Ask) bool {
	if m.View != n.View || len(n.held) > 2 {
		return false
	}
	n.low, n.high = 0, max(n.high, m.View)
	n.last = Ask{View: m.View, Urgent: true}
	for i := range n.held {
		if n.held[i] == m.View {
			continue
		}
		n.held[i]++
	}
	return true
}

type ID int

const Size = 5

func rival(id ID) ID { return 2*Size+1-id }
func share(f float64) float64 { return (Size+1)/4*f }
`

func read(t *testing.T, source string) *mutation.Program {
	t.Helper()
	r, err := mutation.Read([]byte(source))
	if err == nil {
		err = r.Find(importer{}, func(*mutation.Program, *ast.FuncDecl, ast.Node) bool { return true })
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestChanges(t *testing.T) {
	r := read(t, acceptor)
	var got []Line
	for _, c := range r.Changes {
		got = append(got, lineOf(r, c))
	}
	for _, want := range []Line{
		{Before: "if m.View != n.View || len(n.held) > 2 {", After: "if false {"},
		{Before: "if m.View != n.View || len(n.held) > 2 {", After: "if len(n.held) > 2 {"},
		{Before: "if m.View != n.View || len(n.held) > 2 {", After: "if m.View < n.View || len(n.held) > 2 {"},
		{Before: "if m.View != n.View || len(n.held) > 2 {", After: "if m.View != n.View || len(n.held) > 1 {"},
		{Before: "if m.View != n.View || len(n.held) > 2 {", After: "if m.View != n.View || len(n.held) > 3 {"},
		{Before: "n.low, n.high = 0, max(n.high, m.View)", After: "n.low, n.high = n.low, max(n.high, m.View)"},
		{Before: "n.low, n.high = 0, max(n.high, m.View)", After: "n.low, n.high = 0, m.View"},
		{Before: "n.last = Ask{View: m.View, Urgent: true}"},
		{Before: "n.last = Ask{View: m.View, Urgent: true}", After: "n.last = Ask{View: n.View, Urgent: true}"},
		{Before: "n.last = Ask{View: m.View, Urgent: true}", After: "n.last = Ask{View: n.last.View, Urgent: true}"},
		{Before: "n.held[i]++"},
		{Before: "return true", After: "return false"},
	} {
		want.Function = "Node.Receive"
		if !slices.Contains(got, want) {
			t.Errorf("there is no change %+v", want)
		}
	}
	if i := slices.IndexFunc(got, func(l Line) bool { return l.After == "" && strings.HasPrefix(l.Before, "return") }); i >= 0 {
		t.Errorf("%+v does not compile, or is a condition that never holds", got[i])
	}
}

// TestSwitched: one program has all changes, and Go takes it.
func TestSwitched(t *testing.T) {
	r := read(t, acceptor)
	mutants := types.NewPackage(mutantPackage, "mutant")
	signature := types.NewSignatureType(nil, nil, nil, types.NewTuple(types.NewParam(0, mutants, "", types.Typ[types.Int])), types.NewTuple(types.NewParam(0, mutants, "", types.Typ[types.Bool])), false)
	mutants.Scope().Insert(types.NewFunc(0, mutants, "Is", signature))
	mutants.MarkComplete()
	r.Lacks["unused"] = "example.com/unused" // of a change that was dropped
	text := switched(r, 7)
	if n := strings.Count(string(text), ".Is("); n != len(r.Changes) {
		t.Errorf("%d switches for %d changes", n, len(r.Changes))
	}
	again, err := mutation.Read(text)
	if err == nil {
		err = again.Find(importer{mutantPackage: mutants}, func(*mutation.Program, *ast.FuncDecl, ast.Node) bool { return false })
	}
	if err != nil {
		t.Errorf("%v in\n%s", err, text)
	}
}
