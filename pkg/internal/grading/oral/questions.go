package oral

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/mutation"
	"github.com/faultline-go/faultline/pkg/internal/grading/oral/witness"
)

// The kinds of questions, in the order of a page.
const (
	nextKind   = "next"   // what does the node do at this event?
	senderKind = "sender" // which line sent this message?
	changeKind = "change" // what goes wrong if the marked line is changed?
)

// Question is a question with its answer. It has no options: the student writes values or line numbers.
type Question struct {
	Kind string
	Situation
	// Check and Seed name the run that the event is from.
	Check string
	Seed  uint64
	// Parts are the blanks of Next and Change.
	Parts []Part
	// Picture is an SVG of the run up to the event, for Next.
	Picture string
	// Message is the type of the message that Sender asks about; its fields would be a worked
	// example for the other questions. Receiver is empty if it was passed to Env.Output.
	Message, Receiver string
	// Calls is the answer of Sender: the statements from the handler to the one that sends.
	Calls []Lines
	// Line is the marked line of Change, and Becomes its new text, or "" if it is deleted.
	Line    int
	Becomes string
	// Failure is what the check says about the run with the change.
	Failure string
	// Ran are the lines that run in the event without any change.
	Ran []int
}

// Lines are the first and the last line of a statement.
type Lines struct{ First, Last int }

// draft is a question whose lines are still those of the source.
type draft struct {
	Question
	versions []*event
	score    float64 // higher is better
	obvious  bool    // the answer with the change is that nothing happens
}

// newDraft returns a question about an event, or nil if the event does not suit one.
func (s *source) newDraft(kind string, parts []Part, versions ...*event) *draft {
	e := versions[0]
	var asked []string
	for _, p := range parts {
		asked = append(asked, p.Code)
	}
	t, ok := s.situation(asked, versions...)
	written, branches := 0, 0
	for _, line := range e.ran {
		if s.written(line) {
			written++
			branches += strings.Count(s.lines[line], "if ") + strings.Count(s.lines[line], "max(")
		}
	}
	if !ok || written == 0 {
		return nil
	}
	d := &draft{Question: Question{Kind: kind, Situation: t, Check: e.run.check.Name, Seed: e.run.seed, Parts: parts, Ran: e.ran}, versions: versions}
	// Prefer an event that runs much of the student's logic, but has little to read.
	d.score = float64(min(written, 10)+min(branches, 3)) - float64(max(len(e.ran)-25, 0))/3 - float64(len(t.Givens))/2 -
		float64(width(t.text()))/150 - float64(max(s.size(s.needed(e.ran))-70, 0))/10
	for _, p := range parts {
		d.score -= float64(arithmetic(p.Answer+" "+p.Changed, t.text()))
	}
	if e.index < 2*len(e.peers) {
		d.score -= 2 // little has happened yet, so most values are zero
	}
	return d
}

// next asks for the messages of an event, and for up to two other things that it changes.
func (s *source) next(e *event) *draft {
	var parts []Part
	effects := 0
	for i, group := range aspects(e) {
		field := group[0].field
		idle := field == "" && group[0].of(e) == none || field != "" && same(lookUp(e.before, field), lookUp(e.after, field))
		if i > 0 && (idle || len(parts) == 3) {
			continue
		}
		p, ok := s.part(group, e)
		if !ok && i == 0 {
			return nil
		}
		if ok {
			parts = append(parts, p)
		}
		if ok && !idle && p.Answer != "true" && p.Answer != "false" { // a changed bool can be guessed
			effects++
		}
	}
	d := s.newDraft(nextKind, parts, e)
	if d == nil || effects == 0 {
		return nil
	}
	d.score += float64(effects)
	if len(e.sent) > 0 {
		d.score += 8 // "none" is the first guess of a student who cannot follow the code
	}
	return d
}

// sender asks for the line that sent one of an event's messages, and the calls that led there.
func (s *source) sender(e *event) (best *draft) {
	all := slices.Concat(e.sent, e.outputs)
	for _, m := range all {
		// Another line must not send anything that could be taken for this message.
		if slices.ContainsFunc(all, func(other value) bool {
			return other.line != m.line && other.name == m.name && typeOf(other.text) == typeOf(m.text)
		}) {
			continue
		}
		calls, d := s.callsTo(m.line, e), s.newDraft(senderKind, nil, e)
		if calls == nil || d == nil || typeOf(m.text) == witness.Hidden {
			continue
		}
		d.Message, d.Receiver, d.Calls = typeOf(m.text), m.name, calls
		if d.score += float64(min(len(calls), 4)); m.name == "" {
			d.score -= 20 // an output is for nodes that send nothing
		}
		if best == nil || d.score > best.score {
			best = d
		}
	}
	return best
}

