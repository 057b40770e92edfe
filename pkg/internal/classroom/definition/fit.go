package definition

import (
	"go/ast"
	"go/parser"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/classroom/added"
	"github.com/faultline-go/faultline/pkg/internal/recognise"
	"github.com/faultline-go/faultline/pkg/notebook"
	"github.com/faultline-go/faultline/pkg/program"
)

// Fit compares the given code in a notebook with today's. The notebook may come from an earlier
// hand-out, or be the author's own. If its metadata shows that it was handed out with today's code,
// any difference is the student's doing, and Fit reports none.
func (d *Definition) Fit(n *notebook.Notebook) added.Fit {
	if noted(n, givenKey) == d.given.stamp() {
		return added.Fit{}
	}
	f := newFitting(d, n)
	for _, name := range slices.Sorted(maps.Keys(f.declared)) {
		f.fitType(name)
	}
	f.fitValues()
	f.findMissing()
	if f.isEdited {
		f.Notebook = f.edited()
	}
	slices.Sort(f.Unfit)
	return f.Fit
}

// fitting is the comparison of one notebook.
type fitting struct {
	added.Fit
	*Definition
	original *notebook.Notebook
	text     string                   // of all cells
	lines    map[int][]string         // of each code cell, by its position from 1; edits go here
	units    []*program.Unit          // that no later cell replaces
	declared map[string]*program.Unit // the same, by name
	appended string                   // a further cell, whose declarations replace the earlier ones
	isEdited bool
}

func newFitting(d *Definition, n *notebook.Notebook) *fitting {
	f := &fitting{Definition: d, original: n, lines: map[int][]string{}, declared: map[string]*program.Unit{}}
	var text strings.Builder
	for i, c := range n.Cells {
		text.WriteString(c.Source + "\n")
		if c.Type == notebook.Code && !lineDirective.MatchString(c.Source) {
			f.lines[i+1] = linesOf(c.Source)
			f.units = append(f.units, program.Read(i+1, c.Source).Units...)
		}
	}
	f.text = text.String()
	program.Latest(f.units)
	f.units = slices.DeleteFunc(f.units, func(u *program.Unit) bool { return u.Dropped })
	for _, u := range f.units {
		for _, name := range u.Names {
			f.declared[name] = u
		}
	}
	return f
}

// lineDirective matches a comment after which the parser's positions are not those of the cell's lines.
var lineDirective = regexp.MustCompile(`/[/*]line `)

// fitType handles a name that is a shared type today, or was one when the notebook was handed out.
func (f *fitting) fitType(name string) {
	u := f.declared[name]
	s := parse(u)
	spec := s.typeSpec()
	switch {
	case spec != nil && spec.Assign.IsValid() && selects(spec.Type, f.packageName(), name):
		f.fitAlias(name, f.lines[u.Cell.Number][s.line(spec.Pos())-1:])
	case !f.given.checked[name]: // the student's own version will do
	case spec == nil || spec.Assign.IsValid() || shapeOf(spec.Type) != f.given.types[name]:
		f.Unfit = append(f.Unfit, name)
	default:
		f.makeAlias(u)
	}
}

// makeAlias shares a type that the notebook declares as the package does.
func (f *fitting) makeAlias(u *program.Unit) {
	name := u.Names[0]
	methods := methodsOf(name, f.units)
	isOwn := func(m *program.Unit) bool {
		return !slices.Contains(f.given.methods[name], parse(m).function().Name.Name)
	}
	if slices.ContainsFunc(methods, isOwn) { // an alias cannot have methods
		f.Unfit = append(f.Unfit, name)
		return
	}
	for _, part := range append(methods, u) {
		f.giveUp(part, f.lines[part.Cell.Number])
	}
	f.isEdited = true
}

// fitAlias compares the declaration in an alias's comment with today's. The lines begin with the alias.
func (f *fitting) fitAlias(name string, lines []string) {
	today, isShared := f.given.types[name]
	source, then, length := commentedType(lines)
	switch {
	case isShared && (then == nil || shapeOf(then) == today):
		if f.hasLostMethod(name) {
			f.Adapted = append(f.Adapted, name)
		}
	case then == nil || f.given.checked[name]:
		f.Unfit = append(f.Unfit, name)
	default: // no check uses it, so the notebook gets its own declaration back
		beginning, _, _ := strings.Cut(lines[0], "=")
		copy(lines[:length], linesOf(beginning+source))
		f.Adapted = append(f.Adapted, name)
		f.isEdited = true
	}
}

