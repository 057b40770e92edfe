package program

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/inspector"
)

// Warning is a place where a simulated process uses Go that compiles and has no
// meaning there, such as time.Sleep: the simulator calls a process for one event
// at a time, and only its Env has a clock, timers, random numbers and messages.
type Warning struct {
	Unit *Unit
	Line int    // of the unit's cell
	Text string // one sentence: what does not work, and what to use
	// Shared says that it is about memory that processes share in a notebook. In
	// the grader's sandbox each of them has its own.
	Shared bool
}

// Unsimulated finds such places, in the order of units, in everything that the
// methods Start, Receive and Timer of processes use. Code that runs only outside
// of processes gets no warning. A package that no import names is the standard
// one of that name. Dropped units are left out. Code that does not compile is
// searched as well. It also finds the methods whose changes are lost because their receiver is a copy.
func Unsimulated(units []*Unit, imports []Import) []Warning {
	s := simulate(units, imports)
	l := linter{typed: typed{info: &s.info}, syntax: inspector.New(s.parsed)}
	l.lostChanges(s.lineOf, s.warn)
	return s.sorted()
}

// simulate finds what means nothing in a process. It leaves receivers to a cell's linter.
func simulate(units []*Unit, imports []Import) *simulation {
	s := &simulation{order: map[*Unit]int{}, units: map[*token.File]*Unit{}, files: token.NewFileSet(),
		declared: map[types.Object]ast.Node{}, reached: map[types.Object]bool{}, seeding: map[ast.Node]bool{},
		written: map[types.Object][]token.Pos{}, targets: map[*ast.Ident]bool{}, read: map[types.Object]bool{}}
	s.check(s.parse(units, imports))
	var handlers []*ast.FuncDecl
	for _, file := range s.parsed {
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && isHandler(s.info.Defs[f.Name]) {
				handlers = append(handlers, f)
				s.reach(s.info.Defs[f.Name])
			}
		}
	}
	for len(s.waiting) > 0 {
		next := s.waiting[0]
		s.waiting = s.waiting[1:]
		s.inspect(next)
	}
	s.warnOfShared()
	if s.locks {
		s.warnOfLocks(handlers)
	}
	return s
}

func (s *simulation) sorted() []Warning {
	slices.SortFunc(s.warnings, func(a, b Warning) int {
		return cmp.Or(cmp.Compare(s.order[a.Unit], s.order[b.Unit]), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Text, b.Text))
	})
	return slices.Compact(s.warnings)
}

// simulation is what processes run of a notebook.
type simulation struct {
	order    map[*Unit]int
	units    map[*token.File]*Unit // each is a file of its own
	files    *token.FileSet
	parsed   []*ast.File
	info     types.Info
	declared map[types.Object]ast.Node // functions and variables of the notebook
	reached  map[types.Object]bool     // those of them that processes use
	waiting  []ast.Node                // reached, and not inspected yet
	seeding  map[ast.Node]bool         // readings of the clock that seed a random source
	locks    bool                      // whether processes use any
	warnings []Warning

	// Of variables at package level: where processes change them, the names by
	// which they do, and whether they read them, too.
	written map[types.Object][]token.Pos
	targets map[*ast.Ident]bool
	read    map[types.Object]bool
}

const simulator = "github.com/faultline-go/faultline/pkg/sim"

// isHandler says whether the simulator calls the method for an event.
func isHandler(o types.Object) bool {
	f, ok := o.(*types.Func)
	if !ok || f.Signature().Recv() == nil {
		return false
	}
	parameters := f.Signature().Params()
	return parameters.Len() > 0 && parameters.Len() == map[string]int{"Start": 1, "Timer": 2, "Receive": 3}[f.Name()] && isEnv(parameters.At(0).Type())
}

func isEnv(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	return ok && named.Obj().Name() == "Env" && named.Obj().Pkg() != nil && named.Obj().Pkg().Path() == simulator
}

// reach notes that processes use what the notebook declares. A method of an
// interface may be any that has its name.
func (s *simulation) reach(o types.Object) {
	f, ok := o.(*types.Func)
	if ok {
		o = f.Origin()
	}
	if node := s.declared[o]; node != nil && !s.reached[o] {
		s.reached[o] = true
		s.waiting = append(s.waiting, node)
	}
	if !ok || f.Signature().Recv() == nil || !types.IsInterface(f.Signature().Recv().Type()) {
		return
	}
	for other := range s.declared {
		if m, ok := other.(*types.Func); ok && m.Name() == f.Name() && m.Signature().Recv() != nil {
			s.reach(m)
		}
	}
}