// callsTo returns the statements that led from the handler to a line that sends. It returns nil
// if the lines that ran allow more than one answer.
func (s *source) callsTo(line int, e *event) (calls []Lines) {
	if at := s.statements[line]; at == nil || !at.sends || len(e.ran) == 0 {
		return nil
	}
	for handler := s.declarationAt(e.ran[0]); len(calls) <= mostSteps; {
		at := s.statements[line]
		if at.inLiteral {
			return nil
		}
		calls = append([]Lines{{line, at.last}}, calls...)
		callers := slices.DeleteFunc(slices.Clone(e.ran), func(other int) bool {
			return s.statements[other] == nil || !slices.Contains(s.statements[other].calls, at.in)
		})
		if at.in == handler && len(callers) == 0 {
			return calls
		}
		if at.in == handler || len(callers) != 1 {
			return nil
		}
		line = callers[0]
	}
	return nil
}

// change asks how an event differs with a change. It returns nil if a page cannot show that.
func (s *source) change(c mutation.Change, right, wrong *event) *draft {
	var parts []Part
	guessable := true
	for _, group := range aspects(right) {
		if same(group[0].of(right), group[0].of(wrong)) || len(parts) == 3 {
			continue
		}
		p, ok := s.part(group, right, wrong)
		if ok && !same(p.Answer, p.Changed) {
			parts = append(parts, p)
			guessable = guessable && (p.Answer == "true" || p.Answer == "false")
		}
	}
	if guessable {
		return nil
	}
	d := s.newDraft(changeKind, parts, right, wrong)
	if d == nil {
		return nil
	}
	d.Line, d.Becomes = c.At.Line, s.changedLine(c)
	d.obvious = !slices.ContainsFunc(parts, func(p Part) bool {
		unchanged := p.Changed == none || p.Code != "" && same(lookUp(wrong.before, p.Code), lookUp(wrong.after, p.Code))
		return !unchanged && !same(p.Answer, p.Changed)
	})
	if d.obvious {
		d.score -= 10
	}
	return d
}

// path is the same for events that run the same lines.
func (e *event) path() string { return fmt.Sprint(e.ran) }

// resemblance returns a penalty for two questions that run the same lines, or send the same type of message.
func resemblance(a, b *draft) float64 {
	switch x, y := a.versions[0], b.versions[0]; {
	case slices.Equal(x.ran, y.ran):
		return 12
	case slices.ContainsFunc(x.sent, func(m value) bool { return y.sends(typeOf(m.text)) }):
		return 4
	}
	return 0
}

// sends reports whether an event sends a message of a type.
func (e *event) sends(message string) bool {
	return slices.ContainsFunc(e.sent, func(m value) bool { return typeOf(m.text) == message })
}

// answers returns the answers that say something.
func (d *draft) answers() (list []string) {
	for _, p := range d.Parts {
		list = append(list, p.Answer, p.Changed)
	}
	return slices.DeleteFunc(list, func(text string) bool { return text == "" || text == none })
}

// independent reports whether neither question helps with the other: they are about different
// runs, have different answers, and the message that Sender names does not answer the other.
func independent(a, b *draft) bool {
	if b.Kind == senderKind {
		a, b = b, a
	}
	x, y := a.versions[0], b.versions[0]
	if x.run == y.run {
		return false
	}
	if a.Kind != senderKind {
		return !slices.ContainsFunc(a.answers(), func(text string) bool { return slices.Contains(b.answers(), text) && len(text) > 5 }) &&
			a.text() != b.text()
	}
	asksForIt := slices.ContainsFunc(b.answers(), func(answer string) bool { return strings.Contains(answer, a.Message) })
	if slices.Equal(x.ran, y.ran) && (b.Kind == nextKind || asksForIt) || b.Line == a.Calls[len(a.Calls)-1].First {
		return false
	}
	// Sender says what the node sends in its event, and so in any event that takes the same path.
	samePath := !slices.ContainsFunc(a.Calls, func(call Lines) bool { return !slices.Contains(y.ran, call.First) })
	if b.Kind == nextKind && a.Receiver != "" && samePath {
		return false
	}
	return !slices.ContainsFunc(b.answers(), func(answer string) bool {
		return answer == a.Message || strings.HasPrefix(answer, a.Message+" to") || strings.HasPrefix(answer, a.Message+"{}")
	})
}
