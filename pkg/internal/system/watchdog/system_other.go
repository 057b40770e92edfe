//go:build !linux && !darwin

package watchdog

import "errors"

// Sample always fails on this system, so nothing is limited.
func Sample(int) (Usage, error) { return Usage{}, errors.ErrUnsupported }

// MachineMemory returns 0, because the machine's memory is unknown on this system.
func MachineMemory() int64 { return 0 }

// Ulimit returns no commands on this system.
func (Limits) Ulimit() string { return "" }

// LimitSelf always fails on this system.
func (Limits) LimitSelf() error { return errors.ErrUnsupported }
