package release

import (
	"encoding/json"
	"regexp"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Bet is a bet that a reader must place to finish a lesson.
type Bet struct {
	Question string `json:"question"`
	// Cell is the ID of the first text after the previous bet, at which a reader continues. It is "" for the top.
	Cell string `json:"cell"`
	// Former is the question of a released bet that counts in place of this one.
	Former string `json:"former,omitempty"`
}

// takeaways is the heading with which a lesson's main text ends.
var takeaways = regexp.MustCompile(`(?m)^## .*[Tt]akeaways`)

// Bets returns the bets in the main text of a published lesson. A scene that asks for nothing is no bet.
func Bets(lesson *notebook.Notebook) []Bet {
	bets := []Bet{}
	text, isAfterBet := "", false
	for _, cell := range lesson.Cells {
		if cell.Type == notebook.Markdown && takeaways.MatchString(cell.Source) {
			break
		}
		if cell.Type == notebook.Markdown && isAfterBet {
			text, isAfterBet = cell.ID, false
		}
		for _, output := range cell.Outputs {
			var scene struct {
				Question                  string
				Answers, Chart, Scorecard json.RawMessage
			}
			err := json.Unmarshal([]byte(output.String(live.SceneMIME)), &scene)
			if err == nil && (scene.Answers != nil || scene.Chart != nil || scene.Scorecard != nil) {
				bets = append(bets, Bet{scene.Question, text, formerQuestion(scene.Question)})
				isAfterBet = true
			}
		}
	}
	return bets
}
