package program

import (
	"fmt"
	"go/scanner"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/lab/carry"
)

// A later part of the project declares a stand-in for each earlier part, and its metadata holds
// a copy of the earlier notebook's code. This file replaces the stand-in with what
// is needed of that copy. The grader and both kernels use it. It reads no file.

const coinPackage = exercisePackage + "/coin"

// part is an exercise of the project whose code the later ones use.
type part struct {
	carry.Part
	index    int      // in parts
	label    string   // begins the names of its cells, and ends those of its renamed declarations
	name     string   // the type that it provides
	methods  []string // that this type must have
	contract string   // the interface that it must implement
	standIn  string   // the declaration that is used in its place
	without  string   // begins the sentence that says so
	// pasteBelow matches the cell above the one for pasting the part, in notebooks of earlier releases.
	pasteBelow *regexp.Regexp
	// laterCheck matches the checks of the notebooks that use the part.
	laterCheck *regexp.Regexp
}

var (
	ledgerPart = &part{
		Part: carry.Ledger, index: 0, label: "20a", name: "Ledger",
		methods: []string{"Pay", "Root", "Prove", "Mine", "Apply"}, contract: "coin.Ledger",
		standIn: "type Ledger struct{ coin.StandIn }",
		without: "This notebook uses the stand-in instead of your ledger",

		pasteBelow: regexp.MustCompile(`\(20a-ledger\.ipynb\).* to the end of the next cell`),
		laterCheck: regexp.MustCompile(`\b(fullnode|wallet)\.Check\(`),
	}
	nodePart = &part{
		Part: carry.Node, index: 1, label: "20b", name: "Node",
		methods: []string{"Start", "Receive", "Timer"}, contract: "sim.Node",
		standIn: "type Node struct{ coin.Idle }",
		without: "The ungraded cells of this notebook use a node that does nothing instead of yours",

		pasteBelow: regexp.MustCompile(`// Node does nothing, until the next cell replaces it`),
		laterCheck: regexp.MustCompile(`\bwallet\.Check\(`),
	}
	parts = []*part{ledgerPart, nodePart}
)

// isPastedInto reports whether a cell is the one that notebooks of earlier releases have for pasting the part's code.
func (p *part) isPastedInto(c NotebookCell) bool {
	return c.GradeID == "from-"+p.label || c.ID == "from-"+p.label
}

// findPasted marks that cell again if a tool has removed its ID and metadata.
func (n *Notebook) findPasted(p *part) {
	above := slices.IndexFunc(n.Cells, func(c NotebookCell) bool { return p.pasteBelow.MatchString(c.Source) })
	if above >= 0 && above+1 < len(n.Cells) && !slices.ContainsFunc(n.Cells, p.isPastedInto) {
		n.Cells[above+1].GradeID = "from-" + p.label
	}
}

// isMethod reports whether a declaration is one of the methods that the part must have.
func (p *part) isMethod(u *Unit) bool {
	return u.Receiver == p.name && slices.Contains(p.methods, strings.TrimPrefix(u.key, p.name+"."))
}

func (p *part) isType(u *Unit) bool { return slices.Contains(u.Names, p.name) }

// complaints returns the first type error of a file. The grader has none, because it compiles in its sandbox.
type complaints func(code []byte) (first Problem, found bool)

// withParts returns the notebook with the code of the earlier parts. Each one that cannot be
// used keeps its stand-in, and its cell gets a note. An exercise's merged and split cells are repaired first.
func (n *Notebook) withParts(complain complaints) *Notebook {
	if n.hasParts {
		return n
	}
	n = &Notebook{Cells: slices.Clone(n.Cells), Ungraded: n.Ungraded, hasParts: true}
	for _, p := range parts {
		n.findPasted(p)
	}
	if !n.Ungraded {
		repairCells(n.Cells)
	}
	for _, p := range parts {
		n.connect(p)
	}
	for _, p := range parts {
		n.keepApart(p)
	}
	for _, p := range parts {
		if why := n.fault(p, complain); why != "" {
			n.Cells = slices.DeleteFunc(n.Cells, func(c NotebookCell) bool { return c.from == p })
			n.Cells[slices.IndexFunc(n.Cells, p.isLinkedTo)].restoreStandIn(p, why)
		}
	}
	return n
}

