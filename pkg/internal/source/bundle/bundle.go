// Package bundle holds the sources that the faultline program carries with it, and
// says which version they are.
package bundle

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// Sources are the files that package main embeds, laid out as in a clone. It is nil
// in other programs, such as tests.
var Sources fs.FS

// each calls f with the path and the content of each source file in Sources, in lexical order.
func each(f func(name string, content []byte) error) error {
	if Sources == nil {
		return nil
	}
	return layout.Walk(Sources, ".", func(name string, _ fs.DirEntry) error {
		content, err := fs.ReadFile(Sources, name)
		if err != nil {
			return err
		}
		return f(name, content)
	})
}

// Fingerprint returns a short hash of Sources.
func Fingerprint() string {
	sum := sha256.New()
	_ = each(func(name string, content []byte) error { // embedded files can always be read
		fmt.Fprintf(sum, "%s %d\n", name, len(content))
		sum.Write(content)
		return nil
	})
	return hex.EncodeToString(sum.Sum(nil)[:6])
}

// Code returns a short hash of the running program's code. For Faultline itself, it covers
// the packages and go.mod, so it does not depend on the platform, on the state of a clone or
// on edits to notebooks. For any other program, it covers the executable.
func Code() (string, error) { return code() }

var code = sync.OnceValues(func() (string, error) {
	sum := sha256.New()
	if Sources == nil {
		path, err := os.Executable()
		if err != nil {
			return "", err
		}
		content, err := os.ReadFile(path)
		if err != nil {
			return "", err
		}
		sum.Write(content)
	}
	err := each(func(name string, content []byte) error {
		if isCode(name) && name != StampFile {
			fmt.Fprintf(sum, "%s %d\n", name, len(content))
			sum.Write(content)
		}
		return nil
	})
	return hex.EncodeToString(sum.Sum(nil)[:6]), err
})

// isCode reports whether a file can change what the program does.
func isCode(name string) bool { return layout.IsCode(name) || name == "go.mod" }

// Extract writes Sources into dir, stamped with the version of the running program.
func Extract(dir string) error {
	err := each(func(name string, content []byte) error {
		path, mode := filepath.Join(dir, filepath.FromSlash(name)), fs.FileMode(0o644)
		if bytes.HasPrefix(content, []byte("#!")) { // embedding drops file modes
			mode = 0o755
		}
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		return os.WriteFile(path, content, mode)
	})
	if err != nil {
		return err
	}
	return Running("").Stamp(dir)
}

// builtFrom reports whether the packages in Sources equal those in the tree at root.
func builtFrom(root string) bool {
	return each(func(name string, content []byte) error {
		if !isCode(name) {
			return nil
		}
		if there, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(name))); err != nil || !bytes.Equal(there, content) {
			return fs.ErrNotExist
		}
		return nil
	}) == nil
}
