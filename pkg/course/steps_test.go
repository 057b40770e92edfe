package course

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var (
	function = regexp.MustCompile(`(?ms)^func (?:\(.*?\) )?(\w+)(?:[^\n]*\}$|.*?^\})`)
	heading  = regexp.MustCompile(`(?m)^## .*`)
	writing  = regexp.MustCompile("\\b(?:[Ww]rite|[Cc]omplete) `(\\w+)`")
)

// section is the part of a notebook from one second-level heading to the next.
type section struct {
	heading, text string
	checks        string   // the code of its check cells
	stubs         []string // the functions that the student writes in it
	unchecked     bool     // no check stands below its last stub
}

func (s *section) isStep() bool { return strings.HasPrefix(s.heading, "## Step") }

func sectionsOf(n *notebook.Notebook) []*section {
	list := []*section{{heading: "the introduction"}}
	for _, c := range n.Cells {
		if h := heading.FindString(c.Source); h != "" && c.Type == notebook.Markdown {
			list = append(list, &section{heading: h})
		}
		s := list[len(list)-1]
		switch g, _ := c.Grading(); {
		case c.Type == notebook.Markdown:
			s.text += c.Source + "\n"
		case g != nil && g.Grade:
			s.unchecked = false
			s.checks += c.Source
		default:
			for _, f := range function.FindAllStringSubmatch(c.Source, -1) {
				if strings.Contains(f[0], "BEGIN SOLUTION\n") {
					s.stubs, s.unchecked = append(s.stubs, f[1]), true
				}
			}
		}
	}
	return list
}

// misplaced describes each function that does not stand between its step's text and a check.
func misplaced(n *notebook.Notebook) (problems []string) {
	sections := sectionsOf(n)
	for len(sections) > 1 && !sections[len(sections)-1].isStep() { // what follows the steps is not graded
		sections = sections[:len(sections)-1]
	}
	for i, s := range sections {
		say := func(format string, args ...any) {
			problems = append(problems, s.heading+": "+fmt.Sprintf(format, args...))
		}
		if len(s.stubs) > 0 && !s.isStep() {
			say("it is not a step, but has the stubs %v", s.stubs)
		}
		if s.unchecked {
			say("no check follows its last stub")
		}
		for _, name := range s.stubs {
			if !strings.Contains(s.text, "`"+name+"`") {
				say("its text does not name `%s`", name)
			}
		}
		for _, asked := range writing.FindAllStringSubmatch(s.text, -1) {
			has := func(s *section) bool { return slices.Contains(s.stubs, asked[1]) }
			if !has(s) && slices.ContainsFunc(sections[:i], has) {
				say("it asks for `%s`, whose stub is further up", asked[1])
			}
		}
	}
	return problems
}

func TestEachFunctionStandsUnderItsStep(t *testing.T) {
	for _, e := range withCode() {
		n, err := notebook.Read(filepath.Join("..", "..", "solutions", e.Name+".ipynb"))
		if err != nil {
			t.Fatal(err)
		}
		if !slices.ContainsFunc(sectionsOf(n), func(s *section) bool { return len(s.stubs) > 0 }) {
			t.Errorf("%s has no stub", e.Name)
		}
		for _, problem := range misplaced(n) {
			t.Errorf("%s, %s", e.Name, problem)
		}
	}
}
