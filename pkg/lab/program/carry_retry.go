package program

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// A check of 20b or 20c that fails is run again with the stand-in in place of the student's
// ledger. If it then passes, its hint leads to the ledger. The grader builds a second program
// for that. A check cell has one program, in which the ledger's methods can be switched.

const standInMethods = `
func (Ledger) Pay(s coin.State, p coin.Payment) (coin.State, bool) { return coin.StandIn{}.Pay(s, p) }
func (Ledger) Root(leaves []coin.Hash) coin.Hash { return coin.StandIn{}.Root(leaves) }
func (Ledger) Prove(leaves []coin.Hash, i int) []coin.Step { return coin.StandIn{}.Prove(leaves, i) }
func (Ledger) Mine(job coin.Job) (coin.Block, bool) { return coin.StandIn{}.Mine(job) }
func (Ledger) Apply(s coin.State, b coin.Block) (coin.State, bool) { return coin.StandIn{}.Apply(s, b) }`

// WithStandIn returns a submission of the project with the stand-in's methods in place of those
// of the student's ledger, and the hint for a check that passes only then. The hint is empty if
// the submission has no ledger from an earlier part.
func WithStandIn(cells []GradedCell) (replaced []GradedCell, hint string) {
	p := ledgerPart
	isLater := slices.ContainsFunc(cells, func(c GradedCell) bool { return p.isLinkedTo(c.NotebookCell) || p.isPastedInto(c.NotebookCell) })
	if !isLater {
		return cells, ""
	}
	at := slices.IndexFunc(cells, func(c GradedCell) bool { return slices.ContainsFunc(Read(0, c.Source).Units, p.isMethod) })
	if at < 0 {
		return cells, ""
	}
	hint = live.PassesWithStandIn + ", so the mistake is probably in "
	if cells[at].from == p {
		hint += "the ledger. " + wording.OpenPart + p.File + ", and run its checks."
	} else {
		hint += "the ledger that you have pasted into this notebook. Run the " + wording.ChecksOfPart + p.File + ", and then paste its code again."
	}
	return append(slices.Clone(cells), GradedCell{NotebookCell: NotebookCell{Source: standInMethods}}), hint
}

// retrying makes a check's program repeat its failed checks with the stand-in. Every line keeps its number.
func retrying(source []byte, hint string) []byte {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", source, parser.SkipObjectResolution)
	if err != nil {
		return source
	}
	switched := slices.Clone(source)
	for _, d := range slices.Backward(file.Decls) {
		f, ok := d.(*ast.FuncDecl)
		if !ok || f.Recv == nil || f.Body == nil || receiverOf(f) != ledgerPart.name || !slices.Contains(ledgerPart.methods, f.Name.Name) {
			continue
		}
		var arguments []string
		for _, field := range f.Type.Params.List {
			for _, name := range field.Names {
				arguments = append(arguments, name.Name)
			}
		}
		if len(arguments) == 0 || slices.Contains(arguments, "_") {
			return source
		}
		call := fmt.Sprintf("if faultlineStandsIn { return faultlineCoin.StandIn{}.%s(%s) }; ", f.Name.Name, strings.Join(arguments, ", "))
		switched = slices.Insert(switched, files.File(f.Pos()).Offset(f.Body.Lbrace)+1, []byte(call)...)
	}
	if len(switched) == len(source) {
		return source
	}
	imports := fmt.Sprintf("package main; import faultlineCoin %q; import faultlineRetry %q", coinPackage, exercisePackage)
	switched = bytes.Replace(switched, []byte("package main"), []byte(imports), 1)
	return fmt.Appendf(switched, "\n//line retry:1\nvar faultlineStandsIn bool\nfunc init() { faultlineRetry.RetryWith(&faultlineStandsIn, %q) }\n", hint)
}
