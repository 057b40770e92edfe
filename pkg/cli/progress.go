//go:build !windows

package cli

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/nb"
)

// progress records how far the student in this folder has got with each exercise.
// It is stored in .faultline/progress.json, which git ignores.
type progress map[string]standing

// standing is what was reached in one exercise.
type standing struct {
	Best  int `json:"best"`  // points, of gradings of the exercise's own notebook
	Hints int `json:"hints"` // how many general hints were given

	Worth int `json:"worth,omitempty"` // points that the exercise has here; 0: its own

	Step string `json:"step,omitempty"` // the check whose hint was given last

	Pointer string `json:"pointer,omitempty"` // what was given in place of that check's own hint

	Checks map[string]int `json:"checks,omitzero"` // how many hints of each check were given

	Failed string `json:"failed,omitempty"` // the first check that failed in the latest grading
	Graded string `json:"graded,omitempty"` // the notebook's hashOfCells in that grading

	Solved string `json:"solved,omitempty"` // the notebook's hashOfCells, if the latest grading gave full marks

	Earned map[string]float64 `json:"earned,omitempty"` // the share of the points that each graded text has earned, by its hashOfText
}

// hashOfText is like hashOfCells, but ignores the empty cells that running the last cell adds.
func hashOfText(path string) string {
	n, err := notebook.Read(path)
	if err != nil {
		return ""
	}
	hash := sha256.New()
	for _, cell := range n.Cells {
		if cell.Source != "" {
			fmt.Fprintf(hash, "%s %q\n", cell.Type, cell.Source)
		}
	}
	return fmt.Sprintf("%.8x", hash.Sum(nil))
}

// pointsOf returns how many of an exercise's points the text of a notebook has earned, or nil if it has not been graded.
func (s standing) pointsOf(path string, points int) *int {
	if s.Best == 0 {
		return nil
	}
	if share, ok := s.Earned[hashOfText(path)]; ok {
		return new(int(share*float64(points) + 1e-9)) // rounded down, like Best
	}
	if s.Solved != "" && s.Solved == hashOfCells(path) { // earlier releases recorded only this
		return &points
	}
	return nil
}

// hashOfCells identifies a notebook's text, whatever its outputs. It returns "" if the notebook cannot be read.
func hashOfCells(path string) string {
	n, err := notebook.Read(path)
	if err != nil {
		return ""
	}
	var sources []string
	for _, cell := range n.Cells {
		sources = append(sources, cell.Source)
	}
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q", sources)))
}

// worth is the exercise with the points that it has here.
func (p progress) worth(e *exercise.Exercise) *exercise.Exercise {
	return e.Worth(cmp.Or(p[e.Name].Worth, e.Max()))
}

// points are those of the exercises that do not have their own here.
func (p progress) points() release.Points {
	points := release.Points{}
	for name, s := range p {
		if s.Worth != 0 {
			points[name] = s.Worth
		}
	}
	return points
}

// withPoints returns a copy of the progress with other points for some exercises, ours or added ones.
// What was reached before counts in proportion.
func (p progress) withPoints(points map[string]int, added ...*exercise.Exercise) (progress, error) {
	p = maps.Clone(p)
	for name, n := range points {
		e, err := exercise.Find(slices.Concat(gradable, added), name)
		if err != nil {
			return nil, err
		}
		s := p[e.Name]
		s.Best, s.Worth = s.Best*n/p.worth(e).Max(), n
		p[e.Name] = s
		if n <= 0 || slices.ContainsFunc(p.worth(e).Checks, func(c exercise.Check) bool { return c.Points == 0 }) {
			return nil, fmt.Errorf("%d points are too few for the %d checks of %s: give it more", n, len(e.Checks), e.Name)
		}
	}
	return p, nil
}

func progressFile(h setup.Home) string { return filepath.Join(h.Own(), "progress.json") }

// readProgress reads the file, and the points of a class's folder; no file yet is no
// progress.
func readProgress(h setup.Home) (progress, error) {
	data, err := os.ReadFile(progressFile(h))
	p := progress{}
	if err == nil {
		err = json.Unmarshal(data, &p)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s cannot be read (%w): remove it to reset your progress", progressFile(h), err)
	}
	points, err := release.ReadPoints(h.Course())
	if points == nil && err == nil { // in an image, the reader's folder is not the class's folder
		points, err = release.ReadPoints(h.Root)
	}
	for name, n := range points {
		s := p[name]
		if e, err := exercise.Find(gradable, name); err == nil {
			s.Best = s.Best * n / p.worth(e).Max() // the class may have changed the points since
		}
		s.Worth = n
		p[name] = s
	}
	return p, err
}

func (p progress) write(h setup.Home) error {
	if err := os.MkdirAll(h.Own(), 0o755); err != nil {
		return fmt.Errorf("progress cannot be saved: %w", err)
	}
	return writeFile(progressFile(h), func(w io.Writer) error { return writeIndented(w, p) })
}

