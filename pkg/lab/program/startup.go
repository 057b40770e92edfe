package program

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"maps"
	"slices"
	"strconv"
	"sync"
	"time"
)

// A cell's program begins with the initialisers of other cells, and its reader must learn which
// one is slow or has failed. A program in a web page has one thread and cannot time itself, so it
// announces each initialiser on stderr, and the kernel keeps the time.

// AnnounceVariable is the environment variable that turns on the announcements of [Outcome.Announcing].
const AnnounceVariable = "FAULTLINE_ANNOUNCE"

const (
	announcement = "\x00faultline initialiser " // its index and a line break follow

	// Time is counted in ticks, so that a pause of the kernel itself counts as only one.
	startupTick = 100 * time.Millisecond
	slowTicks   = 10
)

// initialiser is a variable's initialiser or an init function.
type initialiser struct {
	name       string // of the first variable, or "init"
	cell, line int    // where that name stands
	own        bool   // it is in the cell that runs
}

func (i initialiser) String() string {
	subject := "The initialiser of `" + i.name + "`"
	if i.name == "init" {
		subject = "The function `init`"
	}
	return nameCells(subject + " in " + Place(i.cell, i.line))
}

// initialisers returns those of a program's units, in the order in which Go runs them.
// It returns nil if no other cell runs code at the program's start.
func (s *state) initialisers(units []*Unit) (list []initialiser) {
	if !slices.ContainsFunc(units, func(u *Unit) bool { return u.initialises() && u.Cell != s.current() }) {
		return nil
	}
	inProgram := setOf(units)
	add := func(name string, at token.Pos) {
		if u := s.typed.unitAt(at); inProgram[u] {
			list = append(list, initialiser{name, u.Cell.Number, s.typed.files.Position(at).Line, u.Cell == s.current()})
		}
	}
	for _, i := range s.typed.info.InitOrder {
		add(i.Lhs[0].Name(), i.Lhs[0].Pos())
	}
	for _, file := range s.typed.syntax {
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && isInit(f) {
				add("init", f.Name.Pos())
			}
		}
	}
	return list
}

func isInit(f *ast.FuncDecl) bool { return f.Recv == nil && f.Name.Name == "init" && f.Body != nil }

// announcer ends an announcing program. A write to a nil file does nothing.
const announcer = `
//line announcer:1
func faultlineOpen() (log *faultlineStart.File) { // the program's children announce nothing
	if faultlineStart.Getenv(%[1]q) != "" {
		faultlineStart.Unsetenv(%[1]q)
		log = faultlineStart.Stderr
	}
	return log
}
func faultlineAfter[T interface{}](*T) *faultlineStart.File { return faultlineLog }
func init() { faultlineLog.%[2]s }
`

// Announcing returns File with the announcements that a [Startup] reads. Every line keeps its number.
//
// No initialiser is rewritten. Go always initialises the first variable that is ready, so one
// at the top of the file that depends only on x comes right after x, and announces what is next.
func (o Outcome) Announcing() []byte {
	if len(o.initialisers) == 0 {
		return o.File
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", o.File, parser.SkipObjectResolution)
	if err != nil {
		return o.File // the compiler reports it
	}
	announce := func(index int) string { return fmt.Sprintf("WriteString(%q)", fmt.Sprint(announcement, index, "\n")) }
	afterImports, sites := initialiserSites(files, file)
	insertions := map[token.Pos]string{file.Name.End(): `; import faultlineStart "os"`}
	insertions[afterImports] += "; var faultlineLog = faultlineOpen(); var _, _ = faultlineLog." + announce(0)
	for index, i := range o.initialisers {
		key := site{i.name, fmt.Sprint(CellPrefix, i.cell), i.line}
		if len(sites[key]) == 0 { // a cell has line directives of its own
			return o.File
		}
		at, name := sites[key][0], i.name
		sites[key] = sites[key][1:]
		if name == "init" {
			insertions[at] = "faultlineLog." + announce(index) + ";"
			continue
		}
		if index == len(o.initialisers)-1 { // the announcer says that all have ended
			break
		}
		if name == "_" {
			insertions[at] = fmt.Sprint("faultline", index)
			name += insertions[at]
		}
		insertions[afterImports] += fmt.Sprintf("; var _, _ = faultlineAfter(&%s).%s", name, announce(index+1))
	}
	text := bytes.Clone(o.File)
	for _, at := range slices.Backward(slices.Sorted(maps.Keys(insertions))) {
		text = slices.Insert(text, int(at-file.FileStart), []byte(insertions[at])...)
	}
	return fmt.Appendf(text, announcer, AnnounceVariable, announce(len(o.initialisers)))
}

// site is a name with the position that the line directives give it.
type site struct {
	name, file string
	line       int
}

// initialiserSites returns where a file's imports end, where each variable's name ends, and where
// each init function's statements begin.
func initialiserSites(files *token.FileSet, file *ast.File) (afterImports token.Pos, sites map[site][]token.Pos) {
	afterImports, sites = file.Name.End(), map[site][]token.Pos{}
	add := func(name *ast.Ident, at token.Pos) {
		p := files.Position(name.Pos())
		key := site{name.Name, p.Filename, p.Line}
		sites[key] = append(sites[key], at)
	}
	for _, d := range file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && isInit(f) {
			add(f.Name, f.Body.Lbrace+1)
		} else if group, ok := d.(*ast.GenDecl); ok && group.Tok == token.IMPORT {
			afterImports = d.End()
		} else if ok && group.Tok == token.VAR {
			for _, spec := range group.Specs {
				for _, name := range spec.(*ast.ValueSpec).Names {
					add(name, name.End())
				}
			}
		}
	}
	return afterImports, sites
}

