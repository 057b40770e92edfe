package nb

import (
	"encoding/json"
	"os"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// PageEnv is an environment variable that is set to 1 if a button in JupyterLab started
// the program. Each output is then written to stdout as one line of JSON, an object whose
// keys are media types.
const PageEnv = "FAULTLINE_PAGE"

var onPage = os.Getenv(PageEnv) == "1"

// OnPage reports whether a button in JupyterLab started this program.
func OnPage() bool { return onPage }

// InNotebook reports whether rich output is displayed, either in a notebook's cell or
// beside the notebook.
func InNotebook() bool { return onPage || inNotebook || live.Repeating() }

func writeLine(o Output) {
	out := json.NewEncoder(stdout)
	out.SetEscapeHTML(false)
	if err := out.Encode(o); err != nil {
		fail(err)
	}
}
