package tour

import (
	"encoding/json"
	"fmt"
	"html"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/scorecard"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/nb"
)

// Design is the reader's chain in the last scene. It has seven computers, and two shops.
type Design struct {
	// Mining selects Nakamoto consensus. Otherwise the computers vote, with Tendermint.
	Mining bool
	// Quorum is how many of the seven votes make a decision. Mining ignores it.
	Quorum int
	// Sell reports whether a shop hands over a bike now. It is called again whenever something
	// changes, so it must depend only on its arguments. A vote that has been decided counts as
	// one confirmation. The shop is cut off if it reaches fewer computers than the quorum or,
	// with mining, than a majority. A payment is repeated if the shop has been shown it before.
	Sell func(confirmations int, cutOff, repeated bool) bool
}

// Play runs all of Alice's tricks against the design, and shows the scorecard. Make the
// cell's controls first. If the design cannot be run, Play panics with the reason.
func (d Design) Play() {
	if err := showScorecard(scorecard.Design(d)); err != nil {
		panic(fmt.Sprintf("tour.Design.Play: %v", err))
	}
}

const yourChainQuestion = "Which chain would you build for Bob?"

// scorecardScene is what the front end gets.
type scorecardScene struct {
	Key       string    `json:"key"`
	Question  string    `json:"question"`
	Controls  any       `json:"controls,omitempty"`
	Goals     []nb.Goal `json:"goals"`
	Scorecard shownCard `json:"scorecard"`
}

type shownCard struct {
	Rows      []shownRow `json:"rows"`
	Total     shownTally `json:"total"`
	Resembles string     `json:"resembles"`
	Note      string     `json:"note"`
}

type shownRow struct {
	Name  string `json:"name"`
	Story string `json:"story"`
	Cause string `json:"cause"`
	shownTally
}

type shownTally struct {
	Stolen     shownFigure `json:"stolen"`
	TurnedAway shownFigure `json:"turnedAway"`
	Wait       shownFigure `json:"wait"`
}

// shownFigure is a number with the length of its bar, from 0 to 1.
type shownFigure struct {
	Text  string  `json:"text"`
	Share float64 `json:"share"`
}

func showScorecard(d scorecard.Design) error {
	key := live.Key("scorecard")
	if question, isAsked := live.Question(key); isAsked {
		return answerWithReplay(d, question)
	}
	if live.Asked() {
		return nil
	}
	card, err := scorecard.Score(d)
	if err != nil {
		return err
	}
	shown := showCard(card)
	data, err := json.Marshal(scorecardScene{
		Key:       key,
		Question:  yourChainQuestion,
		Controls:  live.Staging.Controls(),
		Goals:     yourChainGoals(card.Total),
		Scorecard: shown,
	})
	if err != nil {
		return err
	}
	nb.Output{
		live.SceneMIME: string(data),
		"text/html":    shown.still(),
		"text/plain":   shown.summary(),
	}.Show()
	return nil
}

func yourChainGoals(total scorecard.Tally) []nb.Goal {
	sells := len(total.Waits) > 0
	isQuick := sells && total.Wait() < time.Second
	return []nb.Goal{
		{Text: "Lose no bike.", Reached: sells && total.Stolen == 0},
		{Text: "Turn away no customer.", Reached: total.TurnedAway == 0},
		{
			Text:    "Lose at most ten bikes, with a typical wait of less than a second.",
			Reached: isQuick && total.Stolen <= 10,
		},
	}
}

func showCard(card scorecard.Card) shownCard {
	shown := shownCard{
		Total:     showTally(card.Total, len(card.Rows)*scorecard.Days),
		Resembles: card.Resembles,
		Note: fmt.Sprintf("Each trick is simulated on %d days. Every day Alice tries it once, and "+
			"Carol wants a bike from each shop. She leaves after %s. The typical wait is the "+
			"median over the bikes that she gets. Mining is a lottery, so other days would give "+
			"somewhat different numbers.", scorecard.Days, roughly(scorecard.Patience)),
	}
	for _, row := range card.Rows {
		tally := showTally(row.Tally, scorecard.Days)
		shown.Rows = append(shown.Rows, shownRow{row.Name, row.Story, row.Cause, tally})
	}
	return shown
}

func showTally(t scorecard.Tally, days int) shownTally {
	figure := func(text string, value, most int64) shownFigure {
		// The share is rounded up, so that only zero has no bar.
		return shownFigure{text, float64(min((100*value+most-1)/most, 100)) / 100}
	}
	visits := int64(t.TurnedAway + len(t.Waits))
	shown := shownTally{
		Stolen:     figure(fmt.Sprint(t.Stolen), int64(t.Stolen), int64(days)),
		TurnedAway: figure(fmt.Sprint(t.TurnedAway), int64(t.TurnedAway), visits),
		Wait:       figure(roughly(t.Wait()), int64(t.Wait()), int64(scorecard.Patience)),
	}
	if len(t.Waits) == 0 {
		shown.Wait.Text = "no sale"
	}
	return shown
}

// roughly returns a duration in the one unit that suits it.
func roughly(d time.Duration) string {
	switch {
	case d < 10*time.Second:
		return fmt.Sprintf("%.1f s", d.Seconds())
	case d < 90*time.Second:
		return fmt.Sprintf("%.0f s", d.Seconds())
	case d < 2*time.Hour:
		return fmt.Sprintf("%.0f min", d.Minutes())
	}
	return fmt.Sprintf("%.2g hours", d.Hours())
}

func (c shownCard) summary() string {
	return fmt.Sprintf(
		"Bikes stolen: %s. Customers turned away: %s. Typical wait: %s. This chain resembles %s",
		c.Total.Stolen.Text, c.Total.TurnedAway.Text, c.Total.Wait.Text, c.Resembles)
}

// still returns the scorecard for a viewer that runs no scripts.
func (c shownCard) still() string {
	var b strings.Builder
	line := func(tag string, texts ...string) {
		b.WriteString("<tr>")
		for _, text := range texts {
			fmt.Fprintf(&b, `<%s style="text-align:left">%s</%[1]s>`, tag, html.EscapeString(text))
		}
		b.WriteString("</tr>")
	}
	b.WriteString("<table>")
	line("th", "Trick", "Bikes stolen", "Customers turned away", "Typical wait", "What happens")
	for _, r := range c.Rows {
		line("td", r.Name, r.Stolen.Text, r.TurnedAway.Text, r.Wait.Text, r.Story+" "+r.Cause)
	}
	total := c.Total
	line("th", "Across all tricks", total.Stolen.Text, total.TurnedAway.Text, total.Wait.Text, "")
	fmt.Fprintf(&b, "</table><p><b>This chain resembles</b> %s</p><p>%s</p>",
		html.EscapeString(c.Resembles), html.EscapeString(c.Note))
	return b.String()
}
