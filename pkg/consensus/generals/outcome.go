package generals

import (
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Condition is one of the two of LSP §1 that every battle must keep.
type Condition string

// The conditions.
const (
	// Whole is no condition: nothing is broken.
	Whole Condition = ""
	// IC1: all loyal lieutenants obey the same order.
	IC1 Condition = "IC1"
	// IC2: if the commander is loyal, every loyal lieutenant obeys his order.
	IC2 Condition = "IC2"
)

// Outcome is how a battle ended.
type Outcome struct {
	Battle Battle
	// Does is what each general obeyed, by ID; "" for who has decided nothing,
	// and for traitors.
	Does []Order
	// Messages is how many were sent, by traitors too.
	Messages uint64
}

// Judge reads the outcome off the battle's world.
func (b Battle) Judge(w *sim.World) Outcome {
	o := Outcome{Battle: b, Does: make([]Order, b.Generals), Messages: w.Stats().Sent}
	for _, out := range w.Outputs() {
		if d, ok := out.Value.(Obeys); ok && b.Loyal(out.Node) {
			o.Does[out.Node] = d.Order
		}
	}
	return o
}

// Broken is the condition that the battle broke; IC2 if it broke both.
func (o Outcome) Broken() Condition {
	switch {
	case o.Obedience().Outcome == check.Violated:
		return IC2
	case o.Agreement().Outcome == check.Violated:
		return IC1
	}
	return Whole
}

// Agreement checks IC1.
func (o Outcome) Agreement() check.Verdict {
	loyal := o.Battle.lieutenants()
	for _, g := range loyal {
		if o.Does[g] != o.Does[loyal[0]] {
			return violated(IC1, o.said(loyal[0])+", but "+o.said(g)+".")
		}
	}
	return check.Verdict{Property: string(IC1), Outcome: check.Holds, Offending: -1}
}

// Obedience checks IC2.
func (o Outcome) Obedience() check.Verdict {
	for _, g := range o.Battle.lieutenants() {
		if o.Battle.Loyal(Commander) && o.Does[g] != o.Battle.Order {
			return violated(IC2, "The commander is loyal and says "+string(o.Battle.Order)+", but "+o.said(g)+".")
		}
	}
	return check.Verdict{Property: string(IC2), Outcome: check.Holds, Offending: -1}
}

// Ends is what the loyal lieutenants do in the end: "L1 attack, L2 retreat".
func (o Outcome) Ends() string {
	var text []string
	for _, g := range o.Battle.lieutenants() {
		does := string(o.Does[g])
		if does == "" {
			does = "nothing"
		}
		text = append(text, called(g)+" "+does)
	}
	return strings.Join(text, ", ")
}

func violated(c Condition, reason string) check.Verdict {
	return check.Verdict{Property: string(c), Outcome: check.Violated, Reason: reason, Offending: -1}
}

// said is "L1 obeys attack".
func (o Outcome) said(g sim.ID) string {
	if o.Does[g] == "" {
		return o.Battle.name(g) + " does nothing"
	}
	return o.Battle.name(g) + " obeys " + string(o.Does[g])
}
