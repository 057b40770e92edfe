//go:build !linux && !darwin

package process

// Children returns nil, because they are not known on this system.
func Children(int) []int { return nil }

func killDescendants(int) {}
