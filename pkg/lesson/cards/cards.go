// Package cards draws rows of labelled boxes, such as the blocks of a chain or the
// votes of a quorum. Its pictures are narrow enough to be read on a phone.
//
// Deprecated: Use chart.HashChain for blocks, chart.Quorums for votes, or nb.Scene.
package cards

import (
	"errors"
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/nb"
)

// Card is one box.
type Card struct {
	// Text may have several lines. The first one is bold.
	Text string
	// Color is blue, orange, green, red or grey. The default is grey. The text should
	// say what the colour says, because not every reader can tell colours apart.
	Color string
}

// Row is a row of cards. The cards of all rows are aligned in columns.
type Row struct {
	// Name is written above the row.
	Name  string
	Cards []Card
	// Linked draws an arrow from each card to the one before it, as in a blockchain.
	Linked bool
}

// Add appends a card to the row. Its text is formatted as by fmt.Sprintf.
func (r *Row) Add(color, format string, args ...any) {
	r.Cards = append(r.Cards, Card{Text: fmt.Sprintf(format, args...), Color: color})
}

// Show shows the rows between a title and a note, which may be empty. It reports
// invalid input as nb.Show does.
func Show(title, note string, rows ...Row) {
	if live.Asked() {
		return
	}
	if err := check(rows); err != nil {
		nb.Show(chart.Failed(fmt.Errorf("cards.Show: %w", err)))
		return
	}
	text := describe(title, rows)
	nb.Output{"image/svg+xml": render(title, note, text, rows), "text/plain": text, chartMIME: "{}"}.Show()
}

// chartMIME makes Faultline's JupyterLab treat the SVG like a picture of package chart.
const chartMIME = "application/vnd.faultline.chart+json"

const maxRows, maxColumns = 12, 30

func check(rows []Row) error {
	if len(rows) == 0 {
		return errors.New("there are no rows: give at least one")
	}
	if len(rows) > maxRows {
		return fmt.Errorf("there are %d rows: give at most %d", len(rows), maxRows)
	}
	for _, row := range rows {
		if len(row.Cards) > maxColumns {
			return fmt.Errorf("the row %q has %d cards: give at most %d", row.Name, len(row.Cards), maxColumns)
		}
		for _, card := range row.Cards {
			if _, known := styles[card.Color]; !known {
				return fmt.Errorf("the card %q has the colour %q: use blue, orange, green, red or grey", card.Text, card.Color)
			}
		}
	}
	return nil
}

// describe returns the picture as one line of text, for screen readers.
func describe(title string, rows []Row) string {
	sentences := []string{title}
	for _, row := range rows {
		var texts []string
		for _, card := range row.Cards {
			texts = append(texts, strings.ReplaceAll(card.Text, "\n", " "))
		}
		sentences = append(sentences, fmt.Sprintf("%s [%s]", row.Name, strings.Join(texts, " | ")))
	}
	return strings.Join(sentences, ". ") + "."
}
