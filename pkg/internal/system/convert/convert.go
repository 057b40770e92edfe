// Package convert makes one list of another.
package convert

// All is what f makes of each of a list, in its order.
func All[From, To any](list []From, f func(From) To) []To {
	out := make([]To, len(list))
	for i, one := range list {
		out[i] = f(one)
	}
	return out
}
