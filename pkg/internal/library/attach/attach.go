// Package attach lets a public struct carry a value for Faultline's own use. The struct embeds a
// [Slot] under an unexported alias, and so gains no exported name.
package attach

// Slot holds one value, which copies of the struct keep.
type Slot struct{ value any }

func (s *Slot) slot() *Slot { return s }

// Carrier is a pointer to a struct that embeds a Slot.
type Carrier interface{ slot() *Slot }

// Set replaces the value that c carries.
func Set(c Carrier, value any) { c.slot().value = value }

// Get returns the value that c carries, or nil.
func Get(c Carrier) any { return c.slot().value }

// Copy gives to the value that from carries.
func Copy(to, from Carrier) { Set(to, Get(from)) }
