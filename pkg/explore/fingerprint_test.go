package explore

import (
	"errors"
	"testing"

	"github.com/faultline-go/faultline/pkg/sim"
)

type holder struct {
	idle
	content any
}

func fingerprintOf(m *machine, content any) (uint64, error) {
	var d digest
	_, err := m.recogniseNode(&d, &holder{content: content}, &local{by: m.start})
	return d.sum(), err
}

// counter has a method value, followed by numbers that can look like the place of its receiver.
type counter struct {
	step func()
	x, y int
	list []int
}

func (*counter) count() {}

func TestDifferentStatesHaveDifferentFingerprints(t *testing.T) {
	a, b := new(int), new(int)
	table := map[*int]int{a: 1, b: 2}

	// The number of the second type used to look like the value of the first.
	first := func() any { type twin struct{ n int }; return twin{1} }()
	second := func() any { type twin struct{}; return twin{} }()

	// A method of the enclosing struct adds its distance and offset, 1 and 0, and any other adds nothing.
	bound := &counter{x: 2, y: 7, list: []int{}}
	bound.step = bound.count
	foreign := &counter{step: new(counter).count, x: 1, y: 0, list: []int{7, 0}}

	for name, pair := range map[string][2]any{
		"keys with equal contents": {[]any{table, a}, []any{table, b}},
		"types of one name":        {first, second},
		"method values":            {bound, foreign},
	} {
		m := newMachine(problem{}, detail{})
		x, errX := fingerprintOf(m, pair[0])
		y, errY := fingerprintOf(m, pair[1])
		if x == y || errX != nil || errY != nil {
			t.Errorf("%s: %x, %x, %v, %v", name, x, y, errX, errY)
		}
	}

	set := map[*int]sim.ID{a: 0, b: 0}
	if _, err := fingerprintOf(newMachine(problem{}, detail{}), set); err != nil {
		t.Error(err)
	}
	if _, err := fingerprintOf(newMachine(problem{}, detail{}), []any{set, a}); !errors.Is(err, errEqualEntries) {
		t.Errorf("equal entries that share memory: %v", err)
	}
}
