package roster

import (
	"path"
	"slices"
	"strings"
	"testing"
	"time"
)

const exercise = "04b-lamport-clock"

// filesAt are files at the paths below a folder called class.
func filesAt(paths []string) []File {
	files := make([]File, len(paths))
	for i, p := range paths {
		files[i] = File{Parts: strings.Split(strings.TrimSuffix(p, path.Ext(p)), "/"), Above: "class"}
		for _, e := range []string{exercise, "03a-exactly-once"} {
			if strings.Contains(p, e) || strings.Contains(p, e[:3]) {
				files[i].Exercise = e
			}
		}
	}
	return files
}

func students(list *List, paths ...string) []string {
	var names []string
	for _, o := range Students(filesAt(paths), list) {
		names = append(names, o.Student)
	}
	return names
}

func TestStudents(t *testing.T) {
	for _, x := range []struct {
		name, paths, want string // parted by |
	}{
		{"a folder each", "anna/04b-lamport-clock.ipynb|ben/04b-lamport-clock.ipynb|rita/04b-lamport-clock.ipynb|rita/04b-lamport-clock-final.ipynb", "anna|ben|rita|rita"},
		{"a file each", "04b-lamport-clock-anna.ipynb|ben_04b-lamport-clock.ipynb|04b-lamport-clock-gül (1).ipynb|04b_cem.ipynb", "anna|ben|gül|cem"},
		{"from a Mac", "Zoe\u0308/04b-lamport-clock.ipynb|ben/04b-lamport-clock.ipynb", "Zo\u00eb|ben"},
		{"a folder more", "CS101-Lamport-4711/anna/04b-lamport-clock.ipynb|CS101-Lamport-4711/ben/04b-lamport-clock.ipynb", "anna|ben"},
		{"folders for weeks", "week 1/anna/03a-exactly-once.ipynb|week 1/ben/03a-exactly-once.ipynb|week 2/anna/04b-lamport-clock.ipynb|week 2/ben/04b-lamport-clock.ipynb", "anna|ben|anna|ben"},
		{"weeks in the students' folders", "anna/week 1/03a-exactly-once.ipynb|anna/week 2/04b-lamport-clock.ipynb|ben/week 1/03a-exactly-once.ipynb|ben/week 2/04b-lamport-clock.ipynb", "anna|anna|ben|ben"},
		{"a folder for each exercise", "04b-lamport-clock/anna.ipynb|03a-exactly-once/anna.ipynb|03a-exactly-once/ben.ipynb", "anna|anna|ben"},
		{"two groups, each with an anna", "red/anna/04b-lamport-clock.ipynb|red/ben/04b-lamport-clock.ipynb|blue/anna/04b-lamport-clock.ipynb|blue/cem/04b-lamport-clock.ipynb", "red/anna|ben|blue/anna|cem"},
		{"numbers that end like the exercise's", "s1204b/04b.ipynb|04b-s77/04b.ipynb", "s1204b|s77"},
		{"one student's folder", "04b-lamport-clock.ipynb|03a-exactly-once.ipynb", "class|class"},
		{"GitHub Classroom", "hw-submissions/hw-octocat/exercises/04b-lamport-clock.ipynb|hw-submissions/hw-anna-k/exercises/04b-lamport-clock.ipynb", "octocat|anna-k"},
		{"GitHub Classroom, one student", "hw-submissions/hw-octocat/exercises/04b-lamport-clock.ipynb", "octocat"},
		{"an assignment called like the exercise", "lamport-clock-octocat/exercises/04b-lamport-clock.ipynb|lamport-clock-ann/exercises/04b-lamport-clock.ipynb", "octocat|ann"},
		{"Moodle", "Anna Müller_1234567_assignsubmission_file_/04b-lamport-clock.ipynb|Omar Haddad_12_assignsubmission_file_x.ipynb|Li Wei_13_assignsubmission_file/a/x.ipynb",
			"Anna Müller_1234567|Omar Haddad_12|Li Wei_13"},
		{"one more, put into a download", "CS101/Li Wei_13_assignsubmission_file/04b.ipynb|CS101/ben/04b.ipynb", "Li Wei_13|ben"},
		{"Canvas, a student three times", "smithjohn_12346_6789013_04b-lamport-clock.ipynb|smithjohn_LATE_12346_6789014_-1.ipynb|Assignment 4b/smithjohn_12346_6789015_x.ipynb|doejane_7_555_x.ipynb",
			"smithjohn_12346|smithjohn_12346|smithjohn_12346|doejane_7"},
		{"a date in a file's name", "anna/hw_2026_1103_04b.ipynb|ben/hw_2026_1103_04b.ipynb|cem/04b.ipynb", "anna|ben|cem"},
		{"Canvas, one student", "doejane_7_555_04b.ipynb", "doejane_7"},
		{"versions of one's work", "anna/04b_draft.ipynb|anna/04b_final.ipynb|anna/04b-v2.ipynb|ben/04b_ben.ipynb", "anna|anna|anna|ben"},
		{"groups of files", "red/04b_anna.ipynb|red/04b_v1234.ipynb|blue/04b_cem.ipynb", "anna|v1234|cem"},
		{"Canvas, one student in each download", "hw1/leeanna_102_5001_04b.ipynb|hw2/leeanna_102_5002_03a.ipynb", "leeanna_102|leeanna_102"},
		{"a course's number in a file's name", "anna/cs_1_101_04b.ipynb|ben/cs_1_101_04b.ipynb", "anna|ben"},
		{"handed in again", "ben_03a.ipynb|ben_04b.ipynb|ben_04b (1).ipynb|ann_04b.ipynb", "ben|ben|ben|ann"},
		{"a folder for late ones", "anna/04b.ipynb|ben/04b.ipynb|cem/04b.ipynb|late/dan/04b.ipynb|late/04b_eve.ipynb", "anna|ben|cem|dan|eve"},
		{"doubtful folders are kept apart", "mon/anna/04b.ipynb|tue/anna/04b.ipynb|tue/ben/04b.ipynb", "mon|tue/anna|tue/ben"},
		{"Blackboard", "Exercise 4_b_schmidt_attempt_2025-11-03-14-22-10_04b-lamport-clock.ipynb|Exercise 4_a_schmidt_attempt_2025-11-03-14-22-10.txt", "b_schmidt|a_schmidt"},
	} {
		if got := strings.Join(students(nil, strings.Split(x.paths, "|")...), "|"); got != x.want {
			t.Errorf("%s: %s, not %s", x.name, got, x.want)
		}
	}
}

