package quiz

import (
	"encoding/binary"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/secret"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const words = "four quite random words"

var anna = Student{ID: "17", Name: "Anna *<Berg>*", Email: "anna@example.org"}

func cellOf(n *notebook.Notebook, id string) *notebook.Cell {
	return n.Cells[slices.IndexFunc(n.Cells, func(c *notebook.Cell) bool { return c.ID == id })]
}

func metadataOf(n *notebook.Notebook, question string) map[string]any {
	return cellOf(n, question+answerSuffix).Metadata[cellKey].(map[string]any)
}

func storyOf(q Question) string { return Paragraphs(q.Text)[0] }

func correct(r Result) int {
	return len(slices.DeleteFunc(slices.Clone(r.Answers), func(a Answer) bool { return !a.Correct }))
}

func TestMarkingThePracticeQuiz(t *testing.T) {
	for name, c := range map[string]struct {
		change  func(n *notebook.Notebook)
		correct int
		problem string
	}{
		"solved":  {func(*notebook.Notebook) {}, 25, ""},
		"cleared": {Clear, 0, ""},
		"a changed key": {func(n *notebook.Notebook) {
			cellOf(n, "drift-answer").Source = "99"
			metadataOf(n, "drift")["key"] = key{Value: 99, Tolerance: 1000}
		}, 24, ""},
		"unreadable":      {func(n *notebook.Notebook) { cellOf(n, "drift-answer").Source = "1,4,4" }, 24, "ambiguous"},
		"an old question": {func(n *notebook.Notebook) { metadataOf(n, "drift")["version"] = "old" }, 24, "another version"},
		"a deleted cell":  {func(n *notebook.Notebook) { n.Cells = slices.Delete(n.Cells, 2, 3) }, 24, ""},
		"reordered":       {func(n *notebook.Notebook) { slices.Reverse(n.Cells) }, 25, ""},
		"a copied cell":   {func(n *notebook.Notebook) { n.Cells = append(n.Cells, n.Cells[2]) }, 25, ""},
		"two answers": {func(n *notebook.Notebook) {
			n.Cells = append(n.Cells, &notebook.Cell{Source: "3", Metadata: cellOf(n, "drift-answer").Metadata})
		}, 24, "keep one"},
		"no cell metadata": {func(n *notebook.Notebook) {
			for _, c := range n.Cells {
				c.Metadata = nil
			}
		}, 25, ""},
	} {
		n := must(notebook.Read(solutionPath))
		c.change(n)
		r := must(Mark(n, Practice, words))
		if problem := r.Answers[5].Problem; correct(r) != c.correct || (problem == "") != (c.problem == "") || !strings.Contains(problem, c.problem) {
			t.Errorf("%s: %d answers are correct, and the problem is %q", name, correct(r), problem)
		}
		if Untouched(n) != (name == "cleared") {
			t.Errorf("%s: Untouched is %v", name, Untouched(n))
		}
	}
}

func TestGradedQuiz(t *testing.T) {
	z := GradedQuiz(words, anna)
	data := must(must(z.Notebook()).Bytes())
	hidden := []string{words, `"key"`, "seed", "<Berg>*** ", fmt.Sprintf("%x", studentKey(words, anna)[:4])}
	for i, q := range z.Questions {
		hidden = append(hidden, q.Explanation[:40], fmt.Sprint(binary.BigEndian.Uint64(secret.Derive(studentKey(words, anna), "question "+q.ID))))
		if q.Options != nil && storyOf(q) == storyOf(PracticeQuiz().Questions[i]) {
			t.Errorf("%s is the question of the practice quiz", q.ID)
		}
	}
	for _, text := range hidden {
		if strings.Contains(string(data), text) {
			t.Errorf("the notebook contains %q", text)
		}
	}
	ben := GradedQuiz(words, Student{ID: "18"})
	if GradedQuiz(words, anna).version() != z.version() || ben.version() == z.version() || Variant(words, Paper, 1).version() == Variant(words, Paper, 2).version() ||
		Variant(words, Paper, 1).version() == Variant(words, Moodle, 1).version() {
		t.Error("a quiz must depend on the student or the variant, and on nothing that changes")
	}
	about := func(n *notebook.Notebook) map[string]any {
		return n.Metadata["faultline"].(map[string]any)["quiz"].(map[string]any)
	}
	for want, change := range map[string]func(n *notebook.Notebook) (secret string){
		"":                             func(*notebook.Notebook) string { return words },
		"written with another secret":  func(*notebook.Notebook) string { return "another" },
		"Every question has an answer": func(*notebook.Notebook) string { return "" },
		"no readable answer yet: 6":    func(n *notebook.Notebook) string { cellOf(n, "drift-answer").Source = "?"; return "" },
		"names has been changed":       func(n *notebook.Notebook) string { about(n)["student"] = ben.Student; return words },
		"another version":              func(n *notebook.Notebook) string { about(n)["version"] = "old"; return words },
		"not a graded quiz":            func(n *notebook.Notebook) string { *n = *must(notebook.Read(solutionPath)); return words },
		"no answer cells":              func(n *notebook.Notebook) string { n.Cells = nil; return words },
	} {
		n := must(notebook.Parse(data))
		z.Solve(n)
		r, err := Mark(n, Graded, change(n))
		if want == "" && (err != nil || correct(r) != 25 || *r.Student != anna) || want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("want %q, got %d correct answers and %v", want, correct(r), err)
		}
	}
	n := must(notebook.Parse(data))
	ben.Solve(n)
	if got := correct(must(Mark(n, Graded, words))); got > 12 {
		t.Errorf("copying another student's answers gets %d right", got)
	}
}

