// Package restrict lets package trial confine explore.States to the runs of a trial,
// without settings that only a trial needs in explore.Space.
package restrict

import "context"

// Rules say what may happen in a search. The zero value restricts nothing.
type Rules struct {
	ReliableClients bool   // clients never crash
	MostDown        int    // how many processes may be down at the same time; 0: any number
	FreeTimer       string // a timer of the clients that does not count towards Space.Timers

	// Repeated, if not nil, is where consecutive searches of the same nodes keep track of the
	// events that they have tested for determinism, so that each kind is tested only once.
	Repeated *any
}

type key struct{}

// With returns a context that applies the rules to a search. They do not work with Space.Symmetric.
func With(ctx context.Context, r Rules) context.Context { return context.WithValue(ctx, key{}, r) }

// Of returns the rules of a context.
func Of(ctx context.Context) Rules {
	r, _ := ctx.Value(key{}).(Rules)
	return r
}
