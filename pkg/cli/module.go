//go:build !windows

package cli

import (
	"errors"
	"fmt"
	"io"
	"runtime/debug"

	"golang.org/x/mod/sumdb/dirhash"

	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
)

// ownSums returns the lines of go.sum for the module version that this program was
// installed from. It does not ask the go command, which could verify a private module
// only with the settings that were used to install it.
func ownSums() (string, error) {
	info, ok := debug.ReadBuildInfo()
	if !ok || bundle.Sources == nil {
		return "", errors.New("this program does not know its own checksum: install it again")
	}
	goModSum, err := dirhash.Hash1([]string{"go.mod"}, func(name string) (io.ReadCloser, error) { return bundle.Sources.Open(name) })
	return fmt.Sprintf("%[1]s %[2]s %[3]s\n%[1]s %[2]s/go.mod %[4]s\n", info.Main.Path, info.Main.Version, info.Main.Sum, goModSum), err
}
