package exercise

import (
	"encoding/json"
	"syscall/js"
)

// announce tells the page's kernel which run begins, or with the check "" that
// judging has ended; see pkg/internal/site/kernel/watch.go.
func announce(check string, seed uint64) {
	show := js.Global().Get("faultlineShow")
	if show.Type() != js.TypeFunction {
		return
	}
	run, _ := json.Marshal(map[string]any{"check": check, "seed": seed}) // strings and numbers cannot fail
	show.Invoke(`{"application/vnd.faultline.run":` + string(run) + "}")
}

// inNotebook reports whether a notebook's kernel has started this program.
func inNotebook() bool { return js.Global().Get("faultlineShow").Truthy() }
