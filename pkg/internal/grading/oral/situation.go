package oral

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/oral/witness"
)

// Situation is everything that a handler reads in one event.
type Situation struct {
	Node, Role string
	Peers      string
	Event      string // such as "receives"
	From       string // the sender of a message
	Trigger    string // the message, or the timer's name
	State      []Fact
	Givens     []Fact // calls of code that is not the student's, with their results
}

// Fact is a name or an expression with its value.
type Fact struct{ Name, Value string }

// The limits that keep a question within about three minutes.
const (
	mostRan       = 45   // different lines
	mostSteps     = 25   // calls, and rounds of loops
	mostGivens    = 6    // different calls
	mostSituation = 1100 // characters
	mostQuoted    = 240  // lines of the functions that run
	shortValue    = 40   // characters of a field that is shown although the event does not read it
)

var digest = regexp.MustCompile(witness.Digest + "[0-9a-f]{16}")

// width returns about how many characters a text takes on the page.
func width(text string) int { return len(text) - 15*strings.Count(text, witness.Digest) }

// text returns all values of the situation.
func (t Situation) text() string {
	var b strings.Builder
	b.WriteString(t.Trigger)
	for _, f := range slices.Concat(t.State, t.Givens) {
		b.WriteString(" " + f.Value)
	}
	return b.String()
}

// situation returns what a reader needs to follow an event, which may be given in two versions:
// without a change and with it. The fields named in also are shown in any case. It returns
// false if a page cannot give everything, or if following the event takes too long.
func (s *source) situation(also []string, versions ...*event) (Situation, bool) {
	e := versions[0]
	t := Situation{Node: witness.Show(e.node), Role: e.role, Peers: strings.Trim(witness.Show(e.peers), "[]"), Trigger: e.trigger}
	switch {
	case e.handler == "Start":
		t.Event = "starts"
	case e.handler == "Timer":
		t.Event = "handles the timer"
	case e.from < 0:
		t.Event, t.From = "receives", "sim.Outside"
	default:
		t.Event, t.From = "receives", witness.Show(e.from)
	}
	read, near, orders := map[string]bool{}, map[string]bool{}, false
	for _, v := range versions {
		if !v.done || v.unclear || len(v.ran) > mostRan || v.steps > mostSteps {
			return t, false
		}
		for _, line := range v.ran {
			d, at := s.declarationAt(line), s.statements[line]
			if d == nil || !d.function || at != nil && at.unclear {
				return t, false
			}
			if maps.Copy(near, d.names); at != nil {
				maps.Copy(read, at.names)
				orders = orders || at.orders
			}
		}
		if s.size(s.needed(v.ran)) > mostQuoted {
			return t, false
		}
	}
	for _, v := range e.before {
		// Short fields are shown also if they are not read, or the list would reveal the branch.
		if mentioned(read, v.name) || slices.Contains(also, v.name) || mentioned(near, v.name) && width(v.text) <= shortValue && !strings.Contains(v.text, witness.Hidden) {
			t.State = append(t.State, Fact{v.name, v.text})
		}
	}
	var ok bool
	t.Givens, ok = s.givens(versions)
	text := t.text()
	return t, ok && len(t.Givens) <= mostGivens && width(text) <= mostSituation &&
		!strings.Contains(text, witness.Hidden) && !(orders && strings.Contains(text, witness.Digest))
}

// mentioned reports whether a field, or a struct that it is embedded in, has one of the names.
func mentioned(names map[string]bool, field string) bool {
	return slices.ContainsFunc(strings.Split(field, "."), func(part string) bool { return names[part] })
}

// givens returns the results of foreign calls, sorted so that their order reveals nothing. It
// returns false if one list cannot serve all versions of the event.
func (s *source) givens(versions []*event) (list []Fact, ok bool) {
	all := map[string][]string{}
	for _, e := range versions {
		results := map[string][]string{}
		for _, v := range e.givens {
			site, err := strconv.Atoi(v.name)
			if err != nil || site < 0 || site >= len(s.sites) {
				return nil, false
			}
			results[s.sites[site]] = append(results[s.sites[site]], v.text)
		}
		for call, these := range results {
			known := all[call]
			if n := min(len(known), len(these)); !slices.Equal(known[:n], these[:n]) {
				return nil, false
			}
			if len(these) > len(known) {
				all[call] = these
			}
		}
	}
	for _, call := range slices.Sorted(maps.Keys(all)) {
		results := all[call]
		if len(slices.Compact(slices.Clone(results))) == 1 {
			results = results[:1]
		}
		list = append(list, Fact{call, strings.Join(results, "; then ")})
	}
	return list, true
}

