package reader

import (
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"html/template"
	"io/fs"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// quizPage has all questions of the practice quiz. The tour's page takes its questions from there.
const quizPage = "quiz.html"

// taughtBy names the text cell of the tour that teaches each question, or that it builds on.
var taughtBy = map[string]string{
	"definition": "double-spend-ask", "drift": "timestamps-ask", "silence": "one-computer-ask",
	"loss": "retries-ask", "retries": "retries-ask", "generals": "two-generals-ask",
	"replication": "backup-ask", "majority": "raft-ask", "order": "raft-ask", "cap": "cap-ask",
	"faults": "who-lies-ask", "byzantine": "two-thirds-ask", "quorum": "two-thirds-ask",
	"timeouts": "timeouts-ask", "timing": "timeouts-ask",
	"links": "proof-of-work-ask", "work": "proof-of-work-ask", "partition": "longest-chain-ask", "eventual": "longest-chain-ask",
	"forks": "confirmations-ask", "risk": "confirmations-ask", "latency": "latency-ask", "algorithms": "latency-ask",
	"database": "your-chain-ask", "third": "your-chain-ask",
}

// question is a question of the practice quiz.
type question struct {
	ID     string
	Text   template.HTML
	Field  string // the metadata of its answer cell, as JSON
	Lesson string // the address of the passage that teaches it; "" if the tour has none
}

// readQuiz reads the practice quiz that the lab offers. A site may have none.
func (w *writer) readQuiz() error {
	data, err := fs.ReadFile(w.Lab, quizPath)
	if errors.Is(err, fs.ErrNotExist) || w.RootOnly {
		return nil
	} else if err != nil {
		return err
	}
	n, err := notebook.Parse(data)
	if err != nil {
		return fmt.Errorf("%s: %w", quizPath, err)
	}
	w.quizFile = data
	for i, cell := range n.Cells {
		field, ok := cell.Metadata["faultline_quiz"].(map[string]any)
		if !ok || i == 0 {
			continue
		}
		encoded, _ := json.Marshal(field) // it was read from JSON
		q := question{ID: fmt.Sprint(field["question"]), Text: template.HTML(unlinked().render(n.Cells[i-1], "")), Field: string(encoded)}
		if tour := w.lesson(tourPath); tour != nil && slices.ContainsFunc(tour.notebook.Cells, func(c *notebook.Cell) bool { return c.ID == taughtBy[q.ID] && c.ID != "" }) {
			q.Lesson = tour.Page + "#" + cellAnchor(taughtBy[q.ID])
		}
		w.questions = append(w.questions, q)
	}
	return nil
}

func cellAnchor(id string) string { return "cell-" + id }

// questionsOn returns a fold with the questions that these cells of the tour teach, or "" if they teach none.
func questionsOn(cells []*notebook.Cell, questions []question) string {
	var ids []string
	for _, cell := range cells {
		for _, q := range questions {
			if q.Lesson != "" && taughtBy[q.ID] == cell.ID {
				ids = append(ids, q.ID)
			}
		}
	}
	if len(ids) == 0 {
		return ""
	}
	count := wording.Count(len(ids), "question")
	return fmt.Sprintf(`<details class="questions" data-questions="%s"><summary>Check yourself: %s</summary><p><a href="%s#question-%s">Open the quiz</a></p></details>`+"\n",
		html.EscapeString(strings.Join(ids, " ")), count, quizPage, html.EscapeString(ids[0]))
}

func (w *writer) writeQuiz() error {
	if len(w.questions) == 0 {
		return nil
	}
	file, err := w.writePacked(pack(w.quizFile))
	if err != nil {
		return err
	}
	return w.writePage(folder+"/"+quizPage, "quiz.html", map[string]any{
		"Title": "Quiz", "Description": "Questions on distributed systems and blockchains that need no programming. Every answer is explained.",
		"Questions": w.questions, "Notebook": file, "Lab": "../" + labAddress(quizPath), "Start": w.link(startPath),
	})
}
