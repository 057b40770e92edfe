package reader

import (
	"encoding/json"
	"fmt"
	"html"
)

// answer tells answers.js where the outputs for one combination of a cell's choices are.
type answer struct {
	Values map[string]string `json:"values"`
	File   string            `json:"file"` // relative to the page
}

// writeAnswers writes a file for each answer that has been computed for these lessons.
func (w *writer) writeAnswers(lessons []*lesson) error {
	for _, l := range lessons {
		l.answers = map[int][]answer{}
		for _, cell := range l.live {
			for _, a := range cell.Answers {
				address, err := w.writePacked(pack(a.Outputs))
				if err != nil {
					return err
				}
				l.answers[cell.Index] = append(l.answers[cell.Index], answer{a.Values, address})
			}
		}
	}
	return nil
}

// answerAttributes returns the attributes that list the answers of the cell with this index, or "".
func (l *lesson) answerAttributes(index int) string {
	if l.answers[index] == nil {
		return ""
	}
	list, _ := json.Marshal(l.answers[index]) // strings cannot fail
	return fmt.Sprintf(` data-cell="%d" data-answers="%s"`, index, html.EscapeString(string(list)))
}
