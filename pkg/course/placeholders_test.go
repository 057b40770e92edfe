package course

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/library/steps"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var update = flag.Bool("update", false, "write the table of pkg/internal/library/steps")

const beginSolution = "// BEGIN SOLUTION\n"

var receiver = regexp.MustCompile(`^func \(\w* ?\*?(\w+)\)`)

var sectionHeading = regexp.MustCompile(`(?m)^## (?:Step (\d+))?`)

func solutionOf(t *testing.T, e *exercise.Exercise) *notebook.Notebook {
	n, err := notebook.Read(filepath.Join(rootOf(t), "solutions", e.Name+".ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// nameInSteps returns the name under which package steps lists a declaration.
func nameInSteps(e *exercise.Exercise, declaration string) string {
	name := function.FindStringSubmatch(declaration)[1]
	if r := receiver.FindStringSubmatch(declaration); r != nil && slices.Contains(e.Roles, r[1]) {
		return r[1] + "." + name
	}
	return name
}

func TestStepsAreCurrent(t *testing.T) {
	var table strings.Builder
	for _, e := range withCode() {
		if !*update && e.Added == "" && steps.Of(e.Name) == nil {
			continue // an exercise that was added to a clone need not be in the table
		}
		functions, number, unnamed := "", "0", e.Names()
		for _, c := range solutionOf(t, e).Cells {
			if c.Type != notebook.Code {
				for _, heading := range sectionHeading.FindAllStringSubmatch(c.Source, -1) {
					number = cmp.Or(heading[1], "0")
				}
				continue
			}
			for _, f := range function.FindAllString(c.Source, -1) {
				if strings.Contains(f, beginSolution) {
					functions += " " + nameInSteps(e, f)
				}
			}
			if g, _ := c.Grading(); g == nil || !g.Grade {
				continue
			}
			isElsewhere := func(name string) bool { return !strings.Contains(c.Source, strconv.Quote(name)) }
			checks := slices.DeleteFunc(slices.Clone(unnamed), isElsewhere)
			if len(checks) == 0 { // the cell runs all of them
				checks = slices.Clone(unnamed)
			}
			unnamed = slices.DeleteFunc(unnamed, func(name string) bool { return slices.Contains(checks, name) })
			fmt.Fprintf(&table, "%s: %s:%s: %s\n", e.Name, strings.Join(checks, " "), functions, number)
			functions = ""
		}
		if len(unnamed) > 0 {
			t.Errorf("%s has no cell for the checks %v", e.Name, unnamed)
		}
	}
	const path = "../internal/library/steps/steps.txt"
	if *update {
		if err := os.WriteFile(path, []byte(table.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if stored, err := os.ReadFile(path); err != nil || string(stored) != table.String() {
		t.Errorf("the table of steps is out of date (%v): run go test ./pkg/course -run StepsAreCurrent -update", err)
	}
}

// switchable returns a solution whose functions are placeholders while the variable UNWRITTEN has their names.
func switchable(t *testing.T, e *exercise.Exercise) submitted {
	n := solutionOf(t, e)
	for _, c := range n.CodeCells() {
		c.Source = function.ReplaceAllStringFunc(c.Source, func(f string) string {
			return strings.ReplaceAll(f, beginSolution, "// SWITCH "+nameInSteps(e, f)+"\n")
		})
	}
	source, err := verdict.Extract(n, e)
	if err != nil {
		t.Fatal(err)
	}
	code := regexp.MustCompile(`// SWITCH (.*)`).ReplaceAllString(string(source.Code),
		`if testStrings.Contains(testOS.Getenv("UNWRITTEN"), " $1 ") { panic("not implemented") }`)
	code = strings.Replace(code, "package main", `package main; import (testOS "os"; testStrings "strings")`, 1)
	return submitted{e.Name, e, []byte(code)}
}

// failEachStage is for runNatively. It makes every run fail at its end, as if the student had a bug,
// and returns the cards of a check cell for each stage. A stage lists its unwritten functions, and then its checks.
const failEachStage = `failing := *e
failing.Checks = nil
for _, c := range e.Checks {
	run := c.Run
	c.Run = func(s exercise.Submission, seed uint64, record bool) exercise.Outcome {
		run(s, seed, record)
		return exercise.Outcome{Message: "It failed."}
	}
	failing.Checks = append(failing.Checks, c)
}
var cards []string
for _, stage := range (%#v)[e.Name] {
	os.Setenv("UNWRITTEN", stage[0])
	card := ""
	for _, r := range failing.Try(s, exercise.Options{Only: stage[1:]}).Results {
		card += r.Happened + "\n"
	}
	cards = append(cards, card)
}
return cards`

var (
	blamed      = regexp.MustCompile(`(?:The run reached panic\(.*?\) in|Not written yet:) (.*?)\. |(\w+) is not implemented yet`)
	calledEarly = regexp.MustCompile(`Your function (\w+) calls (\w+),`)
)

// withoutRole returns "vote" for "Server.vote" and "Server's vote".
func withoutRole(name string) string { return name[strings.LastIndexAny(name, ". ")+1:] }

// namedIn returns the placeholders that cards name.
func namedIn(cards string) (names []string) {
	for _, m := range blamed.FindAllStringSubmatch(cards, -1) {
		for name := range strings.SplitSeq(m[1]+m[2], ", ") {
			names = append(names, withoutRole(name))
		}
	}
	for _, m := range calledEarly.FindAllStringSubmatch(cards, -1) {
		names = append(names, m[2])
	}
	return names
}

// stage is a half-finished solution, and the placeholders that the cards of its step may name.
type stage struct {
	unwritten, checks, culprits []string
	isReached                   bool // the checks are known to reach a culprit
}

// stagesOf returns each step with the later ones unwritten. Our solution calls some later functions,
// although a student adds those calls only in the later step. A card may name one of them if it is
// unwritten. If they work, a card must name nothing, or only the function that the step itself lacks.
func stagesOf(t *testing.T, e *exercise.Exercise) (stages []stage) {
	code := map[string]string{}
	for _, c := range solutionOf(t, e).CodeCells() {
		for _, f := range function.FindAllString(c.Source, -1) {
			code[nameInSteps(e, f)] = f
		}
	}
	var later []string
	for _, step := range steps.Of(e.Name) {
		later = append(later, step.Functions...)
	}
	written := ""
	for _, step := range steps.Of(e.Name) {
		later = later[len(step.Functions):]
		for _, name := range step.Functions {
			_, body, _ := strings.Cut(code[name], "\n")
			written += body
		}
		var called, uncalled []string
		reachable := written
		for _, name := range later {
			if regexp.MustCompile(`\b` + withoutRole(name) + `\(`).MatchString(reachable) {
				called = append(called, withoutRole(name))
				reachable += code[name]
			} else {
				uncalled = append(uncalled, name)
			}
		}
		stages = append(stages, stage{uncalled, step.Checks, nil, false})
		if len(called) > 0 {
			stages = append(stages, stage{later, step.Checks, called, e.Name == "10a-raft-election"})
		}
		for _, name := range step.Functions {
			checks := step.Checks
			if e.Name == "10c-raft-recovery" && name == "Server.offer" {
				checks = []string{"lagging"} // the step has two check cells, and the first tests only the follower
			}
			stages = append(stages, stage{append(slices.Clone(uncalled), name), checks, []string{withoutRole(name)}, true})
		}
	}
	return stages
}

func TestCardsBlameOnlyPlaceholdersThatCanBeTheCause(t *testing.T) {
	sample.Slow(t)
	var list []submitted
	orders := map[string][][]string{}
	for _, e := range withCode() {
		list = append(list, switchable(t, e))
		for _, s := range stagesOf(t, e) {
			orders[e.Name] = append(orders[e.Name], append([]string{" " + strings.Join(s.unwritten, " ") + " "}, s.checks...))
		}
	}
	cards := runNatively[[]string](t, list, fmt.Sprintf(failEachStage, orders))
	for _, e := range withCode() {
		for i, s := range stagesOf(t, e) {
			names := namedIn(cards[e.Name][i])
			isInnocent := func(name string) bool { return !slices.Contains(s.culprits, name) }
			if slices.ContainsFunc(names, isInnocent) || len(names) == 0 && s.isReached {
				t.Errorf("%s without %v: the cards of %v should name %v:\n%s", e.Name, s.unwritten, s.checks, s.culprits, cards[e.Name][i])
			}
		}
	}
}

// halfFinished writes a notebook that has the solution, with replacements, up to the cell of a check.
func halfFinished(t *testing.T, e *exercise.Exercise, check string, replacements []string) (path string) {
	n := solutionOf(t, e)
	blank, err := release.Generate(n, e)
	if err != nil {
		t.Fatal(err)
	}
	end := slices.IndexFunc(n.Cells, func(c *notebook.Cell) bool {
		return strings.Contains(c.Source, ".Check(") && strings.Contains(c.Source, strconv.Quote(check))
	})
	for pair := range slices.Chunk(replacements, 2) {
		i := slices.IndexFunc(n.Cells[:end], func(c *notebook.Cell) bool { return strings.Contains(c.Source, pair[0]) })
		if i < 0 {
			t.Fatalf("the solution does not contain %q", pair[0])
		}
		n.Cells[i].Source = strings.Replace(n.Cells[i].Source, pair[0], pair[1], 1)
	}
	copy(n.Cells[end:], blank.Cells[end:])
	path = filepath.Join(t.TempDir(), e.Name+".ipynb")
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestTheGraderBlamesOnlyPlaceholdersThatCanBeTheCause(t *testing.T) {
	sample.Slow(t)
	g, err := verdict.Open(t.Context(), "../..", Exercises)
	if err != nil {
		t.Fatal(err)
	}
	remark := regexp.MustCompile(`(The run reached|Not written yet|Your function \w+ calls).*`)
	for _, c := range []struct {
		name, exercise, check string
		replacements          []string
		want                  string
	}{
		{"the vote is not recorded", "10a", "votes", []string{" && s.upToDate(m)", "", "s.save(env)", "", "s.VotedFor = from", ""}, ""},
		{"two prevotes in a round", "12a", "prevote", []string{"v.Prevoted = m.Round\n\tv.save(env)", ""}, ""},
		{"a payment is tried on the tip's state", "20b", "pool", []string{"n.ledger.Pay(n.pending, p)", "n.ledger.Pay(n.blocks[n.tip].State, p)"}, ""},
		{"a later step is called", "10a", "votes", []string{" && s.upToDate(m)", ""},
			"Your function vote calls save, which belongs to a later step and is not written yet. If any code comes after that call, it is skipped."},
		{"an earlier step is unwritten", "10a", "log", []string{"s.save(env)", "", "if term <= s.Term {", "panic(\"not implemented\")\nif term <= s.Term {"},
			`The run reached panic("not implemented") in notice. This placeholder may be the cause, so replace it first.`},
	} {
		t.Run(c.name, func(t *testing.T) {
			e, err := exercise.Find(Exercises, c.exercise)
			if err != nil {
				t.Fatal(err)
			}
			path := halfFinished(t, e, c.check, c.replacements)
			reports, err := g.Grade(t.Context(), []collect.Submission{{Name: path, Path: path}})
			if err != nil || reports[0].Error != "" {
				t.Fatal(err, reports)
			}
			got := reports[0].Checks[slices.Index(e.Names(), c.check)]
			if got.Passed || got.Seed == 0 || remark.FindString(got.Happened) != c.want {
				t.Errorf("the card says %q, want a failed run with the remark %q", got.Message, c.want)
			}
		})
	}
}
