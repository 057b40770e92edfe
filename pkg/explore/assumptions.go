package explore

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// usage is a set of things that nodes have done and that a search does not follow in
// full. A verdict names the assumption that each of them needs.
type usage uint16

const (
	usesRand usage = 1 << iota
	usesClock
	usesBusy
	usesSelf // a message to oneself
	usesZeroTimer
	usesReferences // a message or output with a slice, map or pointer
	usesSign
	usesDisk
)

// bounds says what was searched, and which states count as one.
func (s *breadth) bounds() string {
	text := fmt.Sprintf("%d processes with %v", s.processes(), &s.limits)
	add := func(applies bool, clause string) {
		if applies {
			text += "; " + clause
		}
	}
	add(s.fifo, "FIFO links")
	add(len(s.symmetry.products) > 0, fmt.Sprintf("symmetric under %d permutations", len(s.symmetry.products)+1))
	add(s.asymmetric, "without symmetry, because "+errAsymmetricCut.Error())
	add(s.space.Reduce, "ignored messages left out")
	add(len(s.reached) > 0, "reaches "+wording.Quoted(slices.Sorted(slices.Values(s.reached))))
	add(s.used&usesClock != 0, "with clocks that always read 0")
	add(s.used&usesRand != 0, "assuming that Env.Rand only sets the lengths of timers")
	return text
}

// assumptions returns each assumption that the bounds do not name.
func (s *breadth) assumptions() (list []string) {
	add := func(applies bool, assumption string) {
		if applies {
			list = append(list, "assumes that "+assumption)
		}
	}
	add(true, "nodes depend only on the contents of their fields, not on package variables, addresses or map order")
	add(len(s.ignored) > 0, "neither nodes nor properties depend on changes in "+strings.Join(slices.Sorted(slices.Values(s.ignored)), ", "))
	add(s.saw(sawOutputs), [...]string{
		noOrder:        "the properties ignore the times of outputs, and their order across processes",
		operationOrder: "the properties use the times and order of outputs only to tell which operations overlap",
		outputOrder:    "the properties use the times of outputs only to order them",
	}[s.order])
	add(s.space.Owed != nil, "every run comes to an end: Space.Owed has not judged runs that go on forever or exceed Space.Timers")
	add(s.used&usesReferences != 0, "no node changes a message or an output after handing it over")
	add(s.used&(usesSelf|usesZeroTimer) != 0, "messages to oneself and timers of 0 keep their order, and do not survive a crash")
	add(s.used&usesBusy != 0, "Env.Busy takes no time, so that nothing else happens between the effects of an event")
	add(s.used&usesSign != 0 && s.used&usesDisk != 0, "no node verifies a signature that it has read from its disk")
	add(true, "no two states have the same 64-bit fingerprint")
	return list
}
