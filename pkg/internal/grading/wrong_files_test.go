package grading

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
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
	s.write("course.yaml", "timezone: UTC\nexercises:\n  00c: {closes: 2025-11-08}\n  02a: {closes: 2025-11-15}\n")
	s.write(".sources/"+layout.Blank+"/"+detector+".ipynb", earning(0))
	s.write("in/Ada Alder/"+warmUp+".ipynb", earning(10))
	s.write("in/Ada Alder/"+detector+".ipynb", earning(10))
	return s
}

// bo runs the class, and returns Bo's two grades and the decisions about files.
func (s *school) bo() (grades string, decisions []string) {
	s.run()
	rows := s.rows("out/grades.csv")
	grades = rows[2][slices.Index(rows[0], warmUp)] + "|" + rows[2][slices.Index(rows[0], detector)]
	return grades, slices.DeleteFunc(s.summary.Decisions, func(d string) bool { return strings.HasPrefix(d, "no late days") })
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

func TestWrongFiles(t *testing.T) {
	const good, week1, week2 = "Bo Birch/" + warmUp + ".ipynb", "Bo Birch/week1/", "Bo Birch/week2/"
	for _, c := range []struct {
		name             string
		files            []string // paths in the folder in, and texts
		grades, decision string
	}{
		{"README above", []string{week1 + "00c.ipynb", earning(7), "Bo Birch/README.md", warmUpScript}, "7|0", ""},
		{"README aside", []string{good, earning(7), "Bo Birch/notes/README.md", warmUpScript}, "7|0", ""},
		{"PDF aside", []string{good, earning(7), "Bo Birch/report/00c.pdf", "%PDF"}, "7|0", ""},
		{"script beside", []string{good, earning(7), "Bo Birch/00c.go", warmUpScript}, "7|0", ""},
		{"the course's picture", []string{good, earning(7), "Bo Birch/pictures/02a.svg", "<svg/>"}, "7|0", ""},
		{"lesson", []string{good, earning(7), "Bo Birch/notebooks/02-partial-failures.ipynb", lesson}, "7|0", ""},
		{"unassigned in a backup", []string{good, earning(7), "Bo Birch/work.json", backupOf(warmUp, "04b-lamport-clock")}, "7|0", ""},
		{"backup beside the next exercise", []string{week1 + "00c.ipynb", earning(7), week2 + "02a.ipynb", earning(5), week2 + "work.json", backupOf(warmUp, detector)}, "7|5", ""},
		{"other endings", []string{"Bo Birch/00c-warm-up.json", earning(7), "Bo Birch/homework", answer(detector, 5)}, "7|5", ""},
		{"PDF instead", []string{good, earning(7), "Bo Birch/02a.pdf", "%PDF"}, "7|", "the file to hand in is 02a-failure-detector.ipynb"},
		{"PDF with the topic", []string{"Bo Birch/02a.ipynb", earning(7), "Bo Birch/my Warmup.pdf", "%PDF"}, "|7", "the file to hand in is 00c-warm-up.ipynb"},
		{"backup instead", []string{good, earning(7), "Bo Birch/work.json", backupOf(warmUp, detector)}, "7|", "the file to hand in is 02a-failure-detector.ipynb"},
		{"script instead", []string{"Bo Birch/02a.ipynb", earning(7), "Bo Birch/main.go", warmUpScript}, "|7", "the file to hand in is 00c-warm-up.ipynb"},
		{"pasted answer instead", []string{good, earning(7), "Bo Birch/mine.ipynb", notebookWith("type Monitor struct{}")}, "7|", "without the exercise's title"},
		{"a download with only a PDF", []string{"week1/" + good, earning(7), "week2/Bo Birch/homework.pdf", "%PDF"}, "7|", "only homework.pdf"},
		{"a download with only a lesson", []string{"week1/" + good, earning(7), "week2/Bo Birch/lesson.ipynb", lesson}, "7|", "seems to be a lesson"},
		{"resubmitted as a backup", []string{week1 + "00c.ipynb", earning(3), week2 + "work.json", backupOf(warmUp)}, "|0", "Save all my work"},
		{"resubmitted as a script", []string{week1 + "00c.ipynb", earning(3), week2 + "00c.go", warmUpScript}, "|0", "a script"},
		{"resubmitted as an archive", []string{week1 + "00c.ipynb", earning(3), week2 + "00c.7z", "7z"}, "|0", "cannot be opened"},
		{"a nameless archive", []string{good, earning(3), week1 + "02a.ipynb", earning(7), week2 + "final.7z", "7z"}, "3|7", "no exercise: "},
		{"a nameless damaged notebook", []string{good, earning(3), week1 + "02a.ipynb", earning(7), week2 + "final.ipynb", earning(10)[:60]}, "3|7", "no exercise: "},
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

// TestTheRuleOnWrongFiles hands in random files over three weeks, and compares the grades with the manual's rule.
func TestTheRuleOnWrongFiles(t *testing.T) {
	sample.Slow(t)
	for i := range sample.Size(800) {
		seed := sample.Seed(t) + uint64(i)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s, random := twoExercises(t), rand.New(rand.NewPCG(seed, 0))
			best, doubted := map[string]int{}, map[string]bool{}
			var wanted, written []string // exercises that other files name, and all paths
			for week := range 1 + random.IntN(3) {
				put := func(name, text string) {
					written = append(written, fmt.Sprintf("in/Bo Birch/week%d/%s", week, name))
					s.write(written[len(written)-1], text)
				}
				here := map[string]bool{}
				for _, e := range []string{warmUp, detector} {
					if random.IntN(2) == 0 && (week > 0 || e != warmUp) { // so that Bo has a notebook
						continue
					}
					score := 1 + random.IntN(10)
					put(pick(random, e+".ipynb", e+".json", e, e+".ipynb.bak", "my "+e[4:9]+".txt"), answer(e, score))
					best[e], here[e] = max(best[e], score), true
				}
				for range random.IntN(4) {
					switch e := pick(random, warmUp, detector); random.IntN(8) {
					case 0:
						put("README.md", warmUpScript)
					case 1:
						put("02-partial-failures.ipynb", lesson)
					case 2:
						put("Untitled.ipynb", notebookWith("fmt.Println(1)"))
					case 3:
						put("notes.pdf", "%PDF")
					case 4:
						put(e[:3]+".pdf", "%PDF")
						wanted = append(wanted, e)
					case 5:
						put(e+".go", strings.Replace(warmUpScript, "warmup", "other", 1))
						doubted[e] = doubted[e] || !here[e]
					case 6:
						put("work "+e[:1]+e[2:3]+".json", backupOf(e, "04b-lamport-clock"))
						doubted[e] = doubted[e] || !here[e]
					case 7:
						put(e+" (1).ipynb", earning(10)[:60])
						doubted[e] = true
					}
				}
			}
			var want []string
			unknown := 0
			for _, e := range []string{warmUp, detector} {
				if best[e] < 10 && (doubted[e] || best[e] == 0 && slices.Contains(wanted, e)) {
					want = append(want, "")
					unknown++
				} else {
					want = append(want, strconv.Itoa(best[e]))
				}
			}
			if grades, decisions := s.bo(); grades != strings.Join(want, "|") || len(decisions) != unknown {
				t.Errorf("with %q, the grades are %q, not %q, and the decisions are %q", written, grades, want, decisions)
			}
		})
	}
}

func pick(random *rand.Rand, options ...string) string { return options[random.IntN(len(options))] }

func TestABackupInMoodleLeavesOtherStudentsAlone(t *testing.T) {
	s := twoExercises(t)
	s.remove("in/Ada Alder/" + detector + ".ipynb")
	s.write("in/week1/Ada Alder_1_assignsubmission_file/work.json", backupOf(warmUp, detector))
	s.write("in/Bo Birch/00c.ipynb", earning(7))
	if grades, decisions := s.bo(); grades != "7|0" {
		t.Errorf("Bo's grades are %q, with the decisions %q", grades, decisions)
	}
}

func TestOtherFilesInAnAssignmentOfMoodle(t *testing.T) {
	for _, file := range [][2]string{{"homework.pdf", "%PDF"}, {warmUp + ".ipynb", earning(10)}} {
		s := twoExercises(t)
		s.remove("in/Ada Alder")
		for week, exercise := range []string{warmUp, detector} {
			ada, bo := 100*week+101, 100*week+102
			s.write(fmt.Sprintf("in/%d/Ada Alder_%d_assignsubmission_file/%s.ipynb", week, ada, exercise), earning(10))
			s.write(fmt.Sprintf("in/%d.csv", week), fmt.Sprintf("Identifier,Full name,Email address,Grade,Maximum Grade,Last modified (submission),Last modified (grade)\n"+
				"Participant %d,Ada Alder,s1@example.org,,10,2025-11-02 10:00,-\nParticipant %d,Bo Birch,s2@example.org,,10,%s,-\n", ada, bo, []string{"-", "2025-11-02 10:00"}[week]))
		}
		s.write("in/1/Bo Birch_202_assignsubmission_file/"+file[0], file[1])
		grades, decisions := s.bo()
		if !strings.HasSuffix(grades, "|") || !strings.Contains(strings.Join(decisions, " "), file[0]) {
			t.Errorf("with %s, the grades are %q, and the decisions %q", file[0], grades, decisions)
		}
		if file[0] != "homework.pdf" {
			continue
		}
		s.write("in/Bo Birch/02a.ipynb", earning(10))
		if grades, decisions := s.bo(); grades != "0|" || len(decisions) != 1 {
			t.Errorf("a notebook without a time has followed the PDF, and the grades are %q: %q", grades, decisions)
		}
	}
}
