package verdict

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/text/saved"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// maxSize is how large a submission may be without its outputs, in bytes.
const maxSize = 10 << 20

// Submission is one notebook to grade, or a student who handed in none.
type Submission struct {
	Path string // also that of a file in a zip, as if that were a folder
	Name string // as it is shown
	// Student is who handed it in, by one name in all submissions.
	Student string
	// Who is the same as the class's list has it, and Origin as the path has it.
	Who    roster.Student
	Origin roster.Origin
	// As is the name of the exercise that a notebook is taken for that names none, or for
	// which another kind of file stands in.
	As string
	// Repository is the folder of the student's git clone, if it lies in one.
	Repository string
	// Revision names an earlier version of the file in that clone, as COMMIT:PATH, which
	// is graded in place of the file. Origin.Time is then the time of the commit.
	Revision string
	// Problem says why there is nothing to grade. Empty: there is.
	Problem string
	// Empty reports that the student has certainly handed in no work on the exercise.
	Empty bool
}

// Read reads the notebook. Its outputs are left out: they count for nothing, and
// may be large.
func (s Submission) Read() (*notebook.Notebook, error) {
	n, _, err := s.read()
	return n, err
}

// read also gives the file's time.
func (s Submission) read() (*notebook.Notebook, time.Time, error) {
	if s.Problem != "" {
		return nil, time.Time{}, errors.New(s.Problem)
	}
	data, at, err := content(s.Path)
	if s.Revision != "" {
		data, err = roster.Revision{Name: s.Revision}.Content(s.Repository, maxFile)
	}
	if err != nil {
		return nil, at, fmt.Errorf("%s: %w", s.Name, err)
	}
	text := saved.Notebook(data)
	n, err := parse(text)
	if err != nil {
		return nil, at, fmt.Errorf("%s: %w", s.Name, cmp.Or(notebook.WrongFile(text), err))
	}
	return n, at, nil
}

// parse reads a notebook of format 3 or 4, which must be UTF-8.
func parse(data []byte) (*notebook.Notebook, error) {
	if plain, err := withoutOutputs(data); err == nil {
		data = plain
	}
	if len(data) > maxSize {
		return nil, fmt.Errorf("it is larger than %d MB, even without its outputs", maxSize>>20)
	}
	return notebook.Parse(data)
}

// withoutOutputs drops the outputs of a notebook, and makes one of format 3
// one of format 4.
func withoutOutputs(data []byte) ([]byte, error) {
	var top map[string]json.RawMessage
	if err := json.Unmarshal(data, &top); err != nil {
		return nil, err
	}
	type cells []map[string]json.RawMessage
	var list cells
	var sheets []struct{ Cells cells }
	if err := json.Unmarshal(top["worksheets"], &sheets); err == nil {
		for _, sheet := range sheets {
			list = append(list, sheet.Cells...)
		}
		delete(top, "worksheets")
		top["nbformat"], top["nbformat_minor"] = json.RawMessage("4"), json.RawMessage("0")
	} else if err := json.Unmarshal(top["cells"], &list); err != nil {
		return nil, err
	}
	for _, cell := range list {
		if source, ok := cell["input"]; ok {
			cell["source"], cell["execution_count"] = source, cell["prompt_number"]
		}
		switch string(cell["cell_type"]) {
		case `"code"`:
			cell["outputs"] = json.RawMessage("[]")
		case `"heading"`:
			cell["cell_type"] = json.RawMessage(`"markdown"`)
		}
	}
	var err error
	if top["cells"], err = json.Marshal(list); err != nil {
		return nil, err
	}
	return json.Marshal(top)
}

// exercise is what the submission is for; the notebook is nil if it cannot be read.
func (s Submission) exercise(n *notebook.Notebook, exercises []*exercise.Exercise) (*exercise.Exercise, error) {
	e, err := named(s.Path, exercises), error(nil)
	if n != nil {
		e, err = identify(n, s.Path, exercises)
	}
	if s.As != "" && (e == nil || s.Problem != "") { // what is handed in instead does not get a row of its own
		return exercise.Find(exercises, s.As)
	}
	return e, err
}

// handedIn is when the submission was handed in, and who says so; at is the
// file's own time. In a download from Moodle or Canvas, and in a clone, that is the
// download's.
func (s Submission) handedIn(at time.Time) (time.Time, string) {
	switch {
	case s.Revision != "":
		return s.Origin.Time, byGit
	case s.Origin.System != "":
		return s.Origin.Time, s.Origin.System
	case s.Repository != "":
		return roster.Committed(s.Repository, s.Path), byGit
	case at.IsZero():
		return at, ""
	}
	return at, byFile
}

