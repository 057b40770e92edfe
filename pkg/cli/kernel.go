//go:build !windows

package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/lab/vscode"
)

func newKernel() *cobra.Command {
	kernel := &cobra.Command{
		Use:   "kernel",
		Short: "Use the Go kernel in VS Code or in your own Jupyter",
	}
	kernel.AddCommand(newKernelInstall(), newKernelRun())
	return kernel
}

const besideGoNB = `Your own GoNB kernel is unchanged: choose the kernel “Go (Faultline)” for the course's notebooks.
JupyterLab does that for you when it opens them. For nbconvert, add --ExecutePreprocessor.kernel_name=%s.
`

func newKernelInstall() *cobra.Command {
	var user bool
	cmd := &cobra.Command{
		Use:   "install",
		Short: "Register the kernel with Jupyter, and build the extension for VS Code",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			h, err := findHome(cmd.Context(), cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			if err := setup.SetupKernel(cmd.Context(), h, cmd.ErrOrStderr()); err != nil {
				return err
			}
			data := h.Data()
			if user {
				if data, err = setup.UserData(); err != nil {
					return err
				}
			}
			path, err := h.InstallKernel(data)
			if err != nil {
				return fmt.Errorf("the kernelspec cannot be written (%v): check the folder's permissions", err)
			}
			name := filepath.Base(filepath.Dir(path))
			fmt.Fprintf(cmd.OutOrStdout(), "Kernel %q installed in %s\n", name, path)
			if user {
				link, err := setup.Home{Root: h.Root}.LinkExtension(data)
				if err != nil {
					return fmt.Errorf("the extension for JupyterLab cannot be installed (%v): check the folder's permissions", err)
				}
				fmt.Fprintf(cmd.OutOrStdout(), "Extension for JupyterLab installed in %s\n", link)
			}
			if name != setup.KernelName {
				fmt.Fprintf(cmd.OutOrStdout(), besideGoNB, name)
			}
			return provideExtension(cmd.OutOrStdout(), h, user)
		},
	}
	cmd.Flags().BoolVar(&user, "user", false, "write into your own Jupyter folder instead of the clone's")
	return cmd
}

// provideExtension writes the extension for VS Code and says how to install it. It leaves the editor alone.
func provideExtension(out io.Writer, h setup.Home, user bool) error {
	packed, err := vscode.Pack(h.Root, h.Faultline())
	if err != nil {
		return err
	}
	path := filepath.Join(h.Dir(), "faultline.vsix")
	if err := os.WriteFile(path, packed, 0o644); err != nil {
		return fmt.Errorf("the extension for VS Code cannot be written (%v): check the folder's permissions", err)
	}
	fmt.Fprintf(out, "The extension for VS Code is in %s\nTo install it, choose “Extensions: Install from VSIX…” in VS Code, or run:\n  code --install-extension '%s'\n",
		path, strings.ReplaceAll(path, "'", `'\''`))
	if !user {
		fmt.Fprintln(out, "VS Code finds the kernel only after `faultline kernel install --user`.")
	}
	return nil
}

func newKernelRun() *cobra.Command {
	return &cobra.Command{
		Use:    "run CONNECTION_FILE",
		Short:  "Run a kernel; Jupyter calls this",
		Hidden: true,
		Args:   cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return setup.RunKernel(cmd.Context(), args[0])
		},
	}
}
