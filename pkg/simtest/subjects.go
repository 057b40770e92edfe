package simtest

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/faultline-go/faultline/pkg/internal/show"
	"github.com/faultline-go/faultline/pkg/internal/twins"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file finds what a violation is about, and keeps the lines that mention it.

// mostInspected is the number of events in which a story looks into values, which is slow.
const mostInspected = 20_000

// terms returns the words of a text, such as "red", "p0.1" and "x=8". A number counts only together
// with the word before it, as in "term 3", and a time is rounded as a story rounds it.
func terms(text string) (list []string) {
	isInner := func(r rune) bool {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune(".=/#_-", r)
	}
	previous := ""
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !isInner(r) }) {
		word = strings.TrimRight(word, ".")
		if d, err := time.ParseDuration(word); err == nil && word != "0" {
			list = append(list, round(d).String())
		} else if strings.Trim(word, "0123456789") == "" {
			list = append(list, strings.ToLower(previous)+" "+word)
		} else {
			list = append(list, word)
		}
		previous = word
	}
	return list
}

// valuesOf returns the strings in the messages, the outputs and the writes of a trace.
func valuesOf(t *sim.Trace) map[string]bool {
	values, followed := map[string]bool{}, map[uintptr]bool{}
	for _, e := range t.Events[:min(len(t.Events), mostInspected)] {
		stringsIn(reflect.ValueOf(e.Value), values, followed)
	}
	return values
}

// namesInViolation returns the terms of the violation that have a digit, or that are the name of
// a process or a string in a message or an output. Its other words are taken for plain English.
func (n *narrator) namesInViolation() (names []string) {
	for _, term := range terms(n.err.Error()) {
		isName := strings.ContainsFunc(term, unicode.IsDigit) || n.values[term] || slices.Contains(n.recorded.Names, term)
		if isName && !slices.Contains(names, term) {
			names = append(names, term)
		}
	}
	return names
}

// termsOf returns those of a line. They include its time, and "node 2" for a line of n2.
func (n *narrator) termsOf(l line) []string {
	list := terms(n.clause(l))
	for _, id := range append([]sim.ID{l.node}, l.others...) {
		list = append(list, fmt.Sprint("node ", int(id)), n.recorded.Name(id))
	}
	if l.outputs > 0 {
		list = append(list, round(n.recorded.Events[l.index].At).String())
	}
	return list
}

// countSubjects counts the names from the violation that are among some terms.
func (n *narrator) countSubjects(list []string) (count int) {
	for _, name := range n.subjects {
		if slices.Contains(list, name) {
			count++
		}
	}
	return count
}

func (n *narrator) mentionsAny(l line, names []string) bool {
	return slices.ContainsFunc(n.termsOf(l), func(term string) bool { return slices.Contains(names, term) })
}

// mentions returns, for each name in the violation, the indexes of the lines that have it.
func (n *narrator) mentions() map[string][]int {
	mentions := map[string][]int{}
	for i, l := range n.lines {
		list := n.termsOf(l)
		for _, name := range n.subjects {
			if slices.Contains(list, name) {
				mentions[name] = append(mentions[name], i)
			}
		}
	}
	return mentions
}

// tellUnmentioned adds a line for each name in the violation that the run has, but that no line has. A
// line shows only a part of its event: a note hides an output, and a long value is cut.
func (n *narrator) tellUnmentioned() {
	events := n.recorded.Events[:min(n.last+1, mostInspected)]
	for _, name := range n.subjects {
		if slices.ContainsFunc(n.lines, func(l line) bool { return n.mentionsAny(l, []string{name}) }) {
			continue
		}
		for i, e := range events {
			action, whole := n.action(e)
			if !slices.Contains(terms(whole), name) {
				continue
			}
			if !slices.Contains(terms(action), name) {
				action += ", which contains " + name
			}
			n.lines = append(n.lines, line{index: i, node: e.Node, weight: periodic, occasion: action})
			break
		}
	}
}

// action says what a node does in one event of the trace, and returns the event's text without any cut.
func (n *narrator) action(e sim.Event) (action, whole string) {
	switch e.Kind {
	case sim.EventNote:
		return e.Text, e.Text
	case sim.EventStatus:
		return takingStatus(e.Text), e.Text
	case sim.EventOutput:
		action = "outputs " + brief(e.Value)
	case sim.EventSend:
		action = fmt.Sprintf("sends %s to %s", brief(e.Value), n.recorded.Name(e.Peer))
	case sim.EventDeliver:
		action = n.occasion(e)
	}
	if action == "" || e.Node == sim.Outside {
		return "", ""
	}
	return action, show.Named(twins.Content(e.Value))
}

// fewMentions is the number of deeds that a story can spare for one name.
const fewMentions = 3

func isDeed(l line) bool { return l.weight >= notable && l.node != sim.Outside }

// rareSubjects returns the names from the violation that at most so many of some lines have.
func (n *narrator) rareSubjects(counts func(line) bool, most int) (names []string) {
	mentions := n.mentions()
	for _, name := range n.subjects {
		if len(slices.DeleteFunc(mentions[name], func(i int) bool { return !counts(n.lines[i]) })) <= most {
			names = append(names, name)
		}
	}
	return names
}