// Identify finds the exercise that the notebook at a path is for, as Grade does.
func Identify(path string, exercises []*exercise.Exercise) (*exercise.Exercise, error) {
	n, err := Submission{Path: path, Name: sandbox.Shown(path)}.Read()
	if err != nil {
		return nil, err
	}
	return identify(n, path, exercises)
}

// identify finds the exercise that a notebook is for: the one that its
// metadata names (faultline.exercise), else the one in its text, else the one in its file's name.
func identify(n *notebook.Notebook, path string, exercises []*exercise.Exercise) (*exercise.Exercise, error) {
	if ours, ok := n.Metadata["faultline"].(map[string]any); ok {
		if name, ok := ours["exercise"].(string); ok {
			e, err := exercise.Find(exercises, name)
			if err != nil {
				return nil, fmt.Errorf("%s: its metadata names an exercise that is not known: %w", path, err)
			}
			return e, nil
		}
	}
	var sources []string
	for _, c := range n.Cells {
		sources = append(sources, c.Source)
	}
	if e, err := exercise.Find(exercises, notebook.ExerciseOf(sources)); err == nil {
		return e, nil
	}
	if e := named(path, exercises); e != nil {
		return e, nil
	}
	if e, err := exercise.Find(exercises, notebook.Authored(sources)); err == nil {
		return e, nil
	}
	if notebook.IsLesson(strings.Join(sources, "\n")) {
		return nil, fmt.Errorf("%s: %w, and seems to be a lesson: the file to hand in is in the folder exercises", path, errNameless)
	}
	return nil, fmt.Errorf("%s: %w: begin the file's name with the exercise's, such as %s, or use grade --exercise", path, errNameless, exercises[0].Name)
}

var errNameless = errors.New("it does not say which exercise it is")

// submissionsFor leaves what students handed in for one exercise, where they hand in all that
// they have. A notebook that names no exercise is taken for it if the student has no
// better one. A student who has none keeps one submission, with a Problem.
func submissionsFor(e *exercise.Exercise, list []Submission, exercises []*exercise.Exercise) []Submission {
	type choice struct{ right, unnamed, others []Submission }
	choices := map[string]*choice{}
	var students []string
	for _, s := range list {
		c := choices[s.Student]
		if c == nil {
			c = &choice{}
			choices[s.Student], students = c, append(students, s.Student)
		}
		n, _ := s.Read() // grading says why it cannot be read
		other, _ := s.exercise(n, exercises)
		s.As = e.Name
		switch {
		case other == e:
			c.right = append(c.right, s)
		case other != nil || s.Problem != "":
			c.others = append(c.others, s)
		default:
			c.unnamed = append(c.unnamed, s)
		}
	}
	var chosen []Submission
	for _, student := range students {
		switch c := choices[student]; {
		case c.right != nil:
			chosen = append(chosen, c.right...)
		case c.unnamed != nil:
			chosen = append(chosen, likeliest(c.unnamed, e)...)
		default:
			s := c.others[0]
			if s.Problem == "" {
				s.Problem = fmt.Sprintf("nothing of %s was handed in, only %s", e.Name, filepath.Base(s.Name))
				s.Empty = true
			}
			chosen = append(chosen, s)
		}
	}
	return chosen
}

// likeliest are those of the notebooks that declare what the exercise asks for;
// if none does, the first.
func likeliest(list []Submission, e *exercise.Exercise) []Submission {
	fit := slices.DeleteFunc(slices.Clone(list), func(s Submission) bool {
		n, err := s.Read()
		if err == nil {
			_, err = Extract(n, e)
		}
		return err != nil
	})
	if len(fit) == 0 {
		return list[:1]
	}
	return fit
}

// named is the exercise whose name, or number as a word, is in that of the file or
// its folder; nil if there is none.
func named(path string, exercises []*exercise.Exercise) *exercise.Exercise {
	for _, part := range []string{stem(path), filepath.Base(filepath.Dir(path))} {
		words := strings.FieldsFunc(part, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
		for _, e := range exercises {
			number, _, _ := strings.Cut(e.Name, "-")
			if strings.Contains(part, e.Name) || slices.Contains(words, number) {
				return e
			}
		}
	}
	return nil
}
