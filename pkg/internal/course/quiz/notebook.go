package quiz

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// cellKey is the entry in a cell's metadata that makes it an answer cell. The answer
// itself is the cell's text, so any front end can edit it.
const cellKey = "faultline_quiz"

const blankAnswer = "**Your answer:** "

// field is the metadata of an answer cell, from which our extension builds its form.
type field struct {
	Question string   `json:"question"`
	Number   int      `json:"number"`
	Version  string   `json:"version"`
	Options  []string `json:"options,omitempty"`
	Units    []string `json:"units,omitempty"`
	// Key is present only in the practice quiz. Grading never reads it.
	Key *key `json:"key,omitempty"`
}

type key struct {
	Value       float64 `json:"value"` // the right number, or the index of the right option
	Tolerance   float64 `json:"tolerance"`
	Solution    string  `json:"solution"`
	Explanation string  `json:"explanation"`
}

// header is the entry "faultline" in the notebook's metadata.
type header struct {
	Exercise string `json:"exercise"`
	Quiz     struct {
		Version   string   `json:"version"`
		Student   *Student `json:"student,omitempty"`
		Signature string   `json:"signature,omitempty"`
	} `json:"quiz"`
}

// comment returns the header as a comment in markdown, which survives the tools that remove metadata.
// Base64 keeps a student's name from being read as markup.
func (h header) comment() string {
	return "<!-- faultline " + base64.StdEncoding.EncodeToString(must(json.Marshal(h))) + " -->"
}

var headerComment = regexp.MustCompile(`<!-- faultline (\S+) -->`)

// headerOf returns a notebook's header, from its text unless the metadata names a student.
// Students can edit both, so a graded quiz must still pass [header.verify].
func headerOf(n *notebook.Notebook) header {
	h := convert[header](n.Metadata["faultline"])
	if h.Quiz.Student != nil {
		return h
	}
	for _, c := range n.Cells {
		if m := headerComment.FindStringSubmatch(c.Source); m != nil {
			if data, err := base64.StdEncoding.DecodeString(m[1]); err == nil {
				return convert[header](json.RawMessage(data))
			}
		}
	}
	return h
}

// convert copies a value into one of another type, through JSON. What does not fit is left out.
func convert[T any](from any) (to T) {
	if data, err := json.Marshal(from); err == nil {
		decoder := json.NewDecoder(strings.NewReader(string(data)))
		decoder.UseNumber()
		_ = decoder.Decode(&to)
	}
	return to
}

const practiceIntroduction = `These questions follow [the tour](../notebooks/00-blockchain-tour.ipynb) and need no programming. Most do not repeat its rules, so take the tour first. Allow about 30 minutes, and have paper and a calculator at hand.

Choose an option or type a number, and press **Check** to see whether you are right and why. You may try again. **Verdict** in the toolbar adds up your points. Your answers are saved with this page; in the web version, they stay in this browser.

You can ignore the menus, the list of files and the status bar, even if it says “No Kernel”: there is nothing to wait for.`

const gradedIntroduction = `This quiz was written for **%s**. Other students have different questions, so hand in this file and no other.

Choose an option or type a number. You can change your answers until you hand the notebook in. **Verdict** in the toolbar shows whether any answers are missing, but only your instructor can grade them. Save the notebook when you have finished; in the web version, then choose *File → Download*.`

// fallback wraps what is shown only if the answers have no forms.
func fallback(text string) string {
	return "\n\n<div class=\"faultline-quiz-fallback\">\n\n" + text + "\n\n</div>"
}

const howToType = "The quiz's forms need `faultline lab` and the notebook's original metadata. To answer without them, double-click the line *Your answer* below a question, " +
	"and type a letter or a number at its end. If there is no **Verdict** button, save the notebook and run `faultline grade` with its path."

// Notebook returns the quiz as a notebook without answers filled in. It has only markdown
// cells, so it needs no kernel. Only the practice quiz contains its key.
func (z Quiz) Notebook() (*notebook.Notebook, error) {
	h, introduction := header{Exercise: Practice.Name}, "# "+Practice.Title+"\n\n"+practiceIntroduction
	if s := z.Student; s != nil {
		title := Graded.Title
		if s.Resit {
			title += " (resit)"
		}
		h.Exercise, introduction = Graded.Name, "# "+title+"\n\n"+fmt.Sprintf(gradedIntroduction, markdown(s.String()))
	}
	h.Quiz.Version, h.Quiz.Student, h.Quiz.Signature = z.version(), z.Student, z.signature
	n := &notebook.Notebook{FormatMinor: 5, Metadata: map[string]any{"faultline": convert[map[string]any](h)}}
	if z.Student != nil {
		introduction += "\n\n" + h.comment()
	}
	n.Cells = append(n.Cells, textCell("introduction", introduction+fallback(howToType)))
	for i, q := range z.Questions {
		cell, err := q.cell(i + 1)
		if err != nil {
			return nil, fmt.Errorf("question %d: %w", i+1, err)
		}
		n.Cells = append(n.Cells, cell, q.answerCell(i+1, z.Student == nil))
	}
	closing := "## Before you hand in\n\nPress **Verdict** to check that every question has an answer, and save the notebook."
	if z.Student == nil {
		closing = "## Your result\n\nPress **Verdict** in the toolbar to add up your points. **Start over** clears all answers." + fallback(z.explanations())
	}
	n.Cells = append(n.Cells, textCell("closing", closing))
	return n, nil
}

