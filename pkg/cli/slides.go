//go:build !windows

package cli

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/site/reader"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
)

func newSlides() *cobra.Command {
	return &cobra.Command{
		Use:   "slides FILE.html",
		Short: "Write the tour as slides, in one file that works offline",
		Long: `Slides turns the cells of the tour, notebooks/00-blockchain-tour.ipynb, into a presentation.
Open the file in a browser. Its controls and clusters work without a network or a kernel, and
its link "PDF" prints all slides with their figures and answers.`,
		Example: "  go run . slides ../tour.html",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return errors.New("slides needs the name of one file: go run . slides ../tour.html")
			}
			return checkSlidesFile(args[0])
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, out := cmd.Context(), cmd.OutOrStdout()
			h, err := findHome(ctx, out)
			if err == nil {
				err = needMatchingGo(ctx, h.Root, cmd.ErrOrStderr())
			}
			if err != nil {
				return err
			}
			reveal, err := reader.Reveal(ctx, h)
			if err != nil {
				return err
			}
			fmt.Fprintln(out, "Compiling the tour's figures for the browser")
			page, err := reader.Slides(ctx, h, reveal, reader.Pako(ctx, h, out))
			if err == nil {
				err = atomicfile.Write(args[0], page, 0o644)
			}
			if err != nil {
				return err
			}
			fmt.Fprintf(out, "%s is ready (%.1f MB). Open it in a browser: the arrow keys turn the slides, and F goes to full screen.\n", args[0], float64(len(page))/1e6)
			return nil
		},
	}
}

// checkSlidesFile refuses a path that cannot be written, or that holds anything but earlier slides.
func checkSlidesFile(path string) error {
	if ext := strings.ToLower(filepath.Ext(path)); ext != ".html" && ext != ".htm" {
		return fmt.Errorf("the slides are a web page, so %q should end in .html; for a PDF, open that page and follow its link \"PDF\"", path)
	}
	if info, err := os.Stat(filepath.Dir(path)); err != nil || !info.IsDir() {
		return fmt.Errorf("there is no folder %s: create it, or choose another one", filepath.Dir(path))
	}
	if old, err := os.ReadFile(path); !errors.Is(err, os.ErrNotExist) && !bytes.Contains(old, []byte(reader.SlidesMark)) {
		return fmt.Errorf("%s exists and does not hold Faultline's slides: choose another name", path)
	}
	return nil
}
