package update

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/faultline-go/faultline/pkg/lab/carry"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// The front end stores these in the metadata of cells.
const (
	guessKey = "faultline_guess"  // the text that was typed below a prediction
	BetsKey  = "faultline_scenes" // a bet and the goals reached, by the scene's question
)

// sceneMIME is live.SceneMIME. That package would bring in the simulator.
const sceneMIME = "application/vnd.faultline.scene+json"

// withBets returns the fresh version of a file with those of the reader's bets, guesses and carried code
// that have a place in it, and reports whether all of them have. The other bets go to the
// last cell if that is a text, below which the lab lists them.
func withBets(name string, mine, fresh []byte) (merged []byte, allFit bool) {
	old, latest := parse(name, mine), parse(name, fresh)
	if old == nil {
		return fresh, true
	}
	if latest == nil {
		latest = &notebook.Notebook{}
	}
	placed, all, listed := 0, 0, false
	count := func(fits bool) {
		all++
		if fits {
			placed++
		}
	}
	for _, from := range old.Cells {
		if carriesCode(from) {
			count(placeCopy(latest, carry.In(from.Metadata)))
		}
		if guess, _ := from.Metadata[guessKey].(string); guess != "" {
			count(placeGuess(latest, from, guess))
		}
		bets, _ := from.Metadata[BetsKey].(map[string]any)
		for _, question := range slices.Sorted(maps.Keys(bets)) {
			if bets[question] == nil { // the front end has moved it to another key
				continue
			}
			fits := placeBet(latest, from, question, bets[question])
			if !fits && listBet(latest, question, bets[question]) {
				listed = true
				fits = from.Type == notebook.Markdown // it was only listed before, so nothing is lost
			}
			count(fits)
		}
	}
	if placed == 0 && !listed {
		return fresh, all == 0
	}
	merged, err := latest.Bytes()
	if err != nil {
		return fresh, false
	}
	return merged, placed == all
}

// placeGuess puts a guess below the same text as before, if that is still there.
func placeGuess(latest *notebook.Notebook, from *notebook.Cell, guess string) bool {
	for _, to := range latest.Cells {
		if to.Type == from.Type && to.Source == from.Source && to.Metadata[guessKey] == nil {
			setMetadata(to, guessKey, guess)
			return true
		}
	}
	return false
}

// placeBet puts a bet into the cell that offers the same bet, if there is one.
func placeBet(latest *notebook.Notebook, from *notebook.Cell, question string, bet any) bool {
	before, isKnown := sceneOf(from, question)
	for _, to := range latest.CodeCells() {
		now, asks := sceneOf(to, question)
		bets, _ := to.Metadata[BetsKey].(map[string]any)
		isSame := to.Source == from.Source // all that is left to compare if the reader has cleared the outputs
		if isKnown {
			// A bet without answers to choose from is a point on a chart, which depends on the code.
			isSame = now.Title == before.Title && slices.Equal(now.Answers, before.Answers) && (isSame || len(now.Answers) > 0)
		}
		if !asks || !isSame || bets[question] != nil {
			continue
		}
		if bets == nil {
			bets = map[string]any{}
		}
		bets[question] = bet
		setMetadata(to, BetsKey, bets)
		return true
	}
	return false
}

// listBet puts a bet on a question that is no longer asked into the last cell, and reports
// whether that is a text. If the question is there already, it gets a number.
func listBet(latest *notebook.Notebook, question string, bet any) bool {
	if len(latest.Cells) == 0 || latest.Cells[len(latest.Cells)-1].Type != notebook.Markdown {
		return false
	}
	last := latest.Cells[len(latest.Cells)-1]
	bets, _ := last.Metadata[BetsKey].(map[string]any)
	if bets == nil {
		bets = map[string]any{}
	}
	key := question
	for n := 2; bets[key] != nil; n++ {
		key = fmt.Sprintf("%s (%d)", question, n)
	}
	bets[key] = bet
	setMetadata(last, BetsKey, bets)
	return true
}

// scene is what a reader knows of a scene when placing a bet.
type scene struct {
	Title, Question string
	Answers         []string
}

// sceneOf returns the scene among a cell's outputs that asks a question.
func sceneOf(c *notebook.Cell, question string) (scene, bool) {
	for _, output := range c.Outputs {
		var s scene
		if json.Unmarshal([]byte(output.String(sceneMIME)), &s) == nil && s.Question == question {
			return s, true
		}
	}
	return scene{}, false
}

func setMetadata(c *notebook.Cell, key string, value any) {
	if c.Metadata == nil {
		c.Metadata = map[string]any{}
	}
	c.Metadata[key] = value
}