// insert puts a part's cells above the one with this index, in place of its stand-in.
func (n *Notebook) insert(p *part, at int, copied *carry.Copy) {
	holder := &n.Cells[at]
	link := &holder.links[p.index]
	own, typed := false, false
	for i, c := range n.Cells {
		if !c.Text && c.from == nil && strings.Contains(c.Source, p.name) {
			units := Read(0, c.Source).Units
			own = own || slices.ContainsFunc(units, p.isMethod)
			typed = typed || i != at && slices.ContainsFunc(units, p.isType)
		}
	}
	if own {
		link.note = fmt.Sprintf("This notebook declares methods of `%s` itself, so it does not use %s. Delete them to get your code from there.", p.name, p.File)
		if typed {
			holder.dropStandIn(p)
		}
		return
	}
	cells, why := p.needed(copied)
	if why != "" && copied.Kept { // the reason describes the copy, which the student cannot see
		why = "is not finished"
	}
	if why != "" {
		link.note = p.because(why)
		return
	}
	if copied.Kept {
		link.note = fmt.Sprintf("%s is not finished in this folder, so this notebook keeps and uses the copy of its code that it made earlier.", p.File)
	}
	if copied.Missing {
		link.note = fmt.Sprintf("%s cannot be read in this folder, so this notebook uses the copy of its code that it made earlier.", p.File)
	}
	for i, c := range n.Cells {
		if i == at || p.standsIn(c) { // the student may have pasted it a second time
			n.Cells[i].dropStandIn(p)
		}
	}
	n.Cells = slices.Insert(n.Cells, at, cells...)
}

func (p *part) because(why string) string {
	return nameCells(fmt.Sprintf("%s, because %s %s.", p.without, p.File, strings.TrimSuffix(why, ".")))
}

// replacePart gives a submission the stand-in for an earlier part that does not compile.
func (s *Stubs) replacePart(p *part, why Problem) {
	s.Cells = slices.DeleteFunc(s.Cells, func(c GradedCell) bool { return c.from == p })
	holder := &s.Cells[slices.IndexFunc(s.Cells, func(c GradedCell) bool { return p.isLinkedTo(c.NotebookCell) })]
	holder.restoreStandIn(p, "does not compile. "+why.Sentence())
	s.Notes = append(s.Notes, holder.links[p.index].note)
}

// needed returns the cells of a copy with only the declarations that the part's type needs,
// or says why the copy cannot be used.
func (p *part) needed(copied *carry.Copy) (cells []NotebookCell, why string) {
	switch {
	case len(copied.Cells) == 0 && copied.Missing:
		return nil, "cannot be read in this folder"
	case len(copied.Cells) == 0:
		return nil, "is not finished, or its code has not been copied here yet"
	}
	read := []*Cell{Read(0, ledgerPart.standIn)} // so that the node keeps the methods that it adds to the ledger
	var earlier []NotebookCell
	for _, source := range copied.Cells[:min(len(copied.Cells), lines.MostCarried)] {
		earlier = append(earlier, NotebookCell{Source: source})
	}
	repairCells(earlier)
	for i := range earlier {
		source := earlier[i].Source
		c := Read(lines.CarriedCell(p.label, i+1), source)
		if c.Err != nil && (strings.Contains(source, p.name+") ") || strings.Contains(source, "type "+p.name+" ")) {
			return nil, "does not compile. " + c.Syntax()[0].Sentence()
		}
		if p != ledgerPart { // a ledger in the node's notebook is the stand-in, or was pasted
			isLedgers := slices.ContainsFunc(c.Units, ledgerPart.isType) && !ledgerPart.IsWantedBy([]string{source})
			c.Units = slices.DeleteFunc(c.Units, func(u *Unit) bool {
				return ledgerPart.isType(u) || ledgerPart.isMethod(u) || isLedgers && u.Receiver == ledgerPart.name
			})
		}
		read = append(read, c)
	}
	units, _ := Answer(read, coinPackage, p.name)
	units = slices.DeleteFunc(units, func(u *Unit) bool { return u.Cell == read[0] })
	if why := p.unfinished(units); why != "" {
		return nil, "is not finished: " + why
	}
	for _, c := range read {
		kept := slices.DeleteFunc(slices.Clone(units), func(u *Unit) bool { return u.Cell != c })
		if len(kept) == 0 {
			continue
		}
		source := cellText(kept)
		if slices.ContainsFunc(kept, p.isType) {
			source += fmt.Sprintf("\nvar _ %s = new(%s)", p.contract, p.name)
		}
		cells = append(cells, NotebookCell{ID: fmt.Sprint("carried ", c.Number), Number: c.Number, Source: source, from: p})
	}
	return cells, ""
}

