package play

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
)

// Rule is one demand of an exercise's text. It knows no scene, and judges the runs of
// every check from its own step on, because a later step's code can break it.
type Rule struct {
	// From names the first check that applies the rule. If a later step replaces the rule,
	// Until names the first check that no longer applies it.
	From, Until string
	// Says is the demand in one sentence, in the words of the step that states it. A
	// failure shows it as what was expected.
	Says string
	// Watch reads the run so far, and returns the first violation or nil. It lets no time pass.
	Watch func(*Stage) *Problem
	// Due is set instead of Watch if the rule demands a reaction. It is any value of the
	// reaction's type. A [Dialogue] that misses such a reaction reports this rule as broken.
	Due any
}

// rulesOf returns the rules that apply in scenario i. A rule that names an unknown check panics.
func (r Repertoire) rulesOf(i int) (rules []Rule) {
	index := func(check string) int {
		n := slices.IndexFunc(r.Scenarios, func(s Scenario) bool { return s.Name == check })
		if n < 0 {
			panic(fmt.Sprintf("play: a rule names the check %q, but no scenario has that name", check))
		}
		return n
	}
	for _, rule := range r.Rules {
		replaced := rule.Until != "" && index(rule.Until) <= i
		if index(rule.From) <= i && !replaced {
			rules = append(rules, rule)
		}
	}
	return rules
}

// ApplyRules judges the run so far by the check's rules. The earliest problem counts,
// because later ones may be its consequences. The stage does this when a play returns, so a
// play calls it only before it opens another run. A run that has kept the rules is
// not judged again until it goes on.
func (s *Stage) ApplyRules() {
	reached := progress{s.Trial, s.Now(), s.Checksum()}
	if s.Trial.Broken() != nil || reached == s.cleared {
		return
	}
	s.readings = map[reflect.Type]any{}
	defer func() { s.readings = nil }()
	for _, rule := range s.rules {
		if rule.Watch == nil {
			continue
		}
		if p := rule.Watch(s); p != nil && (s.Problem == nil || p.At < s.Problem.At) {
			p.broken = rule
			s.Problem = p
		}
	}
	if s.Problem == nil {
		s.cleared = reached
	}
}

// progress identifies a run, and how far it has come.
type progress struct {
	trial    *exercise.Trial
	now      time.Duration
	checksum uint64
}

// ruleFor returns the check's rule for a due reaction, or the zero value if there is none.
func (s *Stage) ruleFor(reaction any) Rule {
	for _, rule := range s.rules {
		if reflect.TypeOf(rule.Due) == reflect.TypeOf(reaction) {
			return rule
		}
	}
	return Rule{}
}

// Passed applies the rules to a run that is over, and reports whether another run may follow.
func (s *Stage) Passed() bool {
	s.ApplyRules()
	return !s.Failed()
}

// Once returns what read finds in the run so far. The rules of a check share one result
// of each type, so they must not change it.
func Once[T any](s *Stage, read func(*Stage) T) T {
	if known, ok := s.readings[reflect.TypeFor[T]()]; ok {
		return known.(T)
	}
	result := read(s)
	if s.readings != nil {
		s.readings[reflect.TypeFor[T]()] = result
	}
	return result
}
