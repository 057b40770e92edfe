//go:build !windows

package cli

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const (
	mergeMarker = "<<<<<<< HEAD\n"
	smallLesson = "{\n \"cells\": [],\n \"metadata\": {},\n \"nbformat\": 4,\n \"nbformat_minor\": 5\n}\n"
)

func putFile(t *testing.T, path, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

func gitHere(t *testing.T, args ...string) {
	t.Helper()
	args = append([]string{"-c", "user.name=A", "-c", "user.email=a@example.org", "-c", "commit.gpgsign=false"}, args...)
	if out, err := exec.Command("git", args...).CombinedOutput(); err != nil {
		t.Fatalf("git %v: %v: %s", args, err, out)
	}
}

func listedHere(t *testing.T) (found inventory, first listedExercise) {
	t.Helper()
	if err := json.Unmarshal([]byte(said(t, 0, "list", "--json")), &found); err != nil {
		t.Fatal(err)
	}
	return found, found.Exercises[slices.IndexFunc(found.Exercises, func(e listedExercise) bool { return e.Name == "03a-exactly-once" })]
}

func TestListSkipsUnreadableNotebooks(t *testing.T) {
	t.Chdir(changedClone(t, ""))
	putFile(t, "notebooks/01-good.ipynb", smallLesson)
	putFile(t, "notebooks/empty.ipynb", "")
	putFile(t, "notebooks/mine.ipynb", mergeMarker)
	putFile(t, firstExercise, mergeMarker)
	text := said(t, 0, "list")
	for _, want := range []string{"01-good", "notebooks/mine.ipynb: not a notebook: line 1", "notebooks/empty.ipynb: the file is empty", "Repair the file", "reset " + firstExercise} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in:\n%s", want, text)
		}
	}
	found, first := listedHere(t)
	if len(found.Notebooks) != 1 || len(found.Unreadable) != 3 || first.Path != "" || found.Next == first.Name || strings.Contains(text, "Not in this folder") {
		t.Errorf("%v, %v, next is %s:\n%s", found.Notebooks, found.Unreadable, found.Next, text)
	}
	said(t, 0, "reset", firstExercise)
	if found, first = listedHere(t); len(found.Unreadable) != 2 || first.Path != firstExercise {
		t.Errorf("after the reset: %v", found.Unreadable)
	}
	if s := said(t, 2, "reset", "notebooks/mine.ipynb"); !strings.Contains(s, "no original") || readText(t, "notebooks/mine.ipynb") != mergeMarker {
		t.Error(s)
	}
}

func TestRenamedExerciseStillCounts(t *testing.T) {
	t.Chdir(changedClone(t, "change"))
	const renamed = "exercises/week 3, done.ipynb"
	if err := os.Rename(firstExercise, renamed); err != nil {
		t.Fatal(err)
	}
	mine := readText(t, renamed)
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	if paths, err := submissions([]string{"03a"}); err != nil || paths[0] != renamed {
		t.Errorf("grade 03a takes %q, %v", paths, err)
	}
	if err := keepScores(h, []verdict.Verdict{{Exercise: "03a-exactly-once", Submission: renamed, Score: 60, MaxScore: 100}}); err != nil {
		t.Fatal(err)
	}
	if found, first := listedHere(t); first.Path != renamed || first.Best != 60 || found.Next != first.Name {
		t.Errorf("%s has %d points, and next is %s", first.Path, first.Best, found.Next)
	}
	said(t, 0, "reset", "03a")
	if _, first := listedHere(t); first.Path != firstExercise || readText(t, renamed) != mine {
		t.Errorf("reset by name must add a new notebook and leave the renamed one; the list has %s", first.Path)
	}
}

var smallLessons = []string{"notebooks/06-cap.ipynb", "notebooks/further/13.2-blocks.ipynb"}

