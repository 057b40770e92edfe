package grading

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const (
	detector     = "02a-failure-detector"
	warmUpScript = "type Pinger struct{}\n\nnb.Card(warmup.Check(new(Pinger), \"stop\"))\n"
)

// twoExercises has a class in which the warm-up and 02a have closed, and Ada has solved both. 04b is not assigned.
func twoExercises(t *testing.T) *school {
	old := exercises
	t.Cleanup(func() { exercises = old })
	one := func(name, pkg, role string) *exercise.Exercise {
		return &exercise.Exercise{Name: name, Package: "x/" + pkg, Roles: []string{role}, Checks: []exercise.Check{{Name: "all", Points: 10}}}
	}
	exercises = []*exercise.Exercise{one(warmUp, "warmup", "Pinger"), one(detector, "detector", "Monitor"), one("04b-lamport-clock", "lamport", "Clock")}
	s := newSchool(t, false)
	s.pupils = s.pupils[:2]
	s.saveRoster()
	s.write("course.yaml", "timezone: UTC\nexercises:\n  00c: {closes: 2025-11-08, collected: 2025-11-20, punctual: true}\n  02a: {closes: 2025-11-15, collected: 2025-11-20, punctual: true}\n")
	s.write(".sources/"+layout.Blank+"/"+detector+".ipynb", earning(0))
	s.write("in/00c/Ada Alder/"+warmUp+".ipynb", earning(10))
	s.write("in/02a/Ada Alder/"+detector+".ipynb", earning(10))
	return s
}

// bo runs the class, and returns Bo's two grades and the decisions about files.
func (s *school) bo() (grades string, decisions []string) {
	s.run()
	rows := s.rows("out/grades.csv")
	grades = rows[2][slices.Index(rows[0], warmUp)] + "|" + rows[2][slices.Index(rows[0], detector)]
	return grades, s.summary.Decisions
}

func backupOf(names ...string) string {
	var files []string
	for _, name := range names {
		files = append(files, `{"path": "exercises/`+name+`.ipynb", "content": `+earning(7)+`}`)
	}
	return `{"faultline_work": 1, "files": [` + strings.Join(files, ", ") + `]}`
}

func notebookWith(text string) string {
	return strings.Replace(earning(0), `"0"`, strconv.Quote(text), 1)
}

// answer returns a notebook that says which exercise it is.
func answer(name string, score int) string {
	return strings.Replace(earning(score), `"metadata": {}`, `"metadata": {"faultline": {"exercise": "`+name+`"}}`, 1)
}

var lesson = notebookWith("# 02 · Partial failures\n\ntype Monitor struct{}")

