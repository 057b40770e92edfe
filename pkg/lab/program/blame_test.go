package program_test

import (
	"encoding/json"
	"go/scanner"
	"go/token"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// lessonCells returns the code cells of a lesson, numbered from 1.
func lessonCells(t *testing.T, name string) (cells []program.NotebookCell) {
	text, err := os.ReadFile(committed.Lesson(name + ".ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	var entry any
	if err := json.Unmarshal(text, &entry); err != nil {
		t.Fatal(err)
	}
	for _, c := range program.NotebookOf(entry).Cells {
		if !c.Text {
			c.Number = len(cells) + 1
			cells = append(cells, c)
		}
	}
	return cells
}

// withSlip doubles or deletes one token. It deletes no name, since other cells would be right to miss that.
func withSlip(random *rand.Rand, source string) string {
	file := token.NewFileSet().AddFile("", -1, len(source))
	var s scanner.Scanner
	s.Init(file, []byte(source), nil, 0)
	var tokens [][2]int
	for at, kind, text := s.Scan(); kind != token.EOF; at, kind, text = s.Scan() {
		if text == "" {
			text = kind.String()
		}
		if kind != token.SEMICOLON {
			tokens = append(tokens, [2]int{file.Offset(at), file.Offset(at) + len(text)})
		}
	}
	picked := tokens[random.IntN(len(tokens))]
	if random.IntN(2) == 0 || token.IsIdentifier(source[picked[0]:picked[1]]) {
		return source[:picked[1]] + " " + source[picked[0]:]
	}
	return source[:picked[0]] + " " + source[picked[1]:]
}

// lessonPackages also finds the library's packages by name, as a kernel does.
type lessonPackages struct{ program.Packages }

func (p lessonPackages) Named(name string) []string {
	for _, dir := range []string{name, "lesson/" + name, "chart/" + name} {
		if info, err := os.Stat("../../" + dir); err == nil && info.IsDir() {
			return []string{"github.com/faultline-go/faultline/pkg/" + dir}
		}
	}
	return p.Packages.Named(name)
}

func TestOneSyntaxSlipGivesOneError(t *testing.T) {
	sample.Slow(t)
	seed := sample.Seed(t)
	for _, name := range []string{"09-paxos", "10-raft", "11-pbft", "12-tendermint"} {
		random, cells := rand.New(rand.NewPCG(seed, 0)), lessonCells(t, name)
		problemsOf := func(c program.NotebookCell) []program.Problem {
			book := program.Book{Packages: lessonPackages{packages(t)}}
			return book.Run(program.Run{ID: c.ID, Number: c.Number, Source: c.Source, Notebook: &program.Notebook{Cells: cells}}).Problems
		}
		for slips := 0; slips < sample.Size(50); {
			at := random.IntN(len(cells))
			original := cells[at].Source
			slipped := withSlip(random, original)
			read := program.Read(at+1, slipped)
			if read.Err == nil {
				continue
			}
			slips++
			cells[at].Source = slipped
			syntax := read.Syntax()[0]
			for range 3 {
				c := cells[at+random.IntN(len(cells)-at)]
				problems := problemsOf(c)
				if report := program.Report(c.Number, problems); len(problems) > 1 || len(problems) == 1 && !strings.Contains(report, syntax.Message) {
					t.Errorf("seed %d, %s: after %v in\n%s\ncell %d says\n%s", seed, name, syntax, syntax.Source, c.Number, report)
				}
			}
			cells[at].Source = original
		}
	}
}