func TestResetRestoresALesson(t *testing.T) {
	const damage = "{ my notes"
	makeClass := func(t *testing.T) string {
		dir := filepath.Join(t.TempDir(), "class")
		root, _ := filepath.Abs(".")
		if err := release.Students(t.Context(), root, dir, nil); err != nil {
			t.Fatal(err)
		}
		return dir
	}
	for name, prepare := range map[string]func(t *testing.T) setup.Home{
		"a clone with commits of the reader": func(t *testing.T) setup.Home {
			gitHere(t, "init", "-q")
			gitHere(t, "add", ".")
			gitHere(t, "commit", "-qm", "course")
			mine := t.TempDir()
			gitHere(t, "clone", "-q", ".", mine)
			t.Chdir(mine)
			putFile(t, smallLessons[0], strings.Replace(smallLesson, "{}", `{"mine": 1}`, 1))
			gitHere(t, "commit", "-qam", "mine")
			h, _ := setup.FindHere()
			return h
		},
		"a class's folder": func(t *testing.T) setup.Home {
			t.Chdir(makeClass(t))
			h, _ := setup.FindHere()
			return h
		},
		"an installed program's folder": func(t *testing.T) setup.Home {
			h := setup.Home{Root: makeClass(t)}
			h.Folder, _ = filepath.EvalSymlinks(t.TempDir())
			t.Chdir(h.Folder)
			return h
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			putFile(t, "go.mod", "module "+setup.Module+"\n")
			for _, lesson := range smallLessons {
				putFile(t, lesson, smallLesson)
			}
			for _, name := range []string{"00-start", "00-tour", "further/06-cap", "21-before-03a"} {
				putFile(t, "notebooks/"+name+".ipynb", smallLesson)
			}
			h := prepare(t)
			for _, lesson := range smallLessons {
				for _, arg := range []string{lesson, strings.TrimSuffix(filepath.Base(lesson), ".ipynb")} {
					putFile(t, lesson, damage+arg)
					var found inventory
					if found.read(h, lesson); !strings.Contains(found.Unreadable[0].Remedy, "reset "+lesson) {
						t.Errorf("the remedy is %q", found.Unreadable[0].Remedy)
					}
					done, err := reset(h, arg)
					if err != nil || readText(t, lesson) != smallLesson {
						t.Fatalf("reset %s: %v: %s", arg, err, readText(t, lesson))
					}
					if readText(t, done.Backup) != damage+arg {
						t.Errorf("the backup is wrong: %+v", done)
					}
				}
			}
			if backups, _ := filepath.Glob("backups/*.ipynb"); len(backups) != 4 {
				t.Errorf("the backups are %q", backups)
			}
			for number, lesson := range map[string]string{"06": smallLessons[0], "6": smallLessons[0], "13.2": smallLessons[1], "further/13.2": smallLessons[1]} {
				if err := os.Remove(lesson); err != nil {
					t.Fatal(err)
				}
				if _, err := reset(h, number); err != nil || readText(t, lesson) != smallLesson {
					t.Fatalf("reset %s: %v", number, err)
				}
			}
			// These names contain an exercise's number.
			const instructors, renamed = "notebooks/21-before-03a.ipynb", "notebooks/notes for 03a.ipynb"
			edited := strings.Replace(smallLesson, "{}", `{"mine": 2}`, 1)
			for file, want := range map[string]string{instructors: smallLesson, renamed: edited} {
				putFile(t, file, edited)
				if _, err := reset(h, file); readText(t, file) != want {
					t.Errorf("reset %s gives %v, and leaves %.200s", file, err, readText(t, file))
				}
			}
			for arg, want := range map[string]string{
				renamed: "no original",
				"00":    "choose from 00-start, 00-tour", "06-cpa": "did you mean 06-cap?", "notebooks/06-cpa.ipynb": "did you mean 06-cap?",
				"03a-exactly-ocne": "did you mean 03a-exactly-once?", "nonsense": "no lesson or exercise is called",
			} {
				if _, err := reset(h, arg); err == nil || !strings.Contains(err.Error(), want) {
					t.Errorf("reset %s gives %v, want %q", arg, err, want)
				}
			}
		})
	}
}
