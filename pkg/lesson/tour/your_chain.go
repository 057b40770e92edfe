package tour

import (
	"encoding/json"
	"fmt"
	"html"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lesson/tour/internal/scorecard"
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
	// MembersOnly lets only the seven computers vote. Otherwise every name that joins has a vote.
	// It cannot be combined with Mining.
	MembersOnly bool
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
	// Day is the number of the day to replay.
	Day int `json:"day"`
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
		Controls:  nb.ShownControls(),
		Goals:     yourChainGoals(d, card.Total),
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

func yourChainGoals(d scorecard.Design, total scorecard.Tally) []nb.Goal {
	losesLittle := 5*total.Robbed < total.Days && 5*total.TurnedAway < total.Visits
	return []nb.Goal{
		{Text: "Lose no bike.", Reached: total.TurnedAway < total.Visits && total.Robbed == 0},
		{Text: "Turn away no customer.", Reached: total.TurnedAway == 0},
		{
			Text:    "Let anybody join, with thefts and lost customers each below 20%.",
			Reached: !d.MembersOnly && losesLittle,
		},
	}
}

func showCard(card scorecard.Card) shownCard {
	shown := shownCard{Total: showTally(card.Total), Resembles: card.Resembles, Note: noteOn(card)}
	for _, row := range card.Rows {
		shown.Rows = append(shown.Rows, shownRow{row.Name, row.Story, row.Cause, row.Example, showTally(row.Tally)})
	}
	return shown
}

// noteOn says how the figures were counted, and how exact they are.
func noteOn(card scorecard.Card) string {
	days := card.Rows[0].Days
	sample := fmt.Sprintf("Each trick was simulated on %d days", days)
	if card.IsRough {
		sample = fmt.Sprintf("The code has been edited, so each trick was simulated afresh, on only %d days", days)
	}
	varies := func(r scorecard.Row) bool { return r.Robbed%days != 0 || r.TurnedAway%days != 0 }
	if slices.ContainsFunc(card.Rows, varies) {
		// This is two standard errors of a share of one half, which has the largest.
		sample += fmt.Sprintf(", and chance can move a share by about %.0f points", 100/math.Sqrt(float64(days)))
	}
	return fmt.Sprintf("%s. Every day Alice tries it once, and Carol waits up to %s at each shop. "+
		"The typical wait is the median. The totals treat all tricks as equally likely.",
		sample, roughly(scorecard.Patience))
}

func showTally(t scorecard.Tally) shownTally {
	shown := shownTally{
		Stolen:     showShare(t.Robbed, t.Days),
		TurnedAway: showShare(t.TurnedAway, t.Visits),
		Wait:       shownFigure{roughly(t.Wait), barOf(int64(t.Wait), int64(scorecard.Patience))},
	}
	if t.TurnedAway == t.Visits {
		shown.Wait.Text = "no sale"
	}
	return shown
}

// showShare returns a percentage. Only never is 0%, and only always is 100%.
func showShare(part, whole int) shownFigure {
	text := fmt.Sprintf("%d%%", (100*part+whole/2)/whole)
	switch {
	case part > 0 && 100*part < whole:
		text = "<1%"
	case part < whole && 100*part > 99*whole:
		text = ">99%"
	}
	return shownFigure{text, barOf(int64(part), int64(whole))}
}

// barOf returns the length of a bar. It rounds up, so that only zero has none.
func barOf(value, most int64) float64 { return float64(min((100*value+most-1)/most, 100)) / 100 }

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
		"Successful thefts: %s. Customers turned away: %s. Typical wait: %s. This chain resembles %s",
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
	line("th", "Trick", "Successful thefts", "Customers turned away", "Typical wait", "What happens")
	for _, r := range c.Rows {
		line("td", r.Name, r.Stolen.Text, r.TurnedAway.Text, r.Wait.Text, r.Story+" "+r.Cause)
	}
	total := c.Total
	line("th", "Across all tricks", total.Stolen.Text, total.TurnedAway.Text, total.Wait.Text, "")
	fmt.Fprintf(&b, "</table><p><b>This chain resembles</b> %s</p><p>%s</p>",
		html.EscapeString(c.Resembles), html.EscapeString(c.Note))
	return b.String()
}
