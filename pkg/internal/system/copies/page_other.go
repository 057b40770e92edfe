//go:build !js

package copies

// Beside returns zero, so the other functions have nothing to do; see page_js.go.
func Beside() int { return 0 }

// Start starts no copy.
func Start(Order, func(report string)) (stop func()) { return func() {} }

// Yield returns immediately.
func Yield() {}

// Report discards the text.
func Report(string) {}
