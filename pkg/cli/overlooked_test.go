//go:build !windows

package cli

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestAHiddenCopyInTheHandOutIsNamed(t *testing.T) {
	o := ringClass(t)
	const (
		checkpoint = "exercises/.ipynb_checkpoints/02b-ring-election-checkpoint.ipynb"
		backup     = ".faultline/backup/02b-ring-election-20261103-120000.ipynb"
	)
	o.write("out/handout/"+checkpoint, o.read(o.path("out/handout/"+ringExercise))) // as after opening the notebook
	for _, name := range []string{".git/HEAD", ".faultline/venv/example.ipynb", ".faultline/progress.json", "exercises/.DS_Store"} {
		o.write("out/handout/"+name, "{}")
	}
	o.run(0, "class @")
	o.lacks(o.read(o.path("out/class.html")), "were added or changed in")

	solved := o.read(o.path("in/02b/Ann Berg/ring.ipynb"))
	o.write("out/handout/"+checkpoint, solved)
	o.write("out/handout/"+backup, solved)
	o.run(0, "class @")
	o.has(o.read(o.path("out/class.html")), "were added or changed in", checkpoint, backup)
}

func TestAnAnswerInACodeCellWaitsForItsMark(t *testing.T) {
	o := ringClass(t)
	o.write("course.yaml", "timezone: UTC\nexercises: {02b: {points: 13, written: 3}}\n")
	o.write("roster.csv", "ID,Name\nann,Ann Berg\nben,Ben Lund\ncem,Cem Aydin\ndora,Dora Novak\n")
	o.remove("in/00a/Ann Berg/00a-quiz.ipynb")
	o.remove("by-hand.csv")
	const prose = "Each vote stops at a higher rank."
	handIn := func(name string, change func(answer, last *notebook.Cell)) {
		n, err := notebook.Read(o.path("in/02b/Ann Berg/ring.ipynb"))
		if err != nil {
			t.Fatal(err)
		}
		last := &notebook.Cell{Type: notebook.Code, ID: "new"}
		n.Cells[len(n.Cells)-1] = last
		change(n.Cells[2], last)
		data, _ := n.Bytes()
		o.write("in/02b/"+name+"/ring.ipynb", string(data))
	}
	handIn("Ben Lund", func(_, last *notebook.Cell) { last.Source = prose })
	handIn("Cem Aydin", func(answer, _ *notebook.Cell) { answer.Source += "\n\n// " + prose })
	handIn("Dora Novak", func(answer, _ *notebook.Cell) { answer.Source = "// " + prose + "\n" + answer.Source })
	o.decides(0, "Ann Berg, Ben Lund, Cem Aydin: 02b is unknown until the written answer is marked")
	o.hasGrades("|||6")
	if answers := o.read(o.path("out/answers/02b-ring-election.txt")); strings.Count(answers, prose) != 2 {
		t.Errorf("the answers are:\n%s", answers)
	}
	o.write("by-hand.csv", strings.ReplaceAll(o.read(o.path("by-hand.csv")), "-of-3,,", "-of-3,2,"))
	o.decides(0)
	o.hasGrades("8|8|8|6")
}
