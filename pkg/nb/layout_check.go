package nb

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// anchorOf checks how an actor is placed. It returns the index of the actor that it is
// In or Beside, or -1. An error continues a sentence that begins with the actor.
func anchorOf(a Actor, cast []Actor) (int, error) {
	byHand := a.X != 0 || a.Y != 0 || a.W != 0 || a.H != 0 || a.Track != [2]float64{}
	_, hasSlider := shareOf(a.Control)
	switch {
	case a.Kind == "line" && a.isArranged():
		return -1, errors.New("is a line, which has no place of its own: give it only From and To")
	case a.From != "" || a.To != "":
		return -1, checkLine(a, cast)
	case a.Row < 0 || a.Column < 0:
		return -1, errors.New("has a negative Row or Column: count them from 1")
	case a.isArranged() && byHand:
		return -1, errors.New("has both a row or an anchor and coordinates: leave out X, Y, W, H and Track")
	case a.Drag && (!a.isArranged() || a.Beside != "" || !hasSlider || a.isShape()):
		return -1, errors.New("has Drag, which needs a drawing or a sign in a Row, and the Control of a slider or a choice")
	case !a.isArranged() && !byHand && slices.ContainsFunc(cast, Actor.isArranged):
		return -1, errors.New("has no place: give it a Row, or put it In a shape or Beside another actor")
	case a.Beside == "" && a.In == "":
		return -1, nil
	}
	field, key := "In", a.In
	if a.Beside != "" {
		field, key = "Beside", a.Beside
	}
	anchor, err := findActor(cast, field, key)
	switch {
	case err != nil:
		return -1, err
	case !cast[anchor].isArranged():
		return -1, fmt.Errorf("has %s %q, which is not in a row: give that actor a Row", field, key)
	case field == "In" && !cast[anchor].isShape() && cast[anchor].Kind != "curtain":
		return -1, fmt.Errorf("has In %q, which is not a shape: use Beside, or give that actor a Kind such as island or area", key)
	}
	return anchor, nil
}

func checkLine(a Actor, cast []Actor) error {
	if a.Kind != "line" || a.From == "" || a.To == "" {
		return errors.New(`has From or To: a line needs both, and the Kind "line"`)
	}
	for _, end := range [][2]string{{"From", a.From}, {"To", a.To}} {
		k, err := findActor(cast, end[0], end[1])
		if err != nil {
			return err
		}
		if cast[k].Kind == "line" {
			return fmt.Errorf("has %s %q, which is a line: join two other actors", end[0], end[1])
		}
	}
	return nil
}

// findActor returns the index of the only actor with the key that a field refers to.
func findActor(cast []Actor, field, key string) (int, error) {
	var found []int
	var keys []string
	for i, a := range cast {
		if a.key() == key {
			found = append(found, i)
		} else if a.key() != "" {
			keys = append(keys, a.key())
		}
	}
	switch len(found) {
	case 0:
		return -1, fmt.Errorf("has %s %q, but no actor has that Key or Name: choose one of %s", field, key, strings.Join(keys, ", "))
	case 1:
		return found[0], nil
	}
	return -1, fmt.Errorf("has %s %q, but actors %d and %d both have that Key or Name: give each its own Key", field, key, found[0], found[1])
}

// shareOf returns how far a control stands between its first and its last option, from 0 to 1.
func shareOf(label string) (share float64, ok bool) {
	if label == "" {
		return 0, false
	}
	for _, c := range shownControls() {
		if c.Label == label && len(c.Options) > 1 {
			return float64(c.Chosen) / float64(len(c.Options)-1), true
		}
	}
	return 0, false
}
