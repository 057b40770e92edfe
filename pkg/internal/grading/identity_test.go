package grading

import (
	"path"
	"strings"
	"testing"
)

// mailBosWork gives Bo a second folder with the same exercise, so that a name alone no longer
// identifies the first.
func (s *school) mailBosWork() {
	s.write("in/00c/Bo Birch/"+warmUp+".ipynb", earning(5))
}

func TestAWorksheetIdentifiesEveryFileOfAFolder(t *testing.T) {
	for _, name := range []string{"Bo Birch", "Bo Married"} {
		s := newSchool(t, false)
		s.write("course.yaml", "timezone: UTC\nexercises: [00c]\n")
		s.downloadWork()
		s.run()
		s.pupils[1].name = name
		s.saveRoster()
		s.downloadTable()
		s.mailBosWork()
		s.write("course.yaml", "timezone: UTC\nsecret: four or more words\nexercises: [00b, 00c]\n")
		s.write("in/00b/Cy Cedar/00b-quiz.ipynb", earning(0)) // a second exercise, which has no worksheet
		s.write(path.Dir(s.find("in/00c/download*/Bo*/*")[0])+"/00b.ipynb", "{")
		grades := s.run()
		if decisions := strings.Join(s.summary.Decisions, "\n"); grades != "10|7|10|" || strings.Contains(decisions, "not on the class list") {
			t.Errorf("as %s, the grades are %s:\n%s", name, grades, decisions)
		}
	}
}

func TestAGroupsDamagedNotebookMakesNoStudent(t *testing.T) {
	s := newSchool(t, false)
	s.write("course.yaml", "timezone: UTC\nsecret: four or more words\nexercises: {00b: {}, 00c: {}}\n")
	s.write("in/00c/groups.csv", "Identifier,Full name,Email address,Group,Grade,Maximum Grade,Last modified (submission)\n"+
		"Participant 1,Ada Alder,s1@example.org,Red,,10,2025-11-02 10:00\nParticipant 2,Bo Birch,s2@example.org,Red,,10,2025-11-02 10:00\n")
	s.write("in/00c/week1/Red_5_assignsubmission_file/"+warmUp+".ipynb", earning(7))
	s.write("in/00c/week1/Red_5_assignsubmission_file/final.ipynb", "{")
	s.write("in/00b/Cy Cedar/00b-quiz.ipynb", earning(0)) // a second exercise, so that the damaged notebook has none
	grades := s.run()
	if decisions := strings.Join(s.summary.Decisions, "\n"); grades != "|||" || strings.Contains(decisions, "not on the class list") {
		t.Errorf("the grades are %s:\n%s", grades, decisions)
	}

	s.remove("in/00c/week1/*/" + warmUp + ".ipynb")
	s.edit("course.yaml", "00c: {", "${0}closes: 2025-11-08, collected: 2025-11-09")
	s.write("in/00c/groups.csv", s.read("in/00c/groups.csv")+"Participant 3,Cy Cedar,s3@example.org,,,10,-\nParticipant 4,Dev Dogwood,s4@example.org,,,10,-\n")
	if grades := s.run(); grades != "||0|0" {
		t.Errorf("with only the damaged notebook, the grades are %s", grades)
	}
}

func TestCanvasGradebookIdentifiesAFile(t *testing.T) {
	s := newSchool(t, false)
	s.canvas = true // but the roster lacks its numbers
	s.write("course.yaml", "timezone: UTC\nexercises: [00c]\n")
	s.downloadWork()
	s.downloadTable()
	s.mailBosWork()
	s.expect("10|7|10|")

	s.write("in/00c/download1/teamred_7004_88004_"+warmUp+".ipynb", earning(6))
	if grades := s.run(); !strings.Contains(strings.Join(s.summary.Decisions, " "), "if that is a group") {
		t.Errorf("a group's file counts for one member only: %s", grades)
	}
}

func TestAnIDAndANameIdentifyAFolder(t *testing.T) {
	s := newSchool(t, false)
	s.write("course.yaml", "timezone: UTC\nexercises: [00c]\n")
	s.write("roster.csv", "ID,Name\n40001,Ada Alder\n40002,Bo Birch\n")
	s.write("in/00c/Bo J. Birch_40002/"+warmUp+".ipynb", earning(7))
	s.mailBosWork()
	s.expect("|7")
}

func TestUploadsRecogniseIDsWithSeparators(t *testing.T) {
	s := newSchool(t, false)
	s.edit("roster.csv", "address", "address,ID")
	s.edit("roster.csv", `s(\d)@example.org`, "$0,100$1")
	s.firstWeek()
	s.edit("uploads.csv", `(?m)^1(00\d),`, `"1,$1",`)
	s.downloadTable()
	s.write("in/00c/Bo Birch/"+warmUp+".ipynb", earning(8))
	s.run()
	s.edit("times.csv", `(?m)^(1002,`+warmUp+`,),`, "${1}2025-11-02 at 10:00,")
	s.expect("10|8|9|0")
	s.expectUpload("10|8|9|0")
}
