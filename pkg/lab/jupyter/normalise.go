package jupyter

import (
	"path/filepath"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

var cellFolder = regexp.MustCompile(`gonb_[0-9a-f]{8}`)

// tidy removes what differs from one machine or kernel to the next: the
// clone's path and the kernel's folder.
func tidy(h setup.Home, text string) string {
	text = strings.ReplaceAll(text, h.Cells()+string(filepath.Separator), "")
	text = strings.ReplaceAll(text, h.Root+string(filepath.Separator), "")
	return cellFolder.ReplaceAllString(text, "cell")
}

// LanguageInfo is what the kernel says of its language and a notebook keeps.
// JupyterLab writes it anew into each notebook that it opens: were there more
// in it, such as a version, opening would change the notebook.
func LanguageInfo() map[string]any {
	return map[string]any{
		"codemirror_mode": "", "file_extension": ".go", "mimetype": "text/x-go", "name": "go",
		"nbconvert_exporter": "", "pygments_lexer": "go",
	}
}

// Normalise makes an executed notebook a function of what its cells output:
// execution counts are 1 to n, no execution times, neighbouring stream
// outputs of one name merged, no paths of this machine, no kernel ids, and
// metadata that names the language but not its patch version.
func Normalise(h setup.Home, n *notebook.Notebook) {
	n.Metadata["kernelspec"] = map[string]any{"display_name": "Go (gonb)", "language": "go", "name": setup.KernelName}
	n.Metadata["language_info"] = LanguageInfo()
	for i, cell := range n.CodeCells() {
		delete(cell.Metadata, "execution")
		cell.ExecutionCount = i + 1
		cell.Outputs = mergeStreams(cell.Outputs)
		for _, output := range cell.Outputs {
			normaliseOutput(h, output, i+1)
		}
	}
}

func normaliseOutput(h setup.Home, o *notebook.Output, count int) {
	o.Text = tidy(h, o.Text)
	o.ErrorValue = tidy(h, o.ErrorValue)
	for i, line := range o.Traceback {
		o.Traceback[i] = tidy(h, line)
	}
	for mime, value := range o.Data {
		if text, ok := value.(string); ok && !strings.HasPrefix(mime, "image/png") {
			o.Data[mime] = tidy(h, text)
		}
	}
	if o.Type == notebook.ExecuteResult {
		o.ExecutionCount = count
	}
}

// mergeStreams joins neighbouring outputs of one stream: how a stream is cut
// into messages is a matter of timing.
func mergeStreams(outputs []*notebook.Output) []*notebook.Output {
	var merged []*notebook.Output
	for _, o := range outputs {
		if last := len(merged) - 1; last >= 0 && o.Type == notebook.Stream &&
			merged[last].Type == notebook.Stream && merged[last].Name == o.Name {
			merged[last].Text += o.Text
			continue
		}
		merged = append(merged, o)
	}
	return merged
}