func (s *simulation) warn(at token.Pos, format string, arguments ...any) {
	u := s.units[s.files.File(at)]
	s.warnings = append(s.warnings, Warning{Unit: u, Line: s.lineOf(at), Text: fmt.Sprintf(format, arguments...)})
}

// lineOf returns the line of a position in its cell.
func (s *simulation) lineOf(at token.Pos) int {
	return s.units[s.files.File(at)].Line + s.files.PositionFor(at, false).Line - 2 // below the line with the imports
}

const (
	noGoroutine = "A goroutine has no place in a simulated process, which handles one event at a time: call the function directly, or from `Timer` after `env.SetTimer`."
	noChannel   = "A channel connects goroutines, and a simulated process has none: keep the value in a field, or send a message with `env.Send`."
)

// inspect warns of what stands in a declaration that processes use.
func (s *simulation) inspect(declaration ast.Node) {
	ast.Inspect(declaration, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.Ident:
			s.use(n)
		case *ast.SelectorExpr:
			s.selector(n)
		case *ast.CallExpr:
			s.call(n)
		case *ast.AssignStmt:
			s.assign(n)
		case *ast.IncDecStmt:
			s.write(n.X)
		case *ast.GoStmt:
			s.warn(n.Pos(), noGoroutine)
		case *ast.SendStmt:
			s.warn(n.Arrow, noChannel)
		case *ast.SelectStmt:
			s.warn(n.Pos(), noChannel)
		case *ast.UnaryExpr:
			if n.Op == token.ARROW {
				s.warn(n.Pos(), noChannel)
			}
		case *ast.RangeStmt:
			if _, ok := s.underlying(n.X).(*types.Chan); ok {
				s.warn(n.Pos(), noChannel)
			}
			if m := s.mapOf(n.X); m != nil && s.showsOrder(n, declaration) {
				s.warn(n.Pos(), "The order of a map differs from run to run, and here it decides what happens: sort the keys first, with `%s`.", s.sortedKeys(m))
			}
		}
		return true
	})
}

// underlying is nil for a type that is not known.
func (s *simulation) underlying(e ast.Expr) types.Type {
	if t := s.info.TypeOf(e); t != nil {
		return t.Underlying()
	}
	return nil
}

// library is the package and the name that an expression such as time.Now means;
// both are empty for any other.
func (s *simulation) library(e ast.Expr) (path, name string) {
	if selector, ok := e.(*ast.SelectorExpr); ok {
		if id, ok := selector.X.(*ast.Ident); ok {
			if p, ok := s.info.Uses[id].(*types.PkgName); ok {
				return p.Imported().Path(), selector.Sel.Name
			}
		}
	}
	return "", ""
}

// cures says what is wrong with a name of the library, and what to use.
var cures = map[string]string{
	"time.Sleep":           "does not wait in a simulated process: use `env.SetTimer`, and continue in `Timer`",
	"time.AfterFunc":       "does not run in a simulated process: use `env.SetTimer`",
	"time.After":           "does not fire in a simulated process: use `env.SetTimer`",
	"time.Tick":            "does not fire in a simulated process: use `env.SetTimer`",
	"time.NewTimer":        "does not fire in a simulated process: use `env.SetTimer`",
	"time.NewTicker":       "does not fire in a simulated process: use `env.SetTimer`",
	"context.WithTimeout":  "does not expire in a simulated process: use `env.SetTimer`",
	"context.WithDeadline": "does not expire in a simulated process: use `env.SetTimer`",
	"time.Now":             "does not read the clock of a simulated process: use `env.Now`",
	"time.Since":           "does not read the clock of a simulated process: subtract from `env.Now()`",
	"time.Until":           "does not read the clock of a simulated process: subtract `env.Now()`",
	"fmt.Scan":             noKeyboard,
	"fmt.Scanf":            noKeyboard,
	"fmt.Scanln":           noKeyboard,
	"os.Stdin":             noKeyboard,
}

const noKeyboard = "reads from a keyboard, which a simulated process does not have: send the input as a message"

func (s *simulation) selector(n *ast.SelectorExpr) {
	path, name := s.library(n)
	switch cure := cures[path+"."+name]; {
	case s.seeding[n]:
	case cure != "":
		s.warn(n.Pos(), "`%s` %s.", types.ExprString(n), cure)
	case isRandom(path) && !strings.HasPrefix(name, "New") && !slices.Contains([]string{"Rand", "Source", "Source64", "Zipf", "PCG", "ChaCha8"}, name):
		s.warn(n.Pos(), "`%s` does not use the run's seed: use `env.Rand`.", types.ExprString(n))
	}
}

