package locking

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// scene is a dialogue with a validator, in rounds. It leaves the validator the choices that affect
// neither safety nor liveness: to repeat a precommit, and to drop votes that come early.
type scene struct {
	*play.Dialogue
	first      int // the round in which the scene begins, the one after its own
	precommits []any
	optional   []any // reactions that are allowed once; each is removed when it happens
}

// reactions notes what is due, and adds what is allowed.
func (c *scene) reactions(due []any) []any {
	for _, value := range due {
		if _, ok := value.(Precommit); ok {
			c.precommits = append(c.precommits, value)
		}
	}
	allowed := slices.Concat(c.precommits, c.optional)
	return append(due, func(value any) bool {
		c.optional = slices.DeleteFunc(c.optional, func(v any) bool { return v == value })
		return slices.Contains(allowed, value)
	})
}

func (c *scene) Reacts(to string, due ...any) { c.Dialogue.Reacts(to, c.reactions(due)...) }

func (c *scene) Ignores(what string, message any, from ...sim.ID) {
	c.Tell(message, from...)
	c.Reacts(what)
}

// reactsAs is Reacts for a description that varies from run to run. A failure gets a symptom that does not.
func (c *scene) reactsAs(symptom, to string, due ...any) {
	if c.Reacts(to, due...); c.Problem != nil {
		c.Problem.Kind = strings.Replace(c.Problem.Kind, to+":", symptom+":", 1)
	}
}

// recalls plays a test of the validator's memory. A failure is blamed on the step in which it last
// voted, because it had to save that vote first.
func (c *scene) recalls(test func()) {
	if c.Failed() {
		return
	}
	before := len(c.Events())
	if test(); c.Problem == nil {
		return
	}
	for _, e := range c.Events()[:before] {
		switch e.Value.(type) {
		case Prevote, Precommit:
			if e.Node == c.Me && e.Kind == sim.EventSend {
				c.Problem.Blame(c.Me, e.Step)
			}
		}
	}
}