// TestListTellsWhoIsAStudent: by the paths alone, the groups would be.
func TestListTellsWhoIsAStudent(t *testing.T) {
	list, err := ReadList([]byte("Name\nBen Ax\nAnna Bo\n"))
	if err != nil {
		t.Fatal(err)
	}
	if got := students(list, "red/Anna Bo/04b-lamport-clock.ipynb", "blue/Ben Ax/04b-lamport-clock.ipynb"); !slices.Equal(got, []string{"Anna Bo", "Ben Ax"}) {
		t.Error(got)
	}
}

// TestWhoIsOnTheList: a wrong match would give one student another's points. The
// expected IDs are parted by |, and a stranger has none.
func TestWhoIsOnTheList(t *testing.T) {
	const canvas, moodle = "Student,ID\nPoints Possible,\n\"Lee, Anna\",102\n", "Identifier,Full name,Maximum Grade\nParticipant 102,Anna Lee,10\n"
	const logins, numbers = "login\nlee\npark\nann\n", "id,name\ns4711,Ben Roy\n1,Anna Lee\n123456,Cem Ay\n"
	for _, x := range []struct{ list, paths, want string }{
		{logins, "kim-lee/04b.x|ann/04b.x", "|ann"},
		{logins, "kim-lee/04b.x|kim-park/04b.x|lee/04b.x", "||lee"},
		{logins, "hw1-kim-lee/04b.x|hw1-ann/04b.x", "|ann"},
		{logins, "hw-lee/04b.x|hw-ann/04b.x|bank-lee/03a.x|17_ann/03a.x|bank-park/03a.x|bank-cem/03a.x", "lee|ann|lee|ann|park|"},
		{logins, "lee/04b.x|extension/ann/04b.x|extension/park/04b.x", "lee|ann|park"},
		{logins, "lee/04b.x|cem/04b_ann.x|park/04b.x", "lee||park"},
		{numbers, "Eve Late_4711_assignsubmission_file/04b.x|team_1/04b.x|ay_123456/04b.x", "||123456"},
		{numbers, "Anna Lee_7_assignsubmission_file/04b.x|Anna Lee_8_assignsubmission_file/03a.x", "1|1"},
		{numbers, "Anna Lee_7_assignsubmission_file/04b.x|Anna Lee_8_assignsubmission_file/04b.x", "|"},
		{canvas, "leeanna_101_5001_04b.x", ""},
		{canvas, "leeanna_101_5001_04b.x|married_102_5002_04b.x", "|102"},
		{moodle, "Anna Lee_101_assignsubmission_file/04b.x|Anna Lee_102_assignsubmission_file/04b.x", "|Participant 102"},
	} {
		var got []string
		for _, o := range Students(filesAt(strings.Split(x.paths, "|")), read(t, x.list)) {
			got = append(got, o.Who.ID)
		}
		if strings.Join(got, "|") != x.want {
			t.Errorf("%s: %q, not %s", x.paths, got, x.want)
		}
	}
}

func TestPlatformsSayWhen(t *testing.T) {
	got := Students([]File{{Parts: []string{"Exercise 4_ben_attempt_2025-11-03-14-22-10_x"}}, {Parts: []string{"doejane_LATE_12_345_x"}}}, nil)
	if want := time.Date(2025, 11, 3, 14, 22, 10, 0, time.Local); !got[0].Time.Equal(want) || got[0].Late || !got[1].Late || !got[1].Time.IsZero() {
		t.Errorf("%+v", got)
	}
}
