package program

import "slices"

// graph says which declarations a declaration needs.
type graph struct {
	named   map[string][]*Unit // a cell may declare a name twice, which the compiler reports
	methods map[string][]*Unit // by the defined type that they belong to
}

func graphOf(units []*Unit) *graph {
	resolve(units)
	g := &graph{named: map[string][]*Unit{}, methods: map[string][]*Unit{}}
	for _, u := range units {
		if u.Dropped {
			continue
		}
		for _, name := range u.Names {
			g.named[name] = append(g.named[name], u)
		}
		if u.owner != "" {
			g.methods[u.owner] = append(g.methods[u.owner], u)
		}
	}
	return g
}

// declaring returns the units that declare the names.
func (g *graph) declaring(names []string) (units []*Unit) {
	for _, name := range names {
		units = append(units, g.named[name]...)
	}
	return units
}

// reach returns the given units and all that they refer to, directly or not, in no particular
// order. A type brings all its methods, because any of them may be called through an interface.
func (g *graph) reach(from []*Unit) (reached []*Unit) {
	seen := map[*Unit]bool{}
	add := func(units []*Unit) {
		for _, u := range units {
			if !seen[u] {
				seen[u], reached = true, append(reached, u)
			}
		}
	}
	add(from)
	for i := 0; i < len(reached); i++ {
		for name := range reached[i].uses {
			add(g.named[name])
		}
		for _, name := range reached[i].Names {
			add(g.methods[name])
		}
	}
	return reached
}

// Needed returns the declarations that the names refer to, directly or not, the init
// functions, and the variables whose initialisers may change any of those. It keeps
// the order of units.
func Needed(units []*Unit, names ...string) []*Unit {
	return needed(units, names, func([]*Unit) []*Unit {
		return slices.DeleteFunc(slices.Clone(units), func(u *Unit) bool { return !u.always || u.Dropped })
	})
}

// needed is Needed with a function that chooses the initialisations for what is kept so far.
func needed(units []*Unit, names []string, initialisations func(kept []*Unit) []*Unit) []*Unit {
	const rounds = 8 // An initialiser that is added may itself depend on further ones.
	g := graphOf(units)
	kept := g.reach(g.declaring(names))
	for range rounds {
		more := g.reach(slices.Concat(kept, initialisations(kept), preparing(units, kept, names)))
		if len(more) == len(kept) {
			break
		}
		kept = more
	}
	isKept := setOf(kept)
	return slices.DeleteFunc(slices.Clone(units), func(u *Unit) bool { return !isKept[u] })
}

func setOf[T comparable](list []T) map[T]bool {
	set := map[T]bool{}
	for _, element := range list {
		set[element] = true
	}
	return set
}

func cellsOf(units []*Unit) map[*Cell]bool {
	cells := map[*Cell]bool{}
	for _, u := range units {
		cells[u.Cell] = true
	}
	return cells
}
