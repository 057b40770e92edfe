package class

import (
	"path"
	"slices"
	"strings"
	"testing"
	"time"
)

const exercise = "04b-lamport-clock"

// students are those of files at the paths below a folder called class.
func students(list *List, paths ...string) []string {
	files := make([]File, len(paths))
	for i, p := range paths {
		files[i] = File{Parts: strings.Split(strings.TrimSuffix(p, path.Ext(p)), "/"), Above: "class"}
		for _, e := range []string{exercise, "03a-exactly-once"} {
			if strings.Contains(p, e) || strings.Contains(p, e[:3]) {
				files[i].Exercise = e
			}
		}
	}
	var names []string
	for _, o := range Students(files, list) {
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

func TestPlatformsSayWhen(t *testing.T) {
	got := Students([]File{{Parts: []string{"Exercise 4_ben_attempt_2025-11-03-14-22-10_x"}}, {Parts: []string{"doejane_LATE_12_345_x"}}}, nil)
	if want := time.Date(2025, 11, 3, 14, 22, 10, 0, time.Local); !got[0].Time.Equal(want) || got[0].Late || !got[1].Late || !got[1].Time.IsZero() {
		t.Errorf("%+v", got)
	}
}
