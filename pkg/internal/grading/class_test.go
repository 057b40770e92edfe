package grading

import (
	"os"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestARegradeOnThePlatformIsKeptUntilItIsDecided(t *testing.T) {
	onBoth(t, func(s *school) {
		s.enter(2, "9.5")
		s.enter(3, "4")
		s.downloadTable()
		for range 2 {
			s.expect("10|7|9|0", "Bo Birch", "Cy Cedar")
			s.expectUpload("10|9.5|4|0")
		}
		s.byHand("Bo Birch,00c,9.5\nAda Alder,00c,8\n")
		s.edit("uploads.csv", "kept,Cy", "replace,Cy")
		s.expect("8|9.5|9|0")
		s.expectUpload("8|9.5|9|0")
		s.downloadTable()
		s.expect("8|9.5|9|0")
		s.enter(1, "10") // somebody returns to a grade that we once wrote
		s.downloadTable()
		s.expect("8|9.5|9|0", "Ada Alder")
		s.expectUpload("10|9.5|9|0")
	})
}

func TestARegradeIsKeptIfTheOrderOfExportsIsUnknown(t *testing.T) {
	for _, names := range [][2]string{{"in/gradebooks/a.csv", "in/gradebooks/b.csv"}, {"in/gradebooks/b.csv", "in/gradebooks/a.csv"}} {
		s := newSchool(t, true).firstWeek()
		s.write(names[0], s.export())
		s.enter(2, "9.5")
		s.write(names[1], s.export())
		s.expect("10|7|9|0", names[1])
		s.expectUpload("10|9.5|9|0")
	}
}

// Earlier releases kept neither people.csv nor uploads.csv, and wrote plain times.
func TestAFolderWithoutRecordsTakesThemFromItsLastRun(t *testing.T) {
	onBoth(t, func(s *school) {
		s.remove("people.csv")
		s.remove("uploads.csv")
		if !s.canvas {
			s.edit("times.csv", " at ", " ")
		}
		s.pupils = s.pupils[1:]
		s.saveRoster()
		s.enter(2, "9.5")
		s.downloadTable()
		s.byHand("Cy Cedar,00c,5\n")
		s.expect("7|5|0", "Bo Birch")
		s.expectUpload("9.5|5|0")
	})
}

func TestSomebodyWhoLeavesGetsOneNote(t *testing.T) {
	onBoth(t, func(s *school) {
		s.write("course.yaml", courseText+"extensions: [{student: s1@example.org, days: 2}]\nteams: {red: [Ada Alder, Bo Birch]}\n")
		s.byHand("s1@example.org,00c,3\n")
		all := s.pupils
		s.pupils = all[1:]
		s.saveRoster()
		for _, step := range []func(){func() {}, s.downloadTable, s.downloadWork} {
			step()
			s.expect("10|9|0")
			if notes := s.summary.Notes; len(notes) != 1 || !strings.Contains(notes[0], "Ada Alder") || s.find("out/students/Ada*") != nil {
				s.Fatalf("the notes are %q, or Ada has a page", notes)
			}
			s.enter(2, "10") // Bo's new grade arrives
		}
		s.pupils = all
		s.saveRoster()
		s.downloadTable()
		s.expect("3|10|9|0")
	})
}

func TestAnOldTableIsOutdatedWhenMostOfTheClassHasChanged(t *testing.T) {
	onBoth(t, func(s *school) {
		s.pupils = []pupil{s.pupils[1], {5, "Eve Elm", "s5@example.org"}, {6, "Fay Fir", "s6@example.org"}}
		s.work[5], s.work[6] = handIn{6, 3}, handIn{5, 3}
		s.saveRoster()
		s.downloadWork()
		s.downloadTable()
		s.expect("7|6|5", "3 students have left")
		s.expectUpload("7|6|5")
	})
}

func TestSomebodyWhoLeftBeforeTheFirstRun(t *testing.T) {
	for _, canvas := range []bool{false, true} {
		s := newSchool(t, canvas)
		s.downloadWork()
		s.downloadTable()
		s.pupils = s.pupils[1:]
		s.saveRoster()
		s.expect("7|9|0", "people.csv")
		s.write("people.csv", s.read("people.csv")+"removed,Ada Alder\n")
		s.expect("7|9|0")
	}
}

func TestTheNumberFollowsANewNameAndAddress(t *testing.T) {
	for name, steps := range map[string]func(*school){
		"new roster": func(s *school) { s.saveRoster() },
		"old roster": func(s *school) { s.downloadWork() },
		"replaced table": func(s *school) {
			s.saveRoster()
			s.remove("in/*/*.csv")
		},
	} {
		t.Run(name, func(t *testing.T) {
			onBoth(t, func(s *school) {
				s.byHand("s2@example.org,00c,+2\n")
				s.pupils[1] = pupil{2, "Bo Maple", "maple@example.org"}
				steps(s)
				s.downloadTable()
				s.expect("10|9|9|0")
				s.expectUpload("10|9|9|0")
			})
		})
	}
}

func TestARenameWithoutAnyNumberIsNotGuessed(t *testing.T) {
	s := newSchool(t, false).firstWeek()
	s.pupils[1] = pupil{2, "Bo Maple", "maple@example.org"}
	s.saveRoster()
	s.expect("10||9|0", "Bo Maple")
	s.write("course.yaml", courseText+"renamed: {maple@example.org: s2@example.org}\n")
	s.expect("10|7|9|0")
}

func TestANamesakeInheritsNothing(t *testing.T) {
	onBoth(t, func(s *school) {
		s.pupils[0] = pupil{5, "Ada Alder", "s5@example.org"}
		s.saveRoster()
		s.downloadTable()
		s.expect("0|7|9|0")
		s.expectUpload("0|7|9|0")
	})
}

func TestIDsThatCountRowsIdentifyNobody(t *testing.T) {
	s := newSchool(t, false)
	s.write("roster.csv", "ID,Name\n1,Ada Alder\n2,Bo Birch\n3,Cy Cedar\n4,Dev Dogwood\n")
	s.firstWeek()
	s.write("roster.csv", "ID,Name\n1,Ada Alder\n2,Cy Cedar\n3,Dev Dogwood\n")
	s.expect("10|9|0")
}

func TestAnExcusedExerciseIsLeftOutOfTheTotal(t *testing.T) {
	onBoth(t, func(s *school) {
		s.pupils = append(s.pupils, pupil{5, "Eve Elm", "s5@example.org"})
		s.saveRoster()
		s.downloadTable()
		s.byHand("Eve Elm,00c,ex\n")
		s.expect("10|7|9|0|EX")
		s.expectUpload("10|7|9|0|" + map[bool]string{true: "EX"}[s.canvas])
		s.byHand("Eve Elm,00c,EX\nEve Elm,own00c,5\nAda Alder,own00c,6\n")
		s.run()
		if grades := s.read("out/grades.csv"); !strings.Contains(grades, ",10,6,16,16\n") || !strings.Contains(grades, ",EX,5,5,6\n") {
			s.Errorf("the totals and maxima are wrong:\n%s", grades)
		}
		if page := s.read("out/students/Eve-Elm.html"); !strings.Contains(page, "excused") || strings.Contains(page, "0 of 10") {
			s.Error("Eve's page shows a grade")
		}
	})
}

func TestDatesThatASpreadsheetHasChanged(t *testing.T) {
	s := newSchool(t, false).firstWeek()
	recorded := s.read("times.csv")
	s.edit("times.csv", `2025-11-0(\d) at`, "11/$1/2025")
	if s.expect("10|7|9|0"); s.read("times.csv") != recorded {
		t.Errorf("the worksheet has not restored the times:\n%s", s.read("times.csv"))
	}
	s.write("in/00c/Dev Dogwood/"+warmUp+".ipynb", earning(8))
	s.expect("10|7|9|", "Dev Dogwood")
	for _, unclear := range []string{"11/5/2025 9:30", "Wednesday"} {
		s.edit("times.csv", `(s4@example.org,00c-warm-up),[^,]*`, "$1,"+unclear)
		s.expect("10|7|9|", unclear)
	}
	s.edit("times.csv", "Wednesday", "05.11.2025 09:30")
	s.expect("10|7|9|6")
}

func TestIDsThatASpreadsheetHasChanged(t *testing.T) {
	for id, saved := range map[string]string{"0040": "40$1", "12345678901234": "1.23457E+14"} {
		s := newSchool(t, false)
		s.edit("roster.csv", "address", "address,ID")
		s.edit("roster.csv", `s(\d)@example.org`, "$0,"+id+"$1")
		s.firstWeek()
		s.edit("by-hand.csv", "Bo Birch,00c-warm-up,", "${0}8")
		for _, name := range []string{"times.csv", "by-hand.csv"} { // earlier releases did not protect them
			s.edit(name, "#"+id+`(\d)`, saved)
		}
		s.expect("10|8|9|0")
	}
}

func TestConflictedCopiesAreReported(t *testing.T) {
	s := newSchool(t, false).firstWeek()
	s.write("~$by-hand.csv", "a lock")
	s.write("timesheet.csv", "something else")
	for _, name := range []string{"by-hand (conflicted copy 2025-11-10).csv", "times.sync-conflict-20251110.csv", "course-LAPTOP.yaml", "roster 2.csv", "Copy of uploads.csv", "times.xlsx"} {
		s.write(name, "")
		s.expect("10|7|9|0", name)
		s.remove(name)
	}
}

func TestAContradictedTimeIsReported(t *testing.T) {
	s := newSchool(t, false)
	s.downloadTable()
	s.work[2] = handIn{10, 7}
	s.downloadWork()
	s.expect("10|10|9|0")
	s.upload()
	s.downloadTable()
	s.expect("10|10|9|0", "2025-11-07")
	recorded := s.read("times.csv")
	s.edit("times.csv", "11-03", "11-07")
	s.expect("10|6|9|0")
	s.write("times.csv", recorded)
	s.edit("times.csv", "(.*)11-03(.*)", "$0\n${1}11-07$2")
	s.expect("10|10|9|0")
}

func TestOurBlankQuizzesAreRefused(t *testing.T) {
	sample.Slow(t)
	s := newSchool(t, false).firstWeek()
	s.write("course.yaml", courseText+"  00b: {deadline: 2025-11-24, closes: 2025-12-24}\n")
	s.expect("10|7|9|0")
	s.must(os.CopyFS(s.dir.Path("in/00b/quizzes"), os.DirFS(s.dir.Path("out/quizzes"))))
	s.expect("10|7|9|0", "in/00b/quizzes is refused", "00b is unknown")
	s.remove("in/00b/quizzes")
	s.write("in/00b/Ada Alder/00b-graded-quiz.ipynb", s.read("out/quizzes/s1@example.org/00b-graded-quiz.ipynb"))
	s.expect("10|7|9|0", "Ada Alder: 00b")
}

func TestOnlyAnEmptyFolderEarnsZero(t *testing.T) {
	s := newSchool(t, false)
	s.remove("roster.csv")
	s.edit("course.yaml", "collected", "punctual: true, collected")
	s.write("in/00c/ann/"+warmUp+".ipynb", earning(10))
	s.write("in/00c/ben/"+warmUp+".ipynb", `{"cells": [`)
	s.write("in/00c/cem/.keep", "")
	if got := s.run(); got != "10||0" {
		t.Errorf("the grades are %s", got)
	}
}
