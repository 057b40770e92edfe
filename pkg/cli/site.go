//go:build !windows

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/grading/material"
	"github.com/faultline-go/faultline/pkg/internal/site"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func newSite() *cobra.Command {
	var only []string
	var courseFile, address string
	var noPages bool
	cmd := &cobra.Command{
		Use:   "site DIR",
		Short: "Build the laboratory as a web site that needs no installation",
		Long: `Site writes a folder for any static web server: JupyterLab, the notebooks, the
exercises without their solutions, and Go's compiler, all of which run in the browser.
It also writes the lessons and the students' manual as plain pages, and the tour as slides.`,
		Example: "  go run . site ../site\n  go run . site ../site --only 03a,10a",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 || args[0] == "" {
				return errors.New("site needs the name of one new folder: go run . site ../site")
			}
			if u, err := url.Parse(address); address != "" && (err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || strings.ContainsAny(address, "?#")) {
				return fmt.Errorf("--address is %q: give the web address of the site's folder, such as https://example.org/course/", address)
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			out := cmd.OutOrStdout()
			h, err := findHome(cmd.Context(), out)
			if err == nil {
				err = needMatchingGo(cmd.Context(), h.Root, cmd.ErrOrStderr())
			}
			if err != nil {
				return err
			}
			opened, done, err := openCourse(h, courseFile, cmd.ErrOrStderr())
			defer done()
			if err != nil {
				return err
			}
			plan := opened.plan
			only = chosenExercises(only, plan)
			own := opened.prepare(cmd.Context(), h, out)
			exercises, err := exercisesFor(own, only)
			if err != nil {
				return err
			}
			here, err := readProgress(h)
			if err == nil {
				here, err = withCoursePoints(here, plan)
			}
			if err != nil {
				return err
			}
			if !cmd.Flags().Changed("no-pages") {
				noPages = plan.NoPages
			}
			class := site.Class{Exercises: exercises, Points: here.points(), NoPages: noPages, Address: address}
			class.Public = plan.Path == "" && len(only) == 0
			isUpgrade := hasOlderSite(h)
			size, err := buildSite(cmd.Context(), h, own, args[0], class, out)
			if err != nil {
				return err
			}
			if isUpgrade && len(only) == 0 {
				noteAddedInHandout(cmd.ErrOrStderr())
			}
			fmt.Fprintf(out, "%s is ready: %d files, %.0f MB on disk, %.0f MB over the wire from a server that compresses\n",
				args[0], size.Files, float64(size.Disk)/1e6, float64(size.Wire)/1e6)
			fmt.Fprintf(out, "To look at it on http://127.0.0.1:8000, run this in that folder: python3 -m http.server -b 127.0.0.1\n")
			return nil
		},
	}
	cmd.Flags().StringSliceVar(&only, "only", nil, "the exercises that the class gets, such as 03a,04b,10a (default: those of the course file, or all)")
	cmd.Flags().BoolVar(&noPages, "no-pages", false, "leave out all plain pages and the slides, which show the answers to predictions")
	cmd.Flags().StringVar(&address, "address", "", "the site's web address, which link previews need")
	addCourseFlag(cmd, &courseFile)
	return cmd
}

// buildSite is [site.Build] with the class's own lessons.
func buildSite(ctx context.Context, h setup.Home, own material.Material, dir string, class site.Class, out io.Writer) (site.Size, error) {
	temp, err := scratch.Dir("", "faultline-lessons")
	if err != nil {
		return site.Size{}, err
	}
	defer os.RemoveAll(temp)
	lessons, notes, err := own.Stage(h.Course(), temp)
	if err != nil {
		return site.Size{}, err
	}
	for _, note := range notes {
		fmt.Fprintln(out, note)
	}
	h.Folder = lessons
	return site.Build(ctx, h, dir, class, out)
}
