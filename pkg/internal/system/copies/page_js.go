package copies

import "syscall/js"

// page is set by pkg/internal/viewer/web/src/wasm/process.js, unless the program may start no copy.
var page = js.Global().Get("faultlineCopies")

// Count returns how many copies may work while the program waits for them.
func Count() int { return number("count") }

// Beside returns how many copies may work while the program works too. On a phone it is zero.
func Beside() int { return number("beside") }

func number(name string) int {
	if !page.Truthy() {
		return 0
	}
	return page.Get(name).Int()
}

// Start starts a copy, which runs until it ends or stop is called. Whenever the program waits, hear
// gets the copy's new reports, and an empty one after the copy has ended. It must not block.
func Start(o Order, hear func(report string)) (stop func()) {
	then := js.FuncOf(func(_ js.Value, args []js.Value) any {
		hear(args[0].String())
		return nil
	})
	end := page.Call("start", map[string]any{"share": o.Share, "repeat": o.Repeat}, then)
	return func() {
		end.Invoke()
		then.Release()
	}
}

// Yield lets the reports that have arrived be heard. It does not wait for any copy.
func Yield() {
	resumed := make(chan struct{})
	then := js.FuncOf(func(js.Value, []js.Value) any {
		close(resumed)
		return nil
	})
	defer then.Release()
	page.Call("yield", then)
	<-resumed
}

// Report sends a text that is not empty from a copy to the program that has started it.
func Report(text string) { js.Global().Call("faultlineReport", text) }