// keepScores notes the points of those submissions that are one's own, where
// they are better than before, and the check with which hint should help.
func keepScores(h setup.Home, reports []verdict.Verdict) error {
	p, err := readProgress(h)
	if err != nil {
		return err
	}
	changed, own := false, workPaths(h)
	for _, r := range reports {
		isFull, share := r.Full(), float64(r.Score)/float64(max(r.MaxScore, 1))
		if e, err := exercise.Find(course.Exercises, r.Exercise); err == nil && r.MaxScore > 0 {
			r.Score = r.Score * p.worth(e).Max() / r.MaxScore // a course file may count with other points
		}
		if r.Exercise == "" || !isOwn(h, own, r) {
			continue
		}
		s := p[r.Exercise]
		s.Best = max(s.Best, r.Score)
		if r.Error == "" {
			s.Failed = firstFailed(r)
			s.Graded = hashOfCells(r.Submission)
			earned := map[string]float64{}
			maps.Copy(earned, s.Earned)
			earned[hashOfText(r.Submission)] = share
			s.Earned = earned
		}
		s.Solved = ""
		if isFull {
			s.Solved = hashOfCells(r.Submission)
		}
		if reflect.DeepEqual(s, p[r.Exercise]) {
			continue
		}
		changed = true
		p[r.Exercise] = s
	}
	if !changed {
		return nil
	}
	return p.write(h)
}

// isOwn says whether a submission is by the one who works in this folder: it is
// the exercise's own notebook, or a copy in the folder whose button was pressed.
// The teachers' solutions are not.
func isOwn(h setup.Home, own map[string]string, r verdict.Verdict) bool {
	path, err := filepath.Abs(r.Submission)
	if err != nil {
		return false
	}
	if real, err := filepath.EvalSymlinks(path); err == nil {
		path = real
	}
	if path == notebookOf(h, r.Exercise) || path == own[r.Exercise] {
		return true
	}
	inside, err := filepath.Rel(h.Course(), path)
	return nb.OnPage() && err == nil && filepath.IsLocal(inside) && filepath.Dir(inside) != release.Solutions
}

// notebookOf is where the exercise of that name is solved.
func notebookOf(h setup.Home, name string) string {
	return filepath.Join(h.Course(), release.ExerciseDir, name+release.NotebookFile)
}

// next is the exercise that one is at: of those in the folder that have points
// left the one whose notebook was changed last, else the first. A quiz that has
// not been begun comes last. Nil: none has points left.
func (p progress) next(h setup.Home) *exercise.Exercise { return p.nextAmong(h, workPaths(h)) }

// nextAmong is next for the exercises that have these notebooks.
func (p progress) nextAmong(h setup.Home, paths map[string]string) *exercise.Exercise {
	var states []exerciseState
	for _, e := range course.Exercises {
		info, err := os.Stat(paths[e.Name])
		if err != nil {
			continue
		}
		s := exerciseState{Exercise: e, done: p[e.Name].Best >= p.worth(e).Max()}
		if !s.done && p.begun(h, work{e, paths[e.Name]}) {
			s.edited = info.ModTime()
		}
		states = append(states, s)
	}
	return nextExercise(states)
}

// exerciseState is what the choice of the next exercise depends on.
type exerciseState struct {
	*exercise.Exercise
	done   bool
	edited time.Time // zero if its notebook is as it was handed out
}

// nextExercise is the rule of [progress.next]. The web version has the same rule in
// progress.js, and both are tested with testdata/progress.json.
func nextExercise(states []exerciseState) *exercise.Exercise {
	var next exerciseState
	for _, s := range states {
		if s.done {
			continue
		}
		skipsQuiz := next.Exercise != nil && next.Name == quiz.Practice.Name && next.edited.IsZero()
		if next.Exercise == nil || skipsQuiz || s.edited.After(next.edited) {
			next = s
		}
	}
	return next.Exercise
}

// begun says whether the exercise's notebook is other than it was handed out.
func (p progress) begun(h setup.Home, w work) bool {
	is, err := os.ReadFile(w.path)
	if err != nil {
		return false
	}
	was, err := release.Original(h.Root, w.Exercise)
	return err == nil && !p.sameButForPoints(w.Exercise, is, was)
}

// sameButForPoints compares two notebooks of an exercise.
func (p progress) sameButForPoints(e *exercise.Exercise, a, b []byte) bool {
	if p[e.Name].Worth == 0 {
		return bytes.Equal(a, b)
	}
	own := release.Points{e.Name: e.Max()}
	a, errA := own.Apply(e, a)
	b, errB := own.Apply(e, b)
	return errA == nil && errB == nil && bytes.Equal(a, b)
}

// withPoints gives an exercise's notebook the points that it has in this folder.
func withPoints(h setup.Home, e *exercise.Exercise, data []byte) ([]byte, error) {
	p, err := readProgress(h)
	if err != nil {
		return nil, err
	}
	return p.points().Apply(e, data)
}