func isRandom(path string) bool {
	return path == "math/rand" || path == "math/rand/v2" || path == "crypto/rand"
}

func (s *simulation) call(n *ast.CallExpr) {
	if id, ok := n.Fun.(*ast.Ident); ok && len(n.Args) > 0 {
		if _, ok := s.info.Uses[id].(*types.Builtin); ok {
			switch _, isChannel := s.underlying(n.Args[0]).(*types.Chan); {
			case id.Name == "make" && isChannel:
				s.warn(n.Pos(), noChannel)
			case id.Name == "delete", id.Name == "clear":
				s.write(n.Args[0])
			}
		}
	}
	if path, name := s.library(n.Fun); isRandom(path) && strings.HasPrefix(name, "New") && name != "New" && s.readsClock(n) {
		s.warn(n.Pos(), "`%s` is seeded from the clock here, not from the run's seed: use `env.Rand`.", types.ExprString(n.Fun))
	}
	switch of, name := s.synchronises(n); {
	case of == "WaitGroup" && name == "Go":
		s.warn(n.Pos(), noGoroutine)
	case name == "Wait":
		s.warn(n.Pos(), "`%s` waits for another goroutine, and a simulated process has none: return, and continue in `Receive` or `Timer`.", types.ExprString(n.Fun))
	case of != "":
		s.locks = true
	}
}

// readsClock says whether the arguments of a random source do, and leaves these
// readings to the warning of that source.
func (s *simulation) readsClock(source *ast.CallExpr) bool {
	reads := false
	ast.Inspect(source, func(n ast.Node) bool {
		if e, ok := n.(*ast.SelectorExpr); ok {
			if path, name := s.library(e); path == "time" && name == "Now" {
				s.seeding[e], reads = true, true
			}
		}
		return true
	})
	return reads
}

// synchronises is the type and the name of a method of package sync.
func (s *simulation) synchronises(n *ast.CallExpr) (of, name string) {
	if e, ok := n.Fun.(*ast.SelectorExpr); ok {
		if f, ok := s.info.Uses[e.Sel].(*types.Func); ok && f.Pkg() != nil && f.Pkg().Path() == "sync" && f.Signature().Recv() != nil {
			t := f.Signature().Recv().Type()
			if p, ok := t.(*types.Pointer); ok {
				t = p.Elem()
			}
			return types.TypeString(t, func(*types.Package) string { return "" }), f.Name()
		}
	}
	return "", ""
}

func (s *simulation) use(id *ast.Ident) {
	o := s.info.Uses[id]
	if o == nil {
		return
	}
	s.reach(o)
	if !s.targets[id] {
		s.read[o] = true
	}
}

// assign notes what is changed. To append to a list is not yet to read it.
func (s *simulation) assign(n *ast.AssignStmt) {
	for i, target := range n.Lhs {
		s.write(target)
		if i >= len(n.Rhs) {
			continue
		}
		if call, ok := n.Rhs[i].(*ast.CallExpr); ok && len(call.Args) > 0 && types.ExprString(call.Fun) == "append" && types.ExprString(call.Args[0]) == types.ExprString(target) {
			if id := root(call.Args[0]); id != nil {
				s.targets[id] = true
			}
		}
	}
}

func (s *simulation) write(target ast.Expr) {
	id := root(target)
	if id == nil {
		return
	}
	if o, ok := s.info.Uses[id].(*types.Var); ok && s.declared[o] != nil {
		s.written[o] = append(s.written[o], id.Pos())
		s.targets[id] = true
	}
}

// root is the variable with which an expression such as a.b[c] begins; nil if it
// begins with none.
func root(e ast.Expr) *ast.Ident {
	for {
		switch inner := e.(type) {
		case *ast.Ident:
			return inner
		case *ast.SelectorExpr:
			e = inner.X
		case *ast.IndexExpr:
			e = inner.X
		case *ast.SliceExpr:
			e = inner.X
		case *ast.StarExpr:
			e = inner.X
		case *ast.ParenExpr:
			e = inner.X
		default:
			return nil
		}
	}
}

// warnOfShared warns of variables through which a process can learn what another
// one did. One that is only written, for a chart, is no such variable.
func (s *simulation) warnOfShared() {
	for o, places := range s.written {
		if !s.read[o] {
			continue
		}
		for _, at := range places {
			s.warn(at, "The variable `%s` is shared by all processes and outlives the run, unlike a real machine's memory: make it a field of the process.", o.Name())
			s.warnings[len(s.warnings)-1].Shared = true
		}
	}
}
