package folder

import (
	"encoding/json"
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
)

func folderWith(t *testing.T, files map[string]string) Folder {
	t.Helper()
	f := Folder(t.TempDir())
	for name, text := range files {
		if err := write(f.Path(name), []byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	return f
}

func TestPlansAreThoseOfTheManual(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/teach/lectures.md")
	if err != nil {
		t.Fatal(err)
	}
	var weeks []string
	for _, row := range regexp.MustCompile(`(?m)^\| \d+ \|.*exercises/.*$`).FindAllString(string(page), -1) {
		var numbers []string
		for _, m := range regexp.MustCompile(`exercises/(\d\d[a-z])`).FindAllStringSubmatch(row, -1) {
			numbers = append(numbers, m[1])
		}
		weeks = append(weeks, strings.Join(numbers, " "))
	}
	if ours := slices.Concat(plans["four-weeks"], plans["term"]); !slices.Equal(ours, weeks) {
		t.Errorf("the plans have %q, and the manual has %q", ours, weeks)
	}
}

func TestCreateRefusesAFolderInUse(t *testing.T) {
	f := folderWith(t, map[string]string{"by-hand.csv": ""})
	if err := f.Create(Start{Plan: "term"}); err == nil || !strings.Contains(err.Error(), "by-hand.csv") {
		t.Errorf("the error is %v", err)
	}
}

func TestTimesKeepWhatTheInstructorWrote(t *testing.T) {
	const header = "Student;why;Exercise;Time;Content\r\n"
	known := []*exercise.Exercise{quiz.Practice}
	f := folderWith(t, map[string]string{TimesFile: header + "ann;by e-mail;00a;3.11.2026 18:30;v12\r\nben;;00a;;v34\r\n"})
	times, err := f.Times(known)
	at := time.Date(2026, 11, 3, 18, 30, 0, 0, time.Local)
	if err != nil || len(times.List) != 2 || !times.List[0].At.Equal(at) {
		t.Fatalf("%+v, %v", times.List, err)
	}
	record := append(slices.Clone(times.List), gradebook.Time{Student: "cem", Exercise: "00a", Content: "v56"})
	record[1].At = at
	err = times.Save(record)
	got, _ := os.ReadFile(f.Path(TimesFile))
	if want := utf8Mark + header + "ann;by e-mail;00a;2026-11-03 at 18:30;v12\r\nben;;00a;2026-11-03 at 18:30;v34\r\ncem;;00a;;v56\r\n"; err != nil || string(got) != want {
		t.Errorf("the file is %q (%v)", got, err)
	}
	if err := times.Save(record); err == nil {
		t.Error("a file that had changed since it was read was replaced")
	}
	for line, valid := range map[string]bool{
		"ann;;00a;2026-11-03 18:30;v12.": false,
		"ann;;00a;2026/11/03 18:30;v12":  true,
		"ann;;00a;3 Nov 2026 18:30;v12":  true,
	} {
		times, err := folderWith(t, map[string]string{TimesFile: header + line}).Times(known)
		if valid && (err != nil || !times.List[0].At.Equal(at)) || !valid && (err == nil || !strings.Contains(err.Error(), "line 2")) {
			t.Errorf("%s gives %+v, %v", line, times.List, err)
		}
	}
}

func TestFourWeeksFollowTheShortPath(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/teach/lectures.md")
	paths, other := os.ReadFile("../../viewer/web/src/components/home/paths.json")
	var short struct{ Short struct{ Steps []string } }
	if err := errors.Join(err, other, json.Unmarshal(paths, &short)); err != nil {
		t.Fatal(err)
	}
	_, plan, _ := strings.Cut(string(page), "## Four weeks")
	plan, _, _ = strings.Cut(plan, "## A term")
	planned := regexp.MustCompile(`(notebooks|exercises)/[^)]+`).FindAllString(plan, -1)
	want := append(short.Short.Steps, "exercises/03a-exactly-once.ipynb")
	if !slices.Equal(slices.Sorted(slices.Values(planned)), slices.Sorted(slices.Values(want))) {
		t.Errorf("the plan has %q, and the path %q", planned, want)
	}
}
