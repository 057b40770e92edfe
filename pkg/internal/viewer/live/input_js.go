package live

import "syscall/js"

// inputText reads a global that pkg/internal/viewer/web/src/wasm/process.js sets, because Go's
// loader has only 8 KB for the environment.
func inputText() string {
	if text := js.Global().Get("faultlineRepeat"); text.Truthy() {
		return text.String()
	}
	return ""
}
