package cli

import (
	"io"
	"time"

	"github.com/schollz/progressbar/v3"

	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
)

// bar shows the progress of a long job, on a terminal only.
type bar struct {
	bar   *progressbar.ProgressBar
	out   io.Writer
	what  string
	shown bool
}

func newBar(out io.Writer, what string) *bar {
	return &bar{out: terminal.Raw(out), what: what, shown: terminal.Is(out)}
}

func (b *bar) show(done, total int) {
	if !b.shown {
		return
	}
	if b.bar == nil {
		b.bar = progressbar.NewOptions(total, progressbar.OptionSetWriter(b.out), progressbar.OptionSetDescription(b.what),
			progressbar.OptionShowCount(), progressbar.OptionSetWidth(30), progressbar.OptionThrottle(100*time.Millisecond),
			progressbar.OptionClearOnFinish(), progressbar.OptionSetPredictTime(true))
	}
	_ = b.bar.Set(done)
}

func (b *bar) clear() {
	if b.bar != nil {
		_ = b.bar.Clear()
	}
}