// unfinished says what the student has yet to write in these declarations.
func (p *part) unfinished(units []*Unit) string {
	if !slices.ContainsFunc(units, p.isType) {
		return fmt.Sprintf("it does not declare `%s`", p.name)
	}
	for _, u := range units {
		if hasStub(u.text) {
			return fmt.Sprintf("`%s`, in cell [%d], still contains `%s`", u.title(), u.Cell.Number, carry.Stub)
		}
	}
	for _, method := range p.methods {
		key := p.name + "." + method
		if !slices.ContainsFunc(units, func(u *Unit) bool { return u.key == key }) {
			return fmt.Sprintf("it does not declare `%s`", key)
		}
	}
	return ""
}

// hasStub reports whether code contains a stub outside its comments.
func hasStub(code string) bool {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(code)), []byte(code), nil, 0)
	for {
		at, kind, _ := s.Scan()
		if kind == token.EOF {
			return false
		}
		if strings.HasPrefix(code[min(int(at)-1, len(code)):], carry.Stub) {
			return true
		}
	}
}

// cellText returns a cell with only these of its declarations, on their own lines, and with the imports that they use.
func cellText(units []*Unit) string {
	var imports []string
	var body strings.Builder
	line := 1
	for i, u := range units {
		for _, used := range u.packages {
			if used.Cell != nil {
				imports = append(imports, fmt.Sprintf("import %s %q; ", used.Name, used.Path))
			}
		}
		if i > 0 && u.Line <= line {
			body.WriteString("; ")
		}
		body.WriteString(strings.Repeat("\n", max(u.Line-line, 0)) + u.text)
		line = max(line, u.Line) + strings.Count(u.text, "\n")
	}
	slices.Sort(imports)
	return strings.Join(slices.Compact(imports), "") + body.String()
}

// fault says why a part's cells cannot be compiled with this notebook, if they cannot.
func (n *Notebook) fault(p *part, complain complaints) string {
	if !slices.ContainsFunc(n.Cells, func(c NotebookCell) bool { return c.from == p }) {
		return ""
	}
	var cells []*Cell
	for _, c := range n.Cells {
		if c.from == nil && (c.Text || !strings.Contains(c.Source, ledgerPart.name)) {
			continue
		}
		// The node needs a ledger, which may also be the stand-in or one that is pasted.
		read := Read(c.Number, c.Source)
		if c.from != nil || slices.ContainsFunc(read.Units, ledgerPart.isType) || slices.ContainsFunc(read.Units, ledgerPart.isMethod) {
			cells = append(cells, read)
		}
	}
	units, imports := Answer(cells, coinPackage, p.name)
	code, err := Submission(units, imports, coinPackage)
	if err != nil {
		return "does not compile: " + err.Error()
	}
	if refusal := Inspect(code, coinPackage); refusal != "" {
		return "cannot be graded. " + refusal
	}
	if complain == nil {
		return ""
	}
	first, found := complain(code)
	for _, c := range cells {
		if found && c.Number == first.Cell && lines.PartOf(c.Number) == p.label {
			return "does not compile. " + c.GradedProblem(first.Line, first.Message).Sentence()
		}
	}
	return ""
}

// complaint is the [complaints] of a kernel. It remembers the latest answers, because the
// earlier parts seldom change between two runs.
func (b *Book) complaint(code []byte) (first Problem, found bool) {
	first, known := b.complained[string(code)]
	if !known {
		first, _ = firstComplaint(b.Packages, code)
		if b.complained == nil || len(b.complained) > 2*len(parts) {
			b.complained = map[string]Problem{}
		}
		b.complained[string(code)] = first
	}
	return first, first.Message != ""
}
