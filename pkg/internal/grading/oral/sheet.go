package oral

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/oral/witness"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
)

// Sheet is what one student is asked, with the answers.
type Sheet struct {
	// Code holds the quoted declarations. Line numbers count through all of them from 1.
	Code      [][]Line
	Constants []Fact
	Questions []Question
	// Problem says why there are fewer than three questions.
	Problem string
	// Digests says that names such as #1 stand for long strings.
	Digests bool
}

// Line is a quoted line.
type Line struct {
	Number int
	Text   string
	Marked bool
}

// roomForCode is how many lines fit on the front of a sheet.
const roomForCode = 120

// sheet quotes the code for the questions, and gives them its line numbers.
func (s *source) sheet(drafts []*draft) (sheet Sheet) {
	var ran []int
	marked := 0
	for _, d := range drafts {
		marked = max(marked, d.Line)
		for _, e := range d.versions {
			ran = append(ran, e.ran...)
		}
	}
	// Functions that could have been called are quoted as far as there is room, or the
	// choice of functions would reveal the branches taken.
	quoted := s.needed(ran)
	for i := 0; i < len(quoted); i++ {
		for _, d := range quoted[i].uses {
			if more := s.needed(append(slices.Clone(ran), d.first)); !slices.Contains(quoted, d) && s.size(more) <= roomForCode {
				ran, quoted = append(ran, d.first), more
			}
		}
	}
	slices.SortFunc(quoted, func(a, b *declaration) int { return cmp.Compare(a.first, b.first) })
	numbers, constants := map[int]int{}, map[string]string{}
	for _, d := range quoted {
		var block []Line
		for line := d.first; line <= d.last; line++ {
			if s.lines[line] != "" {
				numbers[line] = len(numbers) + 1
				block = append(block, Line{numbers[line], sandbox.Shown(strings.ReplaceAll(s.lines[line], "\t", "  ")), line == marked})
			}
		}
		sheet.Code = append(sheet.Code, block)
		maps.Copy(constants, d.constants)
	}
	for _, name := range slices.Sorted(maps.Keys(constants)) {
		sheet.Constants = append(sheet.Constants, Fact{name, constants[name]})
	}
	for _, d := range drafts {
		q := d.Question
		q.State, q.Givens, q.Parts = s.readable(d, q.State), s.readable(d, q.Givens), slices.Clone(q.Parts) // nameDigests changes them
		q.Line, q.Ran, q.Calls = numbers[d.Line], nil, nil
		for _, line := range d.Ran {
			q.Ran = append(q.Ran, numbers[line])
		}
		for _, call := range d.Calls {
			q.Calls = append(q.Calls, Lines{numbers[call.First], numbers[call.Last]})
		}
		q.Becomes, q.Failure = sandbox.Shown(q.Becomes), sandbox.Shown(q.Failure)
		sheet.Questions = append(sheet.Questions, q)
	}
	sheet.nameDigests()
	return sheet
}

// nameDigests replaces the digests of long strings by #1, #2 and so on.
func (s *Sheet) nameDigests() {
	names := map[string]string{}
	rename := func(text *string) {
		*text = digest.ReplaceAllStringFunc(*text, func(long string) string {
			if names[long] == "" {
				names[long] = "#" + strconv.Itoa(len(names)+1)
			}
			return names[long]
		})
	}
	renameAll := func(facts []Fact) {
		for i := range facts {
			rename(&facts[i].Value)
		}
	}
	renameAll(s.Constants)
	for i := range s.Questions {
		q := &s.Questions[i]
		renameAll(q.State)
		rename(&q.Trigger)
		renameAll(q.Givens)
		for j := range q.Parts {
			rename(&q.Parts[j].Answer)
			rename(&q.Parts[j].Changed)
		}
	}
	s.Digests = len(names) > 0
}

// Pruned reports whether fields are left out of any value.
func (s Sheet) Pruned() bool {
	return slices.ContainsFunc(s.Questions, func(q Question) bool { return strings.Contains(q.text(), witness.Hidden) })
}
