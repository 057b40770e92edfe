package grading

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
)

func openAndJudge(ctx context.Context, dir folder.Folder, exercises []*exercise.Exercise) (*Class, error) {
	plan, err := coursefile.Read(dir.Path("course.yaml"), exercises)
	if err != nil {
		return nil, err
	}
	c, err := OpenClass(ctx, dir, plan, exercises, november(30, 0))
	if err != nil {
		return nil, err
	}
	return c, c.Judge(ctx, judge)
}

// snapshot returns the content of each file in the class's folder, by its path.
func (s *school) snapshot() map[string]string {
	files := map[string]string{}
	s.must(fs.WalkDir(os.DirFS(s.dir.Path()), ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && path != folder.MovesFile {
			files[path] = s.read(path)
		}
		return err
	}))
	return files
}

// migrate requires that a run only proposes moves, and that making them twice loses no file.
func (s *school) migrate(exercises []*exercise.Exercise) (script string) {
	s.Helper()
	before := s.snapshot()
	if _, err := openAndJudge(s.Context(), s.dir, exercises); err == nil || !strings.Contains(err.Error(), "nothing was graded") {
		s.Fatalf("the old layout gives the error %v", err)
	}
	if !maps.Equal(s.snapshot(), before) {
		s.Fatal("the refused run has changed the folder")
	}
	for range 2 {
		if out, err := exec.Command("sh", s.dir.Path(folder.MovesFile)).CombinedOutput(); err != nil {
			s.Fatalf("%v: %s", err, out)
		}
	}
	after := slices.Collect(maps.Values(s.snapshot()))
	for path, text := range before {
		if !slices.Contains(after, text) {
			s.Errorf("%s is lost", path)
		}
	}
	return s.read(folder.MovesFile)
}

// Each release wrote its folder. In it, Ben is late, Cem's time is typed, Ann has a deduction,
// Dua has points by hand, and the quiz names its worksheet.
func TestFoldersOfEarlierReleasesOpenWhole(t *testing.T) {
	quizzes := []*exercise.Exercise{quiz.Practice, quiz.Graded}
	for _, release := range []string{"03a3186e", "7866d0fa", "b5dc9634"} {
		for _, keepsOut := range []bool{true, false} {
			t.Run(fmt.Sprint(release, " ", keepsOut), func(t *testing.T) {
				s := &school{T: t, dir: folder.Folder(t.TempDir())}
				s.must(os.CopyFS(s.dir.Path(), os.DirFS("testdata/"+release)))
				s.edit("course.yaml", "secret: .*\n", "") // writing quizzes takes long
				old, records := s.rows("out/grades.csv"), s.snapshot()
				if !keepsOut {
					s.remove("out")
				}
				s.migrate(quizzes)
				run := func() {
					c, err := openAndJudge(t.Context(), s.dir, quizzes)
					s.must(err)
					s.summary, err = c.Publish(t.Context(), s.dir.Path())
					s.must(err)
				}
				run()
				const change = "Eli Eck, 00a: 0 → unknown"
				if hasRecord := keepsOut || release == "b5dc9634"; strings.Contains(strings.Join(s.summary.Changes, "\n"), change) != hasRecord {
					t.Errorf("the changes are %q", s.summary.Changes)
				}
				s.edit("course.yaml", "closes:", "collected: 2025-11-20, closes:")
				run()
				if now := s.rows("out/grades.csv"); !reflect.DeepEqual(now, old) || s.find(folder.MovesFile) != nil {
					t.Errorf("the grades are\n%q, not\n%q: %q", now, old, s.summary.Decisions)
				}
				for _, name := range []string{"by-hand.csv", "people.csv", "uploads.csv"} {
					if !strings.HasPrefix(s.snapshot()[name], records[name]) && release == "b5dc9634" {
						t.Errorf("%s has lost lines:\n%s", name, s.read(name))
					}
				}
				if len(s.rows("times.csv")) != 4 || !strings.Contains(s.read("out/upload/moodle-00a.csv"), ",97,") || !strings.Contains(s.read("out/upload/moodle-00b.csv"), ",55,") {
					t.Errorf("the times or uploads are incomplete:\n%s%s", s.read("times.csv"), s.read("out/upload/moodle-00a.csv"))
				}
			})
		}
	}
}

func TestProposedMoves(t *testing.T) {
	s := twoExercises(t)
	const sheet = "Identifier,Full name,Grade,Maximum Grade\nParticipant 12,Bo Birch,,10\n"
	moves := map[string]string{
		"week 2/Bo Birch_12_assignsubmission_file/02a.ipynb": "02a/week 2/Bo Birch_12_assignsubmission_file/02a.ipynb",
		"week 2/grades.csv":             "02a/week 2 grades.csv",
		"export.csv":                    "gradebooks/export.csv",
		"Bo Birch/it's $(x)\n00c.ipynb": "00c/Bo Birch/it's $(x)\n00c.ipynb",
		"Bo Birch/both.zip":             "0[02][ac]/Bo Birch/both.zip",
		"Bo Birch/notes\n.pdf":          "Bo Birch/notes\n.pdf",
		"clones/s2/00c.ipynb":           "repositories/s2/clones/00c.ipynb",
		"Ada Alder/00c-warm-up.ipynb":   "Ada Alder/00c-warm-up.ipynb", // its place is taken
		"mixed.zip":                     "mixed.zip",
	}
	for name := range moves {
		s.write("in/"+name, earning(5))
	}
	s.write("in/week 2/grades.csv", sheet)
	s.write("in/export.csv", s.export())
	s.write("in/Bo Birch/notes\n.pdf", "%PDF")
	s.write("in/Bo Birch/both.zip", zipOf(t, "00c.ipynb", earning(1), "02a.ipynb", earning(2)))
	s.write("in/mixed.zip", zipOf(t, "bo_1_901_00c.ipynb", earning(1), "bo_1_902_02a.ipynb", earning(2)))
	s.write("in/clones/s2/.git/HEAD", "")
	script := s.migrate(exercises)
	for from, to := range moves {
		if found := s.find("in/" + to); len(found) != 1+strings.Count(from, "both") {
			t.Errorf("%q is at %q after this script:\n%s", from, found, script)
		}
	}
	if !strings.Contains(script, "#   in/mixed.zip: it is unclear") {
		t.Errorf("the script does not list what is unclear:\n%s", script)
	}
}
