package handout

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const mayBeSolved = "it is an exercise's notebook, and may be solved"

// These recognise an exercise whose metadata has been removed: by a check or a quiz's question.
var (
	exerciseCode = regexp.MustCompile(`nb\.Card\(.*\w\.Check\(`)
	exerciseText = regexp.MustCompile(`class="faultline-quiz-fallback"`)
)

func isExercise(n *notebook.Notebook) bool {
	own, _ := n.Metadata["faultline"].(map[string]any)
	return own["exercise"] != nil || slices.ContainsFunc(n.Cells, func(c *notebook.Cell) bool {
		sign := exerciseCode
		if c.Type == notebook.Markdown {
			sign = exerciseText
		}
		return isAnswer(c) || c.Metadata[carry.Key] != nil || sign.MatchString(c.Source)
	})
}

func isAnswer(c *notebook.Cell) bool {
	g, _ := c.Grading()
	return g != nil && g.Solution || c.Metadata["faultline_quiz"] != nil
}

// readNotebook returns an empty notebook for a file that is not a readable one.
func readNotebook(files fs.FS, name string) *notebook.Notebook {
	data, _ := fs.ReadFile(files, name)
	if n, err := notebook.Parse(data); err == nil {
		return n
	}
	return &notebook.Notebook{}
}

// noteAnswers records the notebooks among the exercises that have other answers than the blank ones at root.
func (l *List) noteAnswers(root string) {
	names, _ := fs.Glob(l.files, "exercises/[^.]*.ipynb") // the pattern is valid
	for _, name := range names {
		blank := readNotebook(os.DirFS(root), path.Join(layout.BlankIn(root), path.Base(name)))
		_, noSolution := fs.Stat(os.DirFS(root), "solutions/"+path.Base(name))
		switch {
		case blank.Cells == nil && noSolution != nil:
			l.LeftOut[name] = "it is not one of the course's exercises"
		case blank.Cells != nil && !slices.Equal(answersIn(blank), answersIn(readNotebook(l.files, name))):
			l.LeftOut[name] = "students only ever get the blank exercise"
			l.answered = append(l.answered, name)
		}
	}
}

// HasWork reports whether the exercise at this path in a clone has an answer or carried code that is
// neither in the blank exercise of the last release nor in fresh, which is the next one. If no cell is
// marked as an answer, as after a tool has removed the metadata, any cell may be one.
func HasWork(root, name string, fresh []byte) bool {
	files := os.DirFS(root)
	own, textsOf := readNotebook(files, name), answersIn
	if !slices.ContainsFunc(own.Cells, isAnswer) {
		textsOf = allTextsIn
	}
	stubs := textsOf(readNotebook(files, path.Join(layout.BlankIn(root), path.Base(name))))
	if n, err := notebook.Parse(fresh); err == nil {
		stubs = append(stubs, textsOf(n)...)
	}
	return slices.ContainsFunc(textsOf(own), func(answer string) bool { return !slices.Contains(stubs, answer) })
}

func allTextsIn(n *notebook.Notebook) []string {
	texts := answersIn(n)
	for _, c := range n.Cells {
		texts = append(texts, c.Source)
	}
	return texts
}

// answersIn returns the answer cells' texts, and the code that is carried from earlier parts.
func answersIn(n *notebook.Notebook) (answers []string) {
	for _, c := range n.Cells {
		if isAnswer(c) {
			answers = append(answers, c.Source)
		}
		carried, _ := c.Metadata[carry.Key].(map[string]any)
		if cells, _ := carried["cells"].([]any); len(cells) > 0 {
			answers = append(answers, fmt.Sprint(cells))
		}
	}
	return answers
}
