package grading

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// canvasClass has the school's work in its assignment's folder, and no export yet.
func canvasClass(t *testing.T) *school {
	s := newSchool(t, true)
	for number, h := range s.work {
		first, last, _ := strings.Cut(strings.ToLower(s.pupils[number-1].name), " ")
		s.write(fmt.Sprintf("in/00c/%s_%d_%d_%s.ipynb", last+first, 7000+number, 88000+number, warmUp), earning(h.score))
	}
	return s
}

// saveExport exports the gradebook with only some pupils.
func (s *school) saveExport(pupils ...pupil) (name string) {
	all := s.pupils
	s.pupils = pupils
	s.clock++
	name = november(20, s.clock).Format("in/gradebooks/2006-01-02T1504_Grades.csv")
	s.write(name, s.export())
	s.pupils = all
	return name
}

// expectFiles compares the uploads, each given by its name and by the first names and grades in it.
func (s *school) expectFiles(want ...string) {
	s.Helper()
	got := convert.All(s.find("out/upload/*.csv"), func(name string) string {
		text := path.Base(name)
		for _, row := range s.rows(name)[1:] {
			if s.canvas && row[1] != "" {
				text += fmt.Sprintf(" %s:%s", strings.Fields(row[0])[0], row[len(row)-1])
			} else if !s.canvas {
				text += fmt.Sprintf(" %s:%s", strings.Fields(row[1])[0], row[3])
			}
		}
		return text
	})
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		s.Fatalf("the uploads are %q, not %q\n%s", got, want, s.read("uploads.csv"))
	}
}

const wholeClass = "canvas-00c.csv Ada:10 Bo:7 Cy:9 Dev:0"

func TestTheRosterIsNoGradebook(t *testing.T) {
	s := canvasClass(t)
	s.expect("10|7|9|0", "export the gradebook")
	s.expectFiles()
	s.saveExport(s.pupils...)
	s.expect("10|7|9|0")
	s.expectFiles(wholeClass)
}

func TestARowStaysUntilADownloadShowsItsGrade(t *testing.T) {
	s := canvasClass(t)
	s.saveExport(s.pupils...)
	for range 2 {
		s.expect("10|7|9|0")
		s.expectFiles(wholeClass)
	}
	s.upload()
	s.saveExport(s.pupils...)
	s.expect("10|7|9|0")
	s.expectFiles()

	s.byHand("Ada Alder,00c,8\n")
	s.expect("8|7|9|0")
	s.expectUpload("8|7|9|0")
	s.byHand("") // The export shows 10, but the platform has 8.
	for range 2 {
		s.expect("10|7|9|0")
		s.expectFiles("canvas-00c.csv Ada:10")
	}
	s.upload()
	s.saveExport(s.pupils...)
	s.expect("10|7|9|0")
	s.expectFiles()
}

func TestEachAssignmentHasItsOwnUpload(t *testing.T) {
	s := canvasClass(t)
	s.write("course.yaml", courseText+"  00b: {points: 50}\n")
	s.byHand("Bo Birch,00b,40\n")
	s.grades[1] = "10.00"
	s.edit(s.saveExport(s.pupils...), "Midterm", "Quiz 00b")
	s.edit(s.find("in/gradebooks/*")[0], ",30,", ",,")
	s.run()
	s.expectFiles("canvas-00b.csv Bo:40", "canvas-00c.csv Bo:7 Cy:9 Dev:0")
}

func TestEachRowIsFromTheLatestExportThatListsTheStudent(t *testing.T) {
	s := canvasClass(t)
	ada, bo, cy, dev := s.pupils[0], s.pupils[1], s.pupils[2], s.pupils[3]
	s.saveExport(ada, bo)
	s.expect("10|7|9|0", "lacks grades of Cy Cedar")
	s.saveExport(cy, dev)
	s.expect("10|7|9|0")
	s.expectFiles(wholeClass)
	s.enter(1, "10")
	s.enter(2, "7")
	s.enter(3, "5")
	s.saveExport(ada, bo, cy) // Cy has changed sections.
	s.expect("10|7|9|0", "Cy Cedar, 00c: the platform has 5")
	s.expectFiles("canvas-00c.csv Dev:0")
}

func TestSectionsThatAreCoursesOfTheirOwn(t *testing.T) {
	s := canvasClass(t)
	s.saveExport(s.pupils[:2]...)
	s.scale = 10
	s.edit(s.saveExport(s.pupils[2:]...), `\(901\)`, "(902)")
	s.expect("10|7|9|0")
	s.expectFiles("canvas-00c-901.csv Ada:10 Bo:7", "canvas-00c-902.csv Cy:90 Dev:0")
}

func TestNotApplicableIsNoExcuse(t *testing.T) {
	s := canvasClass(t)
	s.grades = map[int]string{1: "N/A", 2: "N/A", 3: "N/A", 4: "N/A"}
	s.saveExport(s.pupils...)
	s.expect("10|7|9|0", "anonymous")
	s.expectFiles()
	s.grades = map[int]string{2: "N/A", 4: "N/A"}
	s.saveExport(s.pupils...)
	s.expect("10|7|9|0", "Bo Birch, 00c", "Dev Dogwood, 00c")
	s.expectFiles("canvas-00c.csv Ada:10 Cy:9")
}

func TestNoUploadHasAGradeInQuestion(t *testing.T) {
	s := canvasClass(t)
	s.saveExport(s.pupils...)
	s.byHand("Ada Alder,00c,80\nBo Birch,00c,8\n")
	s.expect("80|8|9|0", "lower them")
	s.expectFiles("canvas-00c.csv Bo:8 Cy:9 Dev:0")
	s.remove("by-hand.csv")
	s.expect("10|7|9|0", "by-hand.csv is missing")
	s.expectFiles()
}

func TestARoundedDisplayIsNotTheGrade(t *testing.T) {
	s := newSchool(t, false)
	s.pupils = s.pupils[1:2]
	s.saveRoster()
	s.write("in/00c/Bo Birch_2_assignsubmission_file/"+warmUp+".ipynb", earning(7))
	download := func(grade, graded string) {
		s.clock++
		s.write(fmt.Sprintf("in/00c/Grades (%d).csv", s.clock), "Identifier,Full name,Email address,Grade,Maximum grade,Last modified (submission),Last modified (grade)\n"+
			"Participant 2,Bo Birch,s2@example.org,"+grade+",5,2025-11-02 10:00,"+graded+"\n")
	}
	download("", "-")
	s.expect("7")
	s.expectFiles("moodle-00c.csv Bo:3.5")
	download("4", "2025-11-20 10:00")
	for range 2 {
		s.expect("7")
		s.expectFiles()
	}
	s.byHand("Bo Birch,00c,8.8\n") // Moodle also displays this as 4.
	s.expect("8.8")
	s.expectFiles("moodle-00c.csv Bo:4.4")
	download("4", "2025-11-30 10:05")
	s.expect("8.8")
	s.expectFiles()
	download("2", "2025-11-30 11:00")
	s.expect("8.8", "the platform has 2")
	s.expectFiles()
}