func zipOf(t testing.TB, files ...string) string {
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	for file := range slices.Chunk(files, 2) {
		w, err := archive.Create(file[0])
		if err == nil {
			_, err = io.WriteString(w, file[1])
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return data.String()
}

func TestWrongFiles(t *testing.T) {
	const first, second, good = "00c/Bo Birch/", "02a/Bo Birch/", "00c/Bo Birch/" + warmUp + ".ipynb"
	const once, again = "00c/Lab_s2_attempt_2025-11-01-10-00-00_", "00c/Lab_s2_attempt_2025-11-02-10-00-00_"
	for _, c := range []struct {
		name             string
		files            []string // paths in the folder in, and texts
		grades, decision string
	}{
		{"README", []string{good, earning(7), first + "notes/README.md", warmUpScript}, "7|0", ""},
		{"PDF aside", []string{good, earning(7), first + "report/00c.pdf", "%PDF"}, "7|0", ""},
		{"script beside", []string{good, earning(7), first + "00c.go", warmUpScript}, "7|0", ""},
		{"the course's picture", []string{good, earning(7), first + "pictures/02a.svg", "<svg/>"}, "7|0", ""},
		{"lesson", []string{good, earning(7), first + "notebooks/02-partial-failures.ipynb", lesson}, "7|0", ""},
		{"a better backup", []string{good, earning(3), first + "work.json", backupOf(warmUp, "04b-lamport-clock")}, "7|0", ""},
		{"backup beside the next exercise", []string{good, earning(3), second + "02a.ipynb", earning(9), second + "work.json", backupOf(warmUp, detector)}, "3|9", ""},
		{"other endings", []string{first + "00c-warm-up.json", earning(7), second + "homework", answer(detector, 5)}, "7|5", ""},
		{"a zip without an ending", []string{second + "homework2", zipOf(t, "02a.ipynb", earning(5))}, "0|5", ""},
		{"a file named after its student", []string{"02a/02a Bo Birch (1).ipynb", earning(5)}, "0|5", ""},
		{"a pasted answer", []string{second + "mine.ipynb", strings.Replace(earning(5), "}]}", `}, {"cell_type": "code", "metadata": {}, "source": "type Monitor struct{}"}]}`, 1)}, "0|5", ""},
		{"a forged name", []string{first + "Ada Alder_1_assignsubmission_file/00c.ipynb", earning(7)}, "7|0", ""},
		{"PDF instead", []string{good, earning(7), second + "homework.pdf", "%PDF"}, "7|", "only homework.pdf"},
		{"last week's notebook instead", []string{good, earning(7), second + "00c.ipynb", earning(9)}, "7|", "only 00c.ipynb"},
		{"only in another week's backup", []string{good, earning(7), first + "work.json", backupOf(warmUp, detector)}, "7|", "does not count there"},
		{"script instead", []string{first + "main.go", warmUpScript}, "|0", "File → Download"},
		{"scratch instead", []string{first + "Untitled.ipynb", notebookWith("fmt.Println(1)")}, "|0", "does not say which exercise"},
		{"lesson instead", []string{second + "lesson.ipynb", lesson}, "0|", "seems to be a lesson"},
		{"a notebook after a PDF", []string{once + "a.pdf", "%PDF", again + "00c.ipynb", earning(3)}, "3|0", ""},
		{"resubmitted as a script", []string{once + "00c.ipynb", earning(3), again + "00c.go", warmUpScript}, "|0", "a script"},
		{"a closed archive", []string{good, earning(3), first + "final.7z", "7z"}, "|0", "cannot be opened"},
		{"a damaged notebook", []string{good, earning(3), first + "final.ipynb", earning(10)[:60]}, "|0", "cut short"},
		{"a damaged notebook beside full points", []string{good, earning(10), first + "final.ipynb", "{"}, "10|0", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := twoExercises(t)
			for file := range slices.Chunk(c.files, 2) {
				s.write("in/"+file[0], file[1])
			}
			grades, decisions := s.bo()
			isExpected := c.decision == "" && len(decisions) == 0 || c.decision != "" && len(decisions) == 1 && strings.Contains(decisions[0], c.decision)
			if grades != c.grades || !isExpected {
				t.Errorf("the grades are %q, not %q, with the decisions %q", grades, c.grades, decisions)
			}
		})
	}
}

// TestTheRuleOnWrongFiles hands in random files for two assignments, and compares the grades with the manual's rule.
func TestTheRuleOnWrongFiles(t *testing.T) {
	sample.Slow(t)
	for i := range sample.Size(300) {
		seed := sample.Seed(t) + uint64(i)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s, random := twoExercises(t), rand.New(rand.NewPCG(seed, 0))
			best, isDamaged, hasSign := map[string]int{}, map[string]bool{}, map[string]bool{}
			for _, here := range []string{warmUp, detector} {
				for n := range random.IntN(4) {
					e, score := pick(random, warmUp, detector), 0
					file := [][2]string{{"README.md", warmUpScript}, {"02-partial-failures.ipynb", lesson}, {"Untitled.ipynb", notebookWith("x")},
						{"notes.pdf", "%PDF"}, {"main.go", warmUpScript}, {"final.ipynb", "{"}, {"work.json", backupOf(e)}, {}, {}}[random.IntN(9)]
					switch file[0] {
					case "":
						score = 1 + random.IntN(10)
						file = [2]string{pick(random, e+".ipynb", e+".json", e, e+".ipynb.bak", "mine.txt"), answer(e, score)}
					case "work.json":
						score = 7
					case "final.ipynb":
						isDamaged[here] = true
					}
					if hasSign[here], hasSign[e] = true, hasSign[e] || score > 0 || e == here; e == here {
						best[e] = max(best[e], score)
					}
					s.write(fmt.Sprintf("in/%s/Bo Birch/%d/%s", here[:3], n, file[0]), file[1])
				}
			}
			var want []string
			for _, e := range []string{warmUp, detector} {
				if want = append(want, strconv.Itoa(best[e])); best[e] < 10 && isDamaged[e] || best[e] == 0 && hasSign[e] {
					want[len(want)-1] = ""
				}
			}
			if grades, decisions := s.bo(); grades != strings.Join(want, "|") {
				t.Errorf("with %q, the grades are %q, not %q: %q", s.find("in/*/Bo*/*/*"), grades, want, decisions)
			}
		})
	}
}

func pick(random *rand.Rand, options ...string) string { return options[random.IntN(len(options))] }

// BenchmarkLargeClass runs a class of 300 students in one zip, with a judge that costs nothing.
func BenchmarkLargeClass(b *testing.B) {
	for _, extra := range []int{0, 50} {
		dir, roster := folder.Folder(b.TempDir()), "name\n"
		var files []string
		for i := range 300 {
			prefix := fmt.Sprintf("Student %d_%d_assignsubmission_file/", i, 1000+i)
			roster, files = roster+fmt.Sprintln("Student", i), append(files, prefix+warmUp+".ipynb", earning(i%11))
			var packed []string
			for n := range extra {
				packed = append(packed, fmt.Sprint("notes", n, ".txt"), "text")
			}
			if i%2 == 0 && extra > 0 {
				packed = []string{"work.zip", zipOf(b, packed...)}
			}
			for file := range slices.Chunk(packed, 2) {
				files = append(files, prefix+file[0], file[1])
			}
		}
		for name, text := range map[string]string{"course.yaml": "timezone: UTC\nexercises: [00c]\n", "roster.csv": roster,
			"in/00c/week.zip": zipOf(b, files...), layout.Blank + "/" + warmUp + ".ipynb": earning(0)} {
			if err := errors.Join(os.MkdirAll(filepath.Dir(dir.Path(name)), 0o755), os.WriteFile(dir.Path(name), []byte(text), 0o644)); err != nil {
				b.Fatal(err)
			}
		}
		b.Run(fmt.Sprint(extra, " further files"), func(b *testing.B) {
			for b.Loop() {
				c, err := openAndJudge(b.Context(), dir, exercises)
				if err == nil {
					_, err = c.Publish(b.Context(), dir.Path())
				}
				if err != nil || len(c.Reports) != 300 {
					b.Fatal(err)
				}
			}
		})
	}
}
