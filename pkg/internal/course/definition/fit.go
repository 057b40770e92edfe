package definition

import (
	"go/ast"
	"go/token"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// Fit compares the given code in a submission with today's. The notebook may come from an earlier
// hand-out, or be the author's own. If its metadata shows that a declaration was handed out as it is
// today, any difference in it is the student's doing, and Fit reports none. Without that metadata,
// any difference may be a correction.
func (d *Definition) Fit(n *notebook.Notebook) added.Fit {
	f := newFitting(d, n)
	f.then = notedTags(n)
	fit := f.fit(slices.Collect(maps.Keys(f.own.unread)))
	if f.isStamped && noted(n, declarationsKey) == d.stampedTags() { // work on the present hand-out always has a grade
		return added.Fit{Versions: fit.Versions, Regraded: shown(slices.Concat(fit.Adapted, fit.Unfit, fit.Regraded))}
	}
	return fit
}

// Since is like Fit for the blank notebook of an earlier hand-out. It assumes that the work in it
// will use what the solution uses, and all given code that no check uses.
func (d *Definition) Since(blank *notebook.Notebook) added.Fit {
	f := newFitting(d, blank)
	f.then = f.own.tags()
	used := slices.DeleteFunc(f.names(), func(name string) bool { return f.isChecked[name] })
	for _, c := range d.cells {
		for i, line := range c.solved {
			if c.code != nil && c.blank[i] == removed {
				used = append(used, word.FindAllString(line, -1)...)
			}
		}
	}
	return f.fit(used)
}

// fitting is the comparison of one notebook.
type fitting struct {
	added.Fit
	*Definition
	original   *notebook.Notebook
	own, today listing           // both with their shared types declared in full
	then       map[string]string // the tags as they were handed out, or nil if they are unknown
	// isStamped reports that the shared types, and the values that checks use, were handed out as they are today.
	isStamped bool
	// isChecked has the given code that the checks use, and isUsed the code that the student's work uses.
	isChecked, isUsed map[string]bool
	isCalled          map[string]bool // see [fitting.selectedNames]

	aliased   []string        // the types that the notebook declares, but must take from the package
	missing   []*program.Unit // of today's code
	corrected []*program.Unit // of today's code; each can replace the notebook's version
}

func newFitting(d *Definition, n *notebook.Notebook) *fitting {
	return &fitting{
		Definition: d, original: n,
		own:       listingOf(d.restored(n.Cells, func(string) bool { return true })),
		today:     listingOf(d.handedOut),
		isStamped: noted(n, givenKey) == d.given.stamp(),
		isChecked: nameSet(slices.DeleteFunc(slices.Clone(d.checkUnits), d.isHidden)),
	}
}

func nameSet(units []*program.Unit) map[string]bool {
	set := map[string]bool{}
	for _, u := range units {
		for _, name := range namesOf(u) {
			set[name] = true
		}
	}
	return set
}

// names returns the names that either side declares, in order.
func (f *fitting) names() []string {
	return slices.Sorted(maps.Keys(nameSet(slices.Concat(f.own.units, f.today.units))))
}

// fit compares the code. The work uses what its answers need in either version, and these names.
func (f *fitting) fit(used []string) added.Fit {
	used = slices.AppendSeq(used, maps.Keys(f.given.asked))
	both := slices.DeleteFunc(slices.Concat(f.own.units, f.today.units), isAssertion)
	f.isUsed = nameSet(program.Needed(both, used...))
	f.isCalled = f.selectedNames()
	mayBeRenamed := f.lacksGivenCode()
	for _, name := range f.names() {
		own, today := f.own.declared[name], f.today.declared[name]
		switch {
		case f.given.checked[name]:
			f.fitCheckedType(name)
		case f.isUnchanged(name):
		case today == nil && f.then == nil && !mayBeRenamed && !f.isInGivenCell(own): // the student has written it
		case today == nil:
			f.cannotAdapt(name)
		case own == nil:
			f.fitMissing(name, today)
		default:
			f.fitChanged(name, own, today)
		}
	}
	if !f.isStamped {
		f.fitAnswers()
	}
	f.addVersions()
	f.Adapted = shown(f.Adapted)
	f.Unfit = shown(f.Unfit)
	f.Regraded = shown(f.Regraded)
	return f.Fit
}

// isAssertion reports whether a declaration only tests a type, as var _ sim.Node = new(Replica) does.
func isAssertion(u *program.Unit) bool {
	s := parse(u)
	return len(u.Names) == 0 && s.declares(token.VAR) && s.file.Decls[0].(*ast.GenDecl).Specs[0].(*ast.ValueSpec).Type != nil
}

// shown returns the names as a message lists them.
func shown(names []string) []string {
	for i, name := range names {
		names[i], _, _ = strings.Cut(name, "#")
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// isUnchanged reports whether the metadata shows that a name was handed out as it is today, or not at all.
func (f *fitting) isUnchanged(name string) bool {
	today := f.today.declared[name]
	switch {
	case f.mayHaveCopied(name):
		return false
	case f.then != nil && today != nil:
		return f.then[name] == parse(today).tag()
	case f.then != nil:
		return f.then[name] == ""
	}
	_, isShared := f.given.types[name]
	isValue := slices.ContainsFunc(f.given.values, func(v value) bool { return slices.Contains(v.names, name) })
	return f.isStamped && (isShared || isValue)
}

// lacksGivenCode reports whether today's notebook has a complete declaration that this one has not.
func (f *fitting) lacksGivenCode() bool {
	for name, u := range f.today.declared {
		_, isComment := f.given.types[u.Receiver] // students may delete those
		if !f.own.mayDeclare(name) && !f.asks(name) && !isComment && !parse(u).isUnfinished() {
			return true
		}
	}
	return false
}

// isInGivenCell reports whether a declaration of the notebook is in a cell that asks for no answer.
func (f *fitting) isInGivenCell(u *program.Unit) bool {
	id := f.original.Cells[u.Cell.Number-1].ID
	return id != "" && slices.ContainsFunc(f.cells, func(c *cell) bool { return c.ID == id && !c.isAnswer })
}

// cannotAdapt notes a difference that no copy of the notebook undoes, if it can affect a check.
func (f *fitting) cannotAdapt(name string) {
	receiver, method, isMethod := strings.Cut(name, ".")
	switch {
	case isMethod && f.given.checked[receiver] && !f.isCalled[method]:
	case f.isUsed[name]:
		f.Unfit = append(f.Unfit, name)
	case f.isChecked[name]:
		f.Regraded = append(f.Regraded, name)
	}
}

// selectedNames returns the names of all methods that the checks or either notebook may call.
func (f *fitting) selectedNames() map[string]bool {
	names := maps.Clone(f.own.unread)
	for _, u := range slices.Concat(f.checkUnits, f.own.units, f.today.units) {
		for n := range ast.Preorder(parse(u).file) {
			if selector, ok := n.(*ast.SelectorExpr); ok {
				names[selector.Sel.Name] = true
			}
		}
	}
	return names
}

// isInPackage reports whether a type has its declaration and methods in the package, in every copy of the notebook.
func (f *fitting) isInPackage(name string) bool {
	own := f.own.declared[name]
	return f.given.checked[name] || own != nil && f.isAlias(parse(own))
}

// fitMissing handles a declaration that only today's notebook has.
func (f *fitting) fitMissing(name string, today *program.Unit) {
	s := parse(today)
	mayBeUnchanged := f.own.mayDeclare(name) || s.isUnfinished() && strings.Join(s.givenParts(), "") == ""
	switch {
	case f.asks(name), f.isInPackage(today.Receiver), f.then == nil && mayBeUnchanged:
	case f.own.mayDeclare(name), s.isUnfinished():
		f.cannotAdapt(name)
	case f.isUsed[name]:
		f.missing = append(f.missing, today)
		f.Adapted = append(f.Adapted, name)
	case f.own.declared[today.Receiver] != nil: // a type that only the checks use now behaves differently
		f.cannotAdapt(name)
	}
}

// fitChanged handles a declaration that both notebooks have.
func (f *fitting) fitChanged(name string, own, today *program.Unit) {
	theirs, ours := parse(own), parse(today)
	_, isShared := f.given.types[name]
	switch {
	case f.then == nil && isShared && f.isAlias(theirs): // its comment is lost
	case f.then == nil && theirs.includes(ours):
	case theirs.tag() == ours.tag(): // the student has copied the correction
	case ours.isUnfinished(), !f.isUsed[name], f.isInPackage(name), f.isInPackage(today.Receiver):
		f.cannotAdapt(name)
	default:
		// A copy cannot have both the student's edit and the correction. A field that today's struct
		// lacks may also be one that has been renamed.
		isEdited := f.then != nil && f.then[name] != theirs.tag() && !f.isRevision(name)
		if isEdited || theirs.fieldsBeyond(ours) != nil {
			f.cannotAdapt(name)
		}
		if !slices.Contains(f.corrected, today) {
			f.corrected = append(f.corrected, today)
		}
		f.Adapted = append(f.Adapted, name)
	}
}

// fitCheckedType handles a type whose values pass between the checks and the student's code.
func (f *fitting) fitCheckedType(name string) {
	own := f.own.declared[name]
	if f.isStamped && !f.mayHaveCopied(name) || own == nil && f.own.mayDeclare(name) {
		return
	}
	if own == nil {
		f.cannotAdapt(name)
		return
	}
	s := parse(own)
	switch spec := s.typeSpec(); {
	case f.isAlias(s) && (f.then == nil || f.isUnchanged(name)): // its comment is lost
	case spec == nil || spec.Assign.IsValid() || shapeOf(spec.Type) != f.given.types[name]:
		f.cannotAdapt(name)
	default:
		f.aliased = append(f.aliased, name)
	}
}

// fitAnswers finds what the checks ask for, but did not when the notebook was handed out.
func (f *fitting) fitAnswers() {
	for name, shape := range f.given.asked {
		if !f.own.mayDeclare(name) && !f.isAsked(name) || f.hasOtherSignature(name, shape) {
			f.Unfit = append(f.Unfit, name)
		}
	}
}

// isAsked reports whether one of the notebook's own check cells asks for a name.
func (f *fitting) isAsked(name string) bool {
	argument := regexp.MustCompile(`[( ]` + name + `[),]`)
	return slices.ContainsFunc(f.original.Cells, func(c *notebook.Cell) bool {
		return notebook.HasCheck(c.Source) && argument.MatchString(c.Source)
	})
}

func (f *fitting) hasOtherSignature(name, shape string) bool {
	if shape == "" || f.own.declared[name] == nil {
		return false
	}
	function := parse(f.own.declared[name]).function()
	return function != nil && shapeOf(function.Type) != shape
}
