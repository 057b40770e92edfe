//go:build !windows

package setup

import (
	"context"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// The texts of the help for the command lab.
const (
	LabShort   = "Install whatever is missing, then open the notebooks in JupyterLab"
	LabExample = `  go run ./pkg/lab
  go run ./pkg/lab ../autumn
  go run ./pkg/lab -- --ServerApp.base_url=/course/ --ServerApp.allow_remote_access=True`
)

// LabCommand is one call of the command lab, which both faultline and the small program in pkg/lab have.
// Its Flags are set before it is run.
type LabCommand struct {
	Flags *flag.FlagSet

	setupOnly bool
	options   LabOptions
}

// NewLabCommand returns the command with its flags at their defaults.
func NewLabCommand() *LabCommand {
	flags := flag.NewFlagSet("lab", flag.ContinueOnError)
	c := &LabCommand{Flags: flags, options: LabOptions{SetUp: true}}
	flags.BoolVar(&c.setupOnly, "setup-only", false, "set up everything, including the tools for instructors, and do not start JupyterLab")
	flags.BoolVar(&c.options.NoBrowser, "no-browser", false, "do not open a browser")
	flags.IntVar(&c.options.Port, "port", 0, "port to listen on (default: 8888, or the next free one)")
	flags.StringVar(&c.options.IP, "ip", "", "address to listen on (default: this machine only)")
	flags.BoolVar(&c.options.Instructor, "instructor", false, "install nbgrader and show its tools: its menu, Create Assignment, Validate")
	return c
}

// Accept takes the arguments that are not flags. Before "--", only a class's folder is allowed.
func (c *LabCommand) Accept(beforeDash, afterDash []string) error {
	if len(beforeDash) > 0 && IsClass(beforeDash[0]) {
		dir, err := filepath.Abs(beforeDash[0])
		if err != nil {
			return err
		}
		c.options.Dir, beforeDash = dir, beforeDash[1:]
		for _, name := range []string{"exercises", "lessons"} {
			if _, err := os.Stat(filepath.Join(dir, name)); err == nil { // it opens in place of the course's home page
				afterDash = append([]string{"--LabApp.default_url=/lab/tree/" + name}, afterDash...)
				break
			}
		}
	}
	if len(beforeDash) > 0 {
		if info, err := os.Stat(beforeDash[0]); err == nil && info.IsDir() && !c.OpensClass() {
			return fmt.Errorf("%q is not a class's folder, because it has no course.yaml: "+
				"give no folder to open the course, and upload your notebooks there", beforeDash[0])
		}
		return fmt.Errorf("lab does not know what to do with %q: check the path if you mean a class's folder, "+
			"put JupyterLab's own options after --, or see `go run . help` for the other commands", beforeDash[0])
	}
	c.options.Flags = afterDash
	return nil
}

// IsClass reports whether the lab accepts a folder as that of a class.
func IsClass(dir string) bool {
	courseFiles, _ := fs.Glob(os.DirFS(dir), "course.y*ml") // the pattern is valid
	return len(courseFiles) > 0
}

// OpensClass reports whether the lab shows a class's folder in place of the course.
func (c *LabCommand) OpensClass() bool { return c.options.Dir != "" }

// Run sets up a home and, unless the flags say otherwise, runs its lab.
func (c *LabCommand) Run(ctx context.Context, h Home, out io.Writer) error {
	if c.setupOnly {
		return Setup(ctx, h, out)
	}
	return Lab(ctx, h, c.options, out)
}
