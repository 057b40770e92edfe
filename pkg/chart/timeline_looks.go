package chart

import (
	"image/color"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
)

// noStatus is the state of a process that has reported none.
const noStatus = "no status"

// stateLook is how a state's bar differs: in height, fill and hatching.
type stateLook struct {
	colour  color.RGBA
	height  draw.Length // share of a row
	full    bool        // filled with the colour rather than with a paler one
	hatched bool
	dashed  bool
	held    bool // it has a thick border, because the process holds on to a value
}

var stateLooks = map[string]stateLook{
	"leader":    {colour: blue, height: 0.72, full: true},
	"primary":   {colour: blue, height: 0.72, full: true},
	"candidate": {colour: orange, height: 0.52, hatched: true},
	"follower":  {colour: sky, height: 0.3},
	"backup":    {colour: sky, height: 0.3},
	"down":      {colour: middle, height: 0.52, dashed: true},
	"paused":    {colour: middle, height: 0.3, hatched: true, dashed: true},
	noStatus:    {colour: dark, height: 0.1, dashed: true},
}

var otherStates = []stateLook{
	{colour: green, height: 0.52},
	{colour: purple, height: 0.52, hatched: true},
	{colour: vermillion, height: 0.72, full: true},
	{colour: soft, height: 0.3, full: true},
	{colour: orange, height: 0.72, full: true},
	{colour: blue, height: 0.3, hatched: true},
	{colour: green, height: 0.72, full: true},
	{colour: purple, height: 0.3, full: true},
	{colour: sky, height: 0.52, hatched: true},
	{colour: vermillion, height: 0.3},
	{colour: black, height: 0.52, full: true},
	{colour: middle, height: 0.72, hatched: true},
}

// neutralStates are the looks of states without a value, beside states with one.
var neutralStates = []stateLook{
	{colour: middle, height: 0.52},
	{colour: soft, height: 0.72},
	{colour: middle, height: 0.3, hatched: true},
	{colour: soft, height: 0.52, full: true},
	{colour: soft, height: 0.3},
	{colour: middle, height: 0.72, hatched: true},
}

var (
	numbers    = regexp.MustCompile(`\d+`)
	finalWords = []string{"decide", "decides", "decided", "chosen", "committed", "executed", "applied", "final"}
	heldWords  = []string{"lock", "locks", "locked", "prepared", "precommitted", "accepted"}
	negations  = []string{"no", "not", "never"}
)

func mentionsColour(state string) bool {
	_, ok := hues.Mentioned(state)
	return ok
}

// kindOf returns what the states with the same look have in common.
func (l *timeline) kindOf(state string) string {
	if l.hasValues {
		return numbers.ReplaceAllString(state, "…")
	}
	return state
}

// chooseLooks gives a look to each state.
func (l *timeline) chooseLooks() {
	spare, byKind, used := otherStates, map[string]stateLook{}, 0
	if l.hasValues {
		spare = neutralStates
	}
	for _, state := range l.states {
		kind := l.kindOf(state)
		if _, seen := byKind[kind]; !seen {
			look, isFixed := l.fixedLook(state)
			if !isFixed {
				look = spare[used%len(spare)]
				used++
			}
			byKind[kind] = look
		}
		l.looks[state] = byKind[kind]
	}
}

// fixedLook returns the look that a state has in every picture, if there is one.
func (l *timeline) fixedLook(state string) (look stateLook, ok bool) {
	value, isValue := hues.Mentioned(state)
	if !isValue {
		look, ok = stateLooks[state]
		return look, ok && (!l.hasValues || look.dashed) // a blue leader would look like the value blue
	}
	switch {
	case isDecision(state):
		return stateLook{colour: value.Color, height: 0.8, full: true}, true
	case affirms(state, heldWords):
		return stateLook{colour: value.Color, height: 0.72, held: true}, true
	}
	return stateLook{colour: value.Color, height: 0.52}, true
}

func isDecision(state string) bool { return affirms(state, finalWords) }

// affirms reports whether a state has one of some words, and no negation.
func affirms(state string, list []string) bool {
	words := strings.Fields(strings.NewReplacer(":", " ", ",", " ", "=", " ").Replace(strings.ToLower(state)))
	says := func(list []string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return slices.Contains(list, word) })
	}
	return says(list) && !says(negations)
}