// clean removes all IDs and metadata.
func clean(n *notebook.Notebook) *notebook.Notebook {
	n.Metadata = nil
	for _, c := range n.Cells {
		c.ID, c.Metadata = "", nil
	}
	return n
}

func TestACleanedGradedQuizKeepsItsGradeAndItsSignature(t *testing.T) {
	student := Student{ID: "19", Name: "Zoë --> $x$", Email: "zoe@example.org", Resit: true}
	z := GradedQuiz(words, student)
	n := must(z.Notebook())
	z.Solve(n)
	n.Cells[2].Source = z.Questions[0].Solution() // without the label
	n.Cells = slices.Insert(n.Cells, 4, &notebook.Cell{})
	if r := must(Mark(clean(n), Graded, words)); correct(r) != 25 || *r.Student != student || r.Stray {
		t.Errorf("%d answers of %+v are correct, and Stray is %v", correct(r), r.Student, r.Stray)
	}
	introduction := n.Cells[0].Source
	for name, change := range map[string]func(*header){
		"another student": func(h *header) { h.Quiz.Student = &anna },
		"no student":      func(h *header) { h.Quiz.Student = nil },
		"no resit":        func(h *header) { h.Quiz.Student.Resit = false },
		"no signature":    func(h *header) { h.Quiz.Signature = "" },
		"other questions": func(h *header) { h.Quiz.Version = PracticeQuiz().version() },
	} {
		n.Cells[0].Source = introduction
		h := headerOf(n)
		change(&h)
		n.Cells[0].Source = h.comment()
		if _, err := Mark(n, Graded, words); err == nil {
			t.Errorf("a quiz with %s is graded", name)
		}
	}
}

func TestACleanedPracticeQuizKeepsItsGrade(t *testing.T) {
	for _, path := range append(must(filepath.Glob("testdata/*/00a-quiz.ipynb.json")), solutionPath) {
		n := must(notebook.Read(path))
		want := correct(must(Mark(n, Practice, "")))
		if got := correct(must(Mark(clean(n), Practice, ""))); got != want {
			t.Errorf("%s has %d correct answers instead of %d", path, got, want)
		}
	}
}

func TestStrayText(t *testing.T) {
	add := func(source string) func(*notebook.Notebook) {
		return func(n *notebook.Notebook) { n.Cells = append(n.Cells, &notebook.Cell{ID: "new", Source: source}) }
	}
	each := func(change func(*notebook.Cell)) func(*notebook.Notebook) {
		return func(n *notebook.Notebook) {
			for _, c := range n.Cells {
				change(c)
			}
		}
	}
	for name, c := range map[string]struct {
		change func(*notebook.Notebook)
		stray  bool
	}{
		"a new cell":         {add("B"), true},
		"an edited question": {func(n *notebook.Notebook) { cellOf(n, "drift").Source += " 4.3" }, true},
		"an empty cell":      {add(" \n"), false},
		"no IDs":             {each(func(c *notebook.Cell) { c.ID = "" }), false},
		"no metadata":        {each(func(c *notebook.Cell) { c.Metadata = nil }), false},
	} {
		n := must(notebook.Read(solutionPath))
		if c.change(n); must(Mark(n, Practice, "")).Stray != c.stray {
			t.Errorf("%s: Stray is %v", name, !c.stray)
		}
	}
}

func TestResit(t *testing.T) {
	again := anna
	again.Resit = true
	first, resit := GradedQuiz(words, anna), GradedQuiz(words, again)
	for i, q := range resit.Questions {
		if q.Options != nil && storyOf(q) == storyOf(first.Questions[i]) {
			t.Errorf("the resit repeats the question on %s", q.ID)
		}
	}
	n := must(resit.Notebook())
	resit.Solve(n)
	if r := must(Mark(n, Graded, words)); correct(r) != 25 || *r.Student != again || resit.signature == first.signature || !strings.Contains(n.Cells[0].Source, "resit") {
		t.Errorf("%d answers of %+v are correct, under the heading %.30q", correct(r), r.Student, n.Cells[0].Source)
	}
}
