package similar

import (
	"fmt"
	"strings"
	"testing"
)

const given = `type Server struct { Term int; Votes []int }

func (s *Server) Receive(env Env, from ID, message any) {
	panic("not implemented")
}`

const own = `// Receive counts votes.
func (s *Server) Receive(env Env, from ID, message any) {
	switch m := message.(type) {
	case Vote:
		if m.Term == s.Term && m.Granted && !contains(s.Votes, from) {
			s.Votes = append(s.Votes, from)
		}
		if len(s.Votes) > len(env.Peers())/2 {
			s.lead(env)
		}
	}
}

func (s *Server) lead(env Env) {
	for _, p := range env.Peers() {
		env.Send(p, Beat{s.Term})
	}
	env.SetTimer("beat", 50)
}`

// disguised is own with other names, numbers, texts, comments and lines, and its
// functions the other way round.
const disguised = `func (me *Server) boss(e Env) { for _, other := range e.Peers() { e.Send(other, Beat{me.Term}) }
	e.SetTimer("tick", 70) }

/* all my own work */
func (me *Server) Receive(e Env, sender ID, what any) {
	switch x := what.(type) {
	case Vote: // a vote
		if x.Term == me.Term && x.Granted && !has(me.Votes, sender) { me.Votes = append(me.Votes, sender) }
		if len(me.Votes) > len(e.Peers())/2 { me.boss(e) }
	}
}`

const another = `func (s *Server) Receive(env Env, from ID, message any) {
	vote, ok := message.(Vote)
	if !ok || vote.Term != s.Term { return }
	if vote.Granted { s.yes[from] = true }
	needed := 1 + env.Count()/2
	if needed > len(s.yes) { return }
	s.role = leader
	defer s.heartbeat(env)
	for i := 0; i < env.Count(); i++ { s.next[i] = s.last() + 1 }
}`

func works(texts ...string) []Work {
	list := make([]Work, len(texts))
	for i, text := range texts {
		list[i] = Work{fmt.Sprint("student ", i), []Cell{{3, strings.SplitN(given, "\n\n", 2)[0]}, {5, text}}}
	}
	return list
}

func TestADisguisedCopyIsFound(t *testing.T) {
	groups := Find(works(another, own, disguised), []Cell{{1, given}})
	if len(groups) != 1 || len(groups[0]) != 1 {
		t.Fatalf("%+v", groups)
	}
	p := groups[0][0]
	if p.A != 1 || p.B != 2 || p.Share < 0.99 || len(p.Places) != 2 {
		t.Errorf("%+v", p)
	}
	if at := p.Places[0]; at.A.Cell != 5 || at.A.Line != 3 || !strings.HasPrefix(at.B.Text, "\tswitch x := what") { // line 2 was handed out
		t.Errorf("%+v", at)
	}
}

// TestWhatWasHandedOutDoesNotCount: what both have of the exercise is no copy,
// and neither are two submissions of one student.
func TestWhatWasHandedOutDoesNotCount(t *testing.T) {
	if groups := Find(works(own, own), []Cell{{1, own}}); groups != nil {
		t.Errorf("%+v", groups)
	}
	twice := works(own, own)
	twice[1].Student = twice[0].Student
	if groups := Find(twice, nil); groups != nil {
		t.Errorf("%+v", groups)
	}
}

func TestCopiesAreOneGroup(t *testing.T) {
	groups := Find(works(own, another, disguised, another, own), []Cell{{1, given}})
	if len(groups) != 2 || len(groups[0]) != 2 || len(groups[1]) != 1 {
		t.Errorf("%+v", groups)
	}
}

// TestAnyText: students hand in everything.
func TestAnyText(t *testing.T) {
	for _, text := range []string{"", "}}}} \x00 ((( `", "/* no end", "!ls -la\n%%bash\nrm", strings.Repeat("f(1, 2)\n", 20000), own + "\r\n\r\n`a\r\nb`"} {
		Find(works(text, text, own), []Cell{{1, text}})
	}
}
