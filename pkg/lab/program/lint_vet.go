package program

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strconv"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/passes/assign"
	"golang.org/x/tools/go/analysis/passes/inspect"
	"golang.org/x/tools/go/analysis/passes/printf"
	"golang.org/x/tools/go/analysis/passes/stringintconv"
	"golang.org/x/tools/go/analysis/passes/unusedresult"
)

// analyzers are the checks of go vet that catch habits from Python. They need
// only syntax and types. Staticcheck's SA4005, SA5000, SA4025 and SA1004 would enlarge
// the web version's download without replacing our own checks: they miss a receiver
// that is changed through &c.Memory, a nil map in a field, float64(lost/sent), and
// every duration except the argument of time.Sleep.
var analyzers = []*analysis.Analyzer{assign.Analyzer, printf.Analyzer, stringintconv.Analyzer, unusedresult.Analyzer}

// vetFixes add the fix to what an analyzer reports.
var vetFixes = compileSlips([]slip{
	{`\S+ format %\S+ has (?:arg .+ of wrong type|unknown verb|unrecognized flag)`, ``, "write `%v` for a value of any type, and `%%` for a percent sign"},
	{`\S+ format %\S* is missing verb`, ``, "write `%%` for a percent sign"},
	{`\S+ (?:format %\S+ reads arg|call needs|call has arguments but no)`, ``, "write one verb, such as `%v`, for each value, and `%%` for a percent sign"},
	{`\S+ (?:format %\S+ )?arg (.+) is a func value`, ``, "call it with parentheses, as in `${1}()`"},
	{`.* causes recursive`, ``, "print its fields instead"},
	{`\S+ does not support error-wrapping`, ``, "write `%v`"},
	{`\S+ does not take io\.Writer`, ``, "use `fmt.Fprint` or `fmt.Fprintln`"},
	{`missing \.\.\. in args`, ``, "write `...` after the last argument"},
	{`conversion from .* to string yields`, `\bstring\((.+)\)$`, "write `fmt.Sprint(${1})` for its digits"},
	{`conversion from .* to .* yields`, ``, "use `fmt.Sprint` for its digits"},
	{`result of fmt\.S(print\w*) call`, ``, "assign it to a variable, or print it with a function such as `fmt.Println`"},
	{`result of .* call not used`, ``, "the call returns a new value, so assign it to a variable"},
	{`self-assignment of`, ``, "the statement changes nothing, so check the names on both sides"},
})

// vet runs the analyzers over all declarations, so that they recognize a wrapper
// of Printf that another cell declares.
func (l *linter) vet() {
	for _, a := range analyzers {
		_, _ = a.Run(&analysis.Pass{ // these analyzers return no errors
			Analyzer: a, Fset: l.files, Files: l.typed.syntax, Pkg: l.pkg, TypesInfo: l.info,
			ResultOf:         map[*analysis.Analyzer]any{inspect.Analyzer: l.syntax},
			ImportObjectFact: func(types.Object, analysis.Fact) bool { return false },
			ExportObjectFact: func(types.Object, analysis.Fact) {},
			Report:           l.reportVet,
		})
	}
}

// reportVet turns a diagnostic into a warning with a fix.
func (l *linter) reportVet(d analysis.Diagnostic) {
	call := l.callAt(d.Pos)
	if m := submatch(`^(\S+) call has possible Printf formatting directive (\S+)`, d.Message); m != nil && call != nil {
		l.warn(d.Pos, "`%s` prints `%s` as it stands: %s.", l.source(call.Fun), m[2], l.formatted(call))
		return
	}
	c, code := newComplaint(d.Message, "", 0, 0), ""
	if call != nil {
		code = l.source(call)
	}
	if fix := c.match(vetFixes, code)(); fix != "" {
		l.warn(d.Pos, "%s: %s.", upperProse(plain(d.Message)), fix)
	} else {
		l.warn(d.Pos, "%s.", upperProse(plain(d.Message)))
	}
}

// upperProse capitalizes a message unless it starts with the name of a function.
func upperProse(message string) string {
	if submatch(`^(result of|conversion|self-assignment|missing) `, message) == nil {
		return message
	}
	return upper(message)
}

// callAt returns the innermost call that starts at a position, or nil.
func (l *linter) callAt(at token.Pos) (found *ast.CallExpr) {
	for call := range l.syntax.PreorderSeq((*ast.CallExpr)(nil)) {
		if call.Pos() == at {
			found = call.(*ast.CallExpr)
		}
	}
	return found
}

// formatted says how to write a call of Print or Println with a format.
func (l *linter) formatted(call *ast.CallExpr) string {
	function, newline := strings.CutSuffix(l.source(call.Fun), "ln")
	if !strings.HasPrefix(function, "fmt.") {
		return "format the text with `fmt.Sprintf` first"
	}
	at := 0
	if function == "fmt.Fprint" {
		at = 1
	}
	verbs := strings.Count(strings.ReplaceAll(l.source(call.Args[at]), "%%", ""), "%")
	if !isLiteral(call.Args[at]) || call.Ellipsis.IsValid() || verbs != len(call.Args)-at-1 {
		return "use `" + function + "f`, with one verb for each value"
	}
	var list []string
	for _, argument := range call.Args {
		text := l.source(argument)
		if literal, ok := argument.(*ast.BasicLit); ok && literal.Kind == token.STRING && newline {
			format, _ := strconv.Unquote(literal.Value) // the parser has accepted it
			text, newline = strconv.Quote(strings.TrimSuffix(format, "\n")+"\n"), false
		}
		list = append(list, text)
	}
	return fmt.Sprintf("write `%sf(%s)`", function, strings.Join(list, ", "))
}
