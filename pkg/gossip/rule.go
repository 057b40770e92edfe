package gossip

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Style is which way news goes in a contact.
type Style uint8

// The styles of §1.3: who calls gives (Push), or takes (Pull), or both.
const (
	Push Style = iota
	Pull
	PushPull
)

var styleNames = [...]string{"push", "pull", "push-pull"}

// String is the style as an experiment's parameter writes it.
func (s Style) String() string { return nameOf(styleNames[:], int(s)) }

func (s Style) pushes() bool { return s != Pull }
func (s Style) pulls() bool  { return s != Push }

// Forget is how a site loses interest in a rumour.
type Forget uint8

// The ways of §1.4: with chance 1/k, or after k times. Never is the simple
// epidemic of §1.3, which goes on until everybody knows.
const (
	Coin Forget = iota
	Counter
	Never
)

var forgetNames = [...]string{"coin", "counter", "never"}

// String is the way as an experiment's parameter writes it.
func (f Forget) String() string { return nameOf(forgetNames[:], int(f)) }

func nameOf(names []string, i int) string {
	if i < len(names) {
		return names[i]
	}
	return "unknown"
}

// Rule is a variant of rumour mongering (§1.4).
type Rule struct {
	// Style is which way rumours go.
	Style Style
	// Blind makes every cycle with a contact count towards losing interest.
	// Otherwise, by feedback, only one in which nobody needed the rumour.
	Blind bool
	// Forget is how such a cycle counts.
	Forget Forget
	// K is how many of them it takes, on average (Coin) or in a row (Counter).
	// At least 1; not used with Never.
	K int
	// Fanout is how many others a site calls in a cycle. Zero: 1.
	Fanout int
}

// Validate says what is wrong with a rule.
func (r Rule) Validate() error {
	switch {
	case r.Style > PushPull:
		return fmt.Errorf("gossip: Style is %d: use gossip.Push, Pull or PushPull", r.Style)
	case r.Forget > Never:
		return fmt.Errorf("gossip: Forget is %d: use gossip.Coin, Counter or Never", r.Forget)
	case r.Forget != Never && r.K < 1:
		return fmt.Errorf("gossip: K is %d: give at least 1, the number of wasted cycles after which a site loses interest", r.K)
	case r.Fanout < 0:
		return fmt.Errorf("gossip: Fanout is %d: a site must call at least 1 other site", r.Fanout)
	}
	return nil
}

func (r Rule) fanout() int { return max(1, r.Fanout) }

// State is what a site has to do with a rumour.
type State uint8

// The states of epidemiology: it has not heard of it; it passes it on; it knows
// it and has lost interest.
const (
	Susceptible State = iota
	Infective
	Removed
)

var stateNames = [...]string{"susceptible", "infective", "removed"}

// String is the state in a word.
func (s State) String() string { return nameOf(stateNames[:], int(s)) }

// Interest is a site's interest in one rumour. The zero value has not heard of
// it.
type Interest struct {
	State State
	vain  int // unnecessary cycles in a row
}

// Hear makes a susceptible site infective and says whether it was one.
func (i *Interest) Hear() bool {
	if i.State != Susceptible {
		return false
	}
	i.State = Infective
	return true
}

// Judge ends a cycle in which an infective site has passed the rumour on in so
// many contacts, of which so many needed it. A cycle without contacts changes
// nothing. One in which anybody needed the rumour sets the counter back: it
// counts unnecessary cycles in a row (the note on Table 3).
func (r Rule) Judge(i *Interest, contacts, needed int, rand *sim.Rand) {
	if i.State != Infective || contacts == 0 || r.Forget == Never {
		return
	}
	if !r.Blind && needed > 0 {
		i.vain = 0
		return
	}
	i.vain++
	if r.Forget == Coin && rand.IntN(r.K) == 0 || r.Forget == Counter && i.vain >= r.K {
		i.State = Removed
	}
}