// commentedType returns the type in the comments at the start of some lines, and how many lines it
// takes. The type is nil if the student has removed it.
func commentedType(lines []string) (source string, t ast.Expr, length int) {
	const longest = 200
	for i, line := range lines[:min(len(lines), longest)] {
		code, comment, found := strings.Cut(line, "//")
		if !found || i > 0 && strings.TrimSpace(code) != "" {
			break
		}
		source += comment
		if t, err := parser.ParseExpr(source); err == nil {
			return source, t, i + 1
		}
		source += "\n"
	}
	return "", nil, 0
}

var commentedMethod = regexp.MustCompile(`(?m)^\s*// ?func \([^)]*?(\w+)\) (\w+)\(`)

// hasLostMethod reports whether a shared type had a method in the notebook that it lacks today.
func (f *fitting) hasLostMethod(name string) bool {
	return slices.ContainsFunc(commentedMethod.FindAllStringSubmatch(f.text, -1), func(m []string) bool {
		return m[1] == name && !slices.Contains(f.given.methods[name], m[2])
	})
}

// fitValues gives the notebook today's constants, variables and functions, if any of them differs.
func (f *fitting) fitValues() {
	var replacements string
	var changed []string
	for _, v := range f.given.values {
		i := slices.IndexFunc(v.names, func(name string) bool { return f.declared[name] != nil })
		if i >= 0 && tokensOf(parse(f.declared[v.names[i]]).declaration()) == v.tokens {
			continue
		}
		replacements += v.source + "\n"
		if i >= 0 {
			changed = append(changed, v.names...)
		}
	}
	if changed != nil {
		f.Adapted = append(f.Adapted, changed...)
		f.appended = replacements
		f.isEdited = true
	}
}

// findMissing finds what the checks use or ask for, but did not when the notebook was handed out.
func (f *fitting) findMissing() {
	for name, isChecked := range f.given.checked {
		if isChecked && !f.has(name) {
			f.Unfit = append(f.Unfit, name)
		}
	}
	for name, shape := range f.given.asked {
		if !f.has(name) && !f.isAsked(name) || f.hasOtherSignature(name, shape) {
			f.Unfit = append(f.Unfit, name)
		}
	}
}

// has reports whether the notebook declares a name, if only in a cell that does not parse.
func (f *fitting) has(name string) bool {
	return f.declared[name] != nil || regexp.MustCompile(`(?m)^(type|func) `+name+`\b`).MatchString(f.text)
}

// isAsked reports whether one of the notebook's own check cells asks for a name.
func (f *fitting) isAsked(name string) bool {
	argument := regexp.MustCompile(`[( ]` + name + `[),]`)
	return slices.ContainsFunc(f.original.Cells, func(c *notebook.Cell) bool {
		return recognise.HasCheck(c.Source) && argument.MatchString(c.Source)
	})
}

func (f *fitting) hasOtherSignature(name, shape string) bool {
	if shape == "" || f.declared[name] == nil {
		return false
	}
	function := parse(f.declared[name]).function()
	return function != nil && shapeOf(function.Type) != shape
}

// edited returns a copy of the notebook with the edits. Its cells and lines keep their numbers.
func (f *fitting) edited() *notebook.Notebook {
	n := *f.original
	n.Cells = nil
	lastRun := 0
	for i, original := range f.original.Cells {
		c := *original
		if lines, ok := f.lines[i+1]; ok {
			c.Source = strings.Join(lines, "\n")
		}
		lastRun = max(lastRun, c.ExecutionCount)
		n.Cells = append(n.Cells, &c)
	}
	if f.appended != "" {
		n.Cells = append(n.Cells, &notebook.Cell{Type: notebook.Code, Source: f.appended, ExecutionCount: lastRun + 1})
	}
	return &n
}
