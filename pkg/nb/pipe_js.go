package nb

import (
	"encoding/json"
	"syscall/js"

	"github.com/janpfeifer/gonb/gonbui/protocol"
)

// In a web page there are no pipes: the worker that runs the cell offers a
// function (pkg/internal/viewer/web/src/wasm/process.js).
var (
	show       = js.Global().Get("faultlineShow")
	inNotebook = show.Truthy()
)

func toKernel(display *protocol.DisplayData) error {
	if display == nil {
		return nil
	}
	data, err := json.Marshal(display.Data)
	if err == nil {
		show.Invoke(string(data))
	}
	return err
}
