package cli

import (
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
)

// addVersion adds the flag --version. The version is looked up only when it is printed,
// since that may run git.
func addVersion(root *cobra.Command) {
	cobra.AddTemplateFunc("faultlineVersion", func() bundle.Version { return bundle.Running(nearestModule()) })
	root.Version = "set" // any text enables the flag
	root.SetVersionTemplate("faultline {{faultlineVersion}}\n")
	root.Flags().Bool("version", false, "print the version and the commit")
}

// nearestModule returns the folder of the go.mod above the program or, failing that,
// above the working directory. It returns "" if there is none.
func nearestModule() string {
	self, _ := os.Executable()
	here, _ := os.Getwd()
	for _, dir := range []string{filepath.Dir(self), here} {
		for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
			if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
				return dir
			}
		}
	}
	return ""
}