// valuesAmong returns the names that are data, rather than a process, a time or a count.
func (n *narrator) valuesAmong(names []string) []string {
	isOther := func(name string) bool { return !n.values[name] || slices.Contains(n.recorded.Names, name) }
	return slices.DeleteFunc(slices.Clone(names), isOther)
}

// rareValues returns the values in the violation whose deeds all fit into a story.
func (n *narrator) rareValues() []string { return n.valuesAmong(n.rareSubjects(isDeed, 2*fewMentions)) }

// keepRareSubjects protects all deeds with a name from the violation, if only a few have that name.
func (n *narrator) keepRareSubjects() {
	rare := slices.Concat(n.rareSubjects(isDeed, fewMentions), n.rareValues())
	for i, l := range n.lines {
		if isDeed(l) && n.mentionsAny(l, rare) {
			n.lines[i].weight = essential
		}
	}
}

// dropDigressions drops the deeds that do to other values what the story tells of a rare value in the
// violation. If the story follows a value through the nodes' memory, it drops all deeds without that value.
func (n *narrator) dropDigressions(kept []bool) {
	rare := n.rareValues()
	isTold := map[string]bool{} // by the kind of deed
	for _, l := range n.lines {
		if isDeed(l) && n.mentionsAny(l, rare) {
			isTold[l.kind()] = true
		}
	}
	for i, l := range n.lines {
		if l.weight == notable && (isTold[l.kind()] || n.followed != nil && !n.mentionsAny(l, n.followed)) {
			kept[i] = false
		}
	}
}

// addMissingSubjects keeps a line for each name from the violation that the story lacks. It must be
// a deed if there is one. It prefers the event that first gave Eventually its error, then many names, then a late line.
func (n *narrator) addMissingSubjects(kept []bool) {
	rank := func(i int) []int {
		l := n.lines[i]
		isOnset := n.recorded.Events[l.index].Step == n.onset
		return []int{count(isOnset), n.countSubjects(n.termsOf(l)), int(l.weight), i}
	}
	mentions := n.mentions()
	for _, name := range n.subjects {
		candidates := mentions[name]
		if deeds := slices.DeleteFunc(slices.Clone(candidates), func(i int) bool { return !isDeed(n.lines[i]) }); len(deeds) > 0 {
			candidates = deeds
		}
		if len(candidates) == 0 || slices.ContainsFunc(candidates, func(i int) bool { return kept[i] }) {
			continue
		}
		best := slices.MaxFunc(candidates, func(a, b int) int { return slices.Compare(rank(a), rank(b)) })
		kept[best] = true
	}
}

// followMemory finds where a value that the violation names leaves a node's memory for good, or returns
// to it, without the node saying so. Only Eventually needs this, because a safety failure ends
// with the event that causes it. The last lines so far are those of the handlings.
func (n *narrator) followMemory(handlings []*handling) {
	if !n.lacksProgress() || n.spec.Eventually == nil {
		return
	}
	lines := n.lines[len(n.lines)-len(handlings):]
	for _, c := range n.lastReversals(handlings) {
		l := &lines[c.handling]
		if slices.Contains(terms(l.deed), c.name) {
			continue
		}
		change := fmt.Sprintf("no longer has %s in its memory", c.name)
		if c.isHeld {
			change = fmt.Sprintf("has %s in its memory again", c.name)
		}
		l.deed = strings.TrimPrefix(l.deed+", and "+change, ", and ")
		l.weight = max(l.weight, notable)
		if n.recorded.Events[l.index].Kind == sim.EventStart {
			l.occasion = "restarts"
		}
		if !slices.Contains(n.followed, c.name) {
			n.followed = append(n.followed, c.name)
			l.weight = essential
		}
	}
}

// reversal is an event in which a name leaves a node's memory, or returns to it.
type reversal struct {
	handling int
	node     sim.ID
	name     string
	isHeld   bool
}

// lastReversals repeats the run, and returns the last reversal of each name at each node, in order. It
// returns none if the story is too long to inspect.
func (n *narrator) lastReversals(handlings []*handling) (list []reversal) {
	w, err := sim.New(n.schedule, n.nodes)
	if err != nil || len(handlings) > mostInspected {
		return nil
	}
	type place struct {
		node sim.ID
		name string
	}
	held := map[place]bool{} // has an entry once the node has held the name
	for i, h := range handlings {
		e := n.recorded.Events[h.index]
		w.RunUntil(func(w *sim.World) bool { return w.Steps() >= e.Step })
		if h.isCut || isEffect(e) || !w.Up(e.Node) {
			continue
		}
		memory := map[string]bool{}
		stringsIn(reflect.ValueOf(w.Node(e.Node)), memory, map[uintptr]bool{})
		for _, name := range n.subjects {
			wasHeld, isKnown := held[place{e.Node, name}]
			if memory[name] == wasHeld {
				continue
			}
			held[place{e.Node, name}] = memory[name]
			if isKnown {
				list = slices.DeleteFunc(list, func(r reversal) bool { return r.node == e.Node && r.name == name })
				list = append(list, reversal{i, e.Node, name, memory[name]})
			}
		}
	}
	return list
}