// Part is one blank of a question. Changed is the answer with the marked line changed.
type Part struct {
	Ask, Code       string // Code is a name that follows Ask
	Answer, Changed string
}

const (
	none          = "none"
	longestAnswer = 75 // characters
)

// aspect is something about an event that a question can ask for.
type aspect struct {
	ask, field string
	of         func(*event) string
}

// aspects returns what can be asked about an event, in groups. Within a group, each
// aspect has a shorter answer than the one before it.
func aspects(e *event) (groups [][]aspect) {
	whole := func(text string) string { return text }
	groups = append(groups, []aspect{
		{"Messages sent, with their fields and receivers", "", func(e *event) string { return listed(e.sent, whole) }},
		{"Messages sent: only their types and receivers", "", func(e *event) string { return listed(e.sent, typeOf) }},
	}, []aspect{
		{"Values passed to env.Output, with their fields", "", func(e *event) string { return listed(e.outputs, whole) }},
		{"Values passed to env.Output: only their types", "", func(e *event) string { return listed(e.outputs, typeOf) }},
	})
	for _, v := range e.before {
		group := []aspect{{"Afterwards, the value of", v.name, func(e *event) string { return lookUp(e.after, v.name) }}}
		if lookUp(e.entries, v.name) != "" {
			group = append(group, aspect{"Afterwards, the number of entries in", v.name, func(e *event) string { return lookUp(e.entries, v.name) }})
		}
		groups = append(groups, group)
	}
	return groups
}

func typeOf(text string) string {
	if i := strings.IndexAny(text, "{("); i > 0 {
		return text[:i]
	}
	return witness.Hidden
}

// listed returns messages or outputs in a form that does not depend on their order.
func listed(values []value, shown func(string) string) string {
	receivers := map[string][]string{}
	for _, v := range values {
		receivers[shown(v.text)] = append(receivers[shown(v.text)], v.name)
	}
	var parts []string
	for _, text := range slices.Sorted(maps.Keys(receivers)) {
		switch to := slices.Sorted(slices.Values(receivers[text])); {
		case to[0] != "":
			text += " to " + strings.Join(to, ", ")
		case len(to) > 1:
			text += fmt.Sprintf(" (%d times)", len(to))
		}
		parts = append(parts, text)
	}
	return cmp.Or(strings.Join(parts, "; "), none)
}

var (
	longNumber = regexp.MustCompile(`[0-9][0-9.]{5,}`)
	// hugeInteger is usually a time in nanoseconds. Even to compare one with a duration takes a calculator.
	hugeInteger = regexp.MustCompile(`[0-9]{11,}`)
)

// arithmetic returns the number of digits of the longest number in an answer that the reader
// cannot copy from the situation, or 0 if it has fewer than six.
func arithmetic(answer, situation string) (digits int) {
	for _, number := range longNumber.FindAllString(digest.ReplaceAllString(answer, ""), -1) {
		if !strings.Contains(situation, number) {
			digits = max(digits, len(number))
		}
	}
	return digits
}

// writable reports whether an answer is short, and can be worked out by hand from a text.
func writable(answer, from string) bool {
	const mostDigits = 10 // as in 123.456789ms
	unknown := func(name string) bool { return !strings.Contains(from, name) }
	return answer != "" && width(answer) <= longestAnswer && !strings.Contains(answer, witness.Hidden) &&
		arithmetic(answer, from) <= mostDigits && !hugeInteger.MatchString(digest.ReplaceAllString(answer, "")) &&
		!slices.ContainsFunc(digest.FindAllString(answer, -1), unknown)
}

var emptiness = strings.NewReplacer("nil", "[]", "{}", "[]")

// same reports whether two answers are equal if nil counts as empty.
func same(a, b string) bool { return emptiness.Replace(a) == emptiness.Replace(b) }

// part returns the first aspect of a group that is writable in all versions of an event.
func (s *source) part(group []aspect, versions ...*event) (Part, bool) {
	for _, a := range group {
		t, ok := s.situation([]string{a.field}, versions...)
		from := t.text()
		if ok && !slices.ContainsFunc(versions, func(e *event) bool { return !writable(a.of(e), from) }) {
			p := Part{Ask: a.ask, Code: a.field, Answer: a.of(versions[0])}
			if len(versions) > 1 {
				p.Changed = a.of(versions[1])
			}
			return p, true
		}
	}
	return Part{}, false
}