// Startup follows the initialisers of a running program. It is the program's stderr.
type Startup struct {
	initialisers  []initialiser
	stderr, notes io.Writer
	closed        chan struct{}

	mutex   sync.Mutex
	held    []byte // may be the beginning of an announcement
	current int    // the index that was announced last, or -1
	ticks   int    // since then
}

// Watch returns a Startup that passes all but the announcements on to stderr, and writes a note about
// each slow initialiser of another cell while it still runs. Close it when the program has ended.
func (o Outcome) Watch(stderr, notes io.Writer) *Startup {
	s := &Startup{initialisers: o.initialisers, stderr: stderr, notes: notes, closed: make(chan struct{}), current: -1}
	go func() {
		for s.tick() {
			select {
			case <-s.closed:
				return
			case <-time.After(startupTick):
			}
		}
	}()
	return s
}

// tick counts the time, and reports whether the program is still starting.
func (s *Startup) tick() bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.ticks++
	if i, ok := s.running(); ok && s.ticks == slowTicks {
		fmt.Fprintf(s.notes, "%s is slow, and runs again before this cell. Move slow work below `%%%%`, or into a function that you call.\n", i)
	}
	return !s.isOver()
}

func (s *Startup) isOver() bool { return max(s.current, 0) >= len(s.initialisers) }

// running returns the initialiser that has begun and not ended, if it is another cell's.
func (s *Startup) running() (i initialiser, ok bool) {
	if s.current < 0 || s.isOver() {
		return i, false
	}
	i = s.initialisers[s.current]
	return i, !i.own
}

func (s *Startup) Write(p []byte) (int, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	var passed []byte
	rest := p
	for ; len(rest) > 0 && !s.isOver(); rest = rest[1:] {
		if rest[0] == announcement[0] {
			passed, s.held = append(passed, s.held...), s.held[:0]
		}
		s.held = append(s.held, rest[0])
		number, announces := bytes.CutPrefix(s.held, []byte(announcement))
		if announces && rest[0] == '\n' {
			s.current, _ = strconv.Atoi(string(bytes.TrimSpace(number))) // Announcing has written it
			s.held, s.ticks = s.held[:0], 0
		} else if !announces && !bytes.HasPrefix([]byte(announcement), s.held) {
			passed, s.held = append(passed, s.held...), s.held[:0]
		}
	}
	if passed = append(passed, rest...); len(passed) == 0 {
		return len(p), nil
	}
	_, err := s.stderr.Write(passed)
	return len(p), err
}

// Close stops the clock, and passes on what was held back.
func (s *Startup) Close() {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	close(s.closed)
	if len(s.held) > 0 {
		_, _ = s.stderr.Write(s.held)
	}
}

// Explain returns why a cell has failed, given its error. If the program ended within another cell's
// initialiser, the failure names it, and there is one even if err is nil. A nil Startup returns err.
func (s *Startup) Explain(err error) error {
	if s == nil {
		return err
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	i, ok := s.running()
	if !ok {
		return err
	}
	if err == nil {
		err = Exited("exit status 0")
	}
	f := AsFailure(err)
	f.Text += fmt.Sprintf("\n%s runs before this cell, and did not finish. Fix it, or move it below `%%%%`.", i)
	return f
}
