package jupyter

import (
	"context"
	"io"

	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// KernelName is the kernelspec's name. It is also GoNB's, but an unmodified GoNB
// runs a lesson only after a cell with imports, and without its controls.
const KernelName = setup.KernelName

// WarmVerb is the verb of our program that compiles what grading needs.
const WarmVerb = setup.WarmVerb

// ChartMIME marks an output with an SVG that our renderer is to show. Its
// content is not read.
const ChartMIME = "application/vnd.faultline.chart+json"

// LabOptions tune [Lab].
type LabOptions setup.LabOptions

// Finding is one thing that the laboratory needs, and its state.
type Finding setup.Finding

// Setup makes whatever of the clone's environment is missing, and reports each step to out.
// What is there already is left alone, without a look at the network. Several callers may
// run at the same time, and a set-up that was cut short is completed.
func Setup(ctx context.Context, h Home, out io.Writer) error { return setup.Setup(ctx, h.inner(), out) }

// SetupKernel is [Setup] without the instructors' Python packages, and without ECharts' map and extensions.
func SetupKernel(ctx context.Context, h Home, out io.Writer) error {
	return setup.SetupKernel(ctx, h.inner(), out)
}

// Examine looks at all that the laboratory needs, changing nothing and without the network.
func Examine(ctx context.Context, h Home) []Finding {
	var findings []Finding
	for _, f := range setup.Examine(ctx, h.inner()) {
		findings = append(findings, Finding(f))
	}
	return findings
}

// Lab runs JupyterLab until it ends or ctx does, then waits until it has shut down
// its kernels. The address, and whatever JupyterLab has to warn of, goes to out.
func Lab(ctx context.Context, h Home, opt LabOptions, out io.Writer) error {
	return setup.Lab(ctx, h.inner(), setup.LabOptions(opt), out)
}

// RunKernel runs a kernel for Jupyter's connection file until it or Jupyter ends.
func RunKernel(ctx context.Context, connectionFile string) error {
	return setup.RunKernel(ctx, connectionFile)
}

// GoWatch lets the kernel's program notice a changed Go, and rebuild itself.
type GoWatch = setup.GoWatch

// KernelEnv is the environment of a kernel and hence of its cells.
func (h Home) KernelEnv() ([]string, error) { return h.inner().KernelEnv() }

// InstallKernel writes the kernelspec into a Jupyter data folder, such as the
// one [UserData] returns, and returns the path of the file. Another GoNB's entry
// there stays as it is: ours then gets a name of its own.
func (h Home) InstallKernel(data string) (string, error) { return h.inner().InstallKernel(data) }

// UserData is the data folder that all of a user's Jupyter front ends read.
func UserData() (string, error) { return setup.UserData() }

// CellPackages lists our packages that a cell may import.
func (h Home) CellPackages(ctx context.Context) ([]string, error) { return h.inner().CellPackages(ctx) }

// PinnedFiles returns the files of a JavaScript library by their base names. The JSON file
// pins, below the root, lists their npm packages and hashes. They are downloaded once.
func (h Home) PinnedFiles(ctx context.Context, pins string) (map[string][]byte, error) {
	return h.inner().PinnedFiles(ctx, pins)
}

// BuildLite writes JupyterLite, with our extension and no kernel, to the folder
// out. The folder from is JupyterLite's own input: jupyter-lite.json, and what
// readers find, in files. Both paths are absolute, and [Setup] has run.
func (h Home) BuildLite(ctx context.Context, from, out string) error {
	return h.inner().BuildLite(ctx, from, out)
}