// String returns the student's name with the ID, or only the ID if there is no name.
func (s Student) String() string {
	if s.Name == "" || s.Name == s.ID {
		return s.ID
	}
	return fmt.Sprintf("%s (%s)", s.Name, s.ID)
}

func textCell(id, source string) *notebook.Cell {
	return &notebook.Cell{Type: notebook.Markdown, ID: id, Source: source, Metadata: map[string]any{"editable": false, "deletable": false}}
}

func (q Question) cell(number int) (*notebook.Cell, error) {
	cell := textCell(q.ID, q.source(number))
	if q.Picture != nil {
		png, err := q.PNG()
		if err != nil {
			return nil, err
		}
		cell.Extra = map[string]any{"attachments": map[string]any{q.ID + ".png": map[string]any{"image/png": base64.StdEncoding.EncodeToString(png)}}}
	}
	return cell, nil
}

// source returns the text of the cell that asks the question.
func (q Question) source(number int) string {
	source := fmt.Sprintf("## %d. %s\n\n%s", number, q.Title, q.Text)
	if q.Picture != nil {
		source += fmt.Sprintf("\n\n![%s](attachment:%s.png)", q.Description, q.ID)
	}
	var options []string
	for i, option := range q.Options {
		options = append(options, fmt.Sprintf("- **%s.** %s", letterOf(i), option))
	}
	if options != nil {
		source += fallback(strings.Join(options, "\n"))
	}
	return source
}

func (q Question) answerCell(number int, withKey bool) *notebook.Cell {
	f := field{Question: q.ID, Number: number, Version: q.version(), Options: q.Options, Units: q.Units}
	if withKey {
		f.Key = &key{Value: q.Value, Tolerance: q.Tolerance, Solution: q.Solution(), Explanation: q.Explanation}
		if len(q.Options) > 0 {
			f.Key.Value = float64(q.Right)
		}
	}
	return &notebook.Cell{Type: notebook.Markdown, ID: q.ID + answerSuffix, Source: blankAnswer,
		Metadata: map[string]any{"deletable": false, cellKey: convert[map[string]any](f)}}
}

const answerSuffix = "-answer"

func (z Quiz) explanations() string {
	var list []string
	for i, q := range z.Questions {
		list = append(list, fmt.Sprintf("<details><summary>Answer to question %d</summary><p><b>%s.</b> %s</p></details>", i+1, q.Solution(), html.EscapeString(q.Explanation)))
	}
	return strings.Join(list, "\n")
}

var markup = regexp.MustCompile("[\\\\`*_\\[\\]<>&$~|]")

// markdown escapes a text from a roster, so that it is shown as it is.
func markdown(text string) string {
	return markup.ReplaceAllStringFunc(strings.Join(strings.Fields(text), " "), func(s string) string {
		if s == "$" {
			return "<span>&#36;</span>" // MathJax reads the rendered text, but does not look across elements
		}
		return fmt.Sprintf("&#%d;", s[0])
	})
}

// fieldsOf returns the metadata of each answer cell, by the cell's index. If a tool has removed it, the cell's
// ID names the question, or else the heading above it. For other cells, the Question is empty.
func fieldsOf(n *notebook.Notebook) []field {
	fields, hasCell := make([]field, len(n.Cells)), map[string]bool{}
	for i, c := range n.Cells {
		fields[i] = convert[field](c.Metadata[cellKey])
		if id, ok := strings.CutSuffix(c.ID, answerSuffix); ok && fields[i].Question == "" {
			fields[i].Question = id
		}
		hasCell[fields[i].Question] = true
	}
	isHeading := func(i int) bool { return i >= 0 && i < len(n.Cells) && strings.HasPrefix(n.Cells[i].Source, "## ") }
	question := ""
	for i, c := range n.Cells {
		switch {
		case isHeading(i):
			question = questionIn(c)
		case fields[i].Question != "" || hasCell[question]:
		case answerLabel.MatchString(c.Source), isHeading(i-1) && isHeading(i+1): // a student may type over the label
			fields[i].Question = question
		}
	}
	return fields
}

// questionIn returns the ID of the question whose heading a cell begins with, or "".
func questionIn(c *notebook.Cell) string {
	for _, list := range [][]topic{topics, statementTopics, retiredTopics} {
		for i, t := range list {
			if strings.HasPrefix(c.Source, fmt.Sprintf("## %d. %s\n", i+1, t.title)) {
				return t.id
			}
		}
	}
	return ""
}

// isAskedIn reports whether a notebook has the text of each of the quiz's questions.
func (z Quiz) isAskedIn(n *notebook.Notebook) bool {
	for i, q := range z.Questions {
		if !q.isAskedIn(n, i+1) {
			return false
		}
	}
	return true
}

func (q Question) isAskedIn(n *notebook.Notebook, number int) bool {
	source := q.source(number)
	return slices.ContainsFunc(n.Cells, func(c *notebook.Cell) bool { return strings.Contains(c.Source, source) })
}

// Clear removes the answers from the notebook of a quiz.
func Clear(n *notebook.Notebook) {
	for i, f := range fieldsOf(n) {
		if c := n.Cells[i]; f.Question != "" {
			c.Source = blankAnswer
			delete(c.Metadata, cellKey+"_checked")
		}
	}
}

// Solve writes the right answers into the quiz's notebook.
func (z Quiz) Solve(n *notebook.Notebook) {
	for i, f := range fieldsOf(n) {
		for _, q := range z.Questions {
			if q.ID == f.Question {
				n.Cells[i].Source = blankAnswer + q.Solution()
			}
		}
	}
}
