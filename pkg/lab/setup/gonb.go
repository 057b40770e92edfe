package setup

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
)

const gonbModule = "github.com/janpfeifer/gonb"

// gonbMain is the folder of the kernel's program, each file with .txt at its end: here it
// could not import what is internal to GoNB.
const gonbMain = "pkg/lab/jupyter/gonb"

// buildKernel builds gonb from a main of ours.
func (h Home) buildKernel(ctx context.Context, goCmd string) error {
	dir := filepath.Join(h.Dir(), "gonb")
	if err := h.writeKernelModule(ctx, goCmd, dir); err != nil {
		return err
	}
	return h.build(ctx, goCmd, dir, ".", "gonb")
}

// writeKernelModule fills a folder in [Home.Dir] with the kernel's module, whose
// requirements are exactly those of our go.mod.
func (h Home) writeKernelModule(ctx context.Context, goCmd, dir string) error {
	goMod, err := os.ReadFile(filepath.Join(h.Root, "go.mod"))
	if err != nil {
		return err
	}
	goSum, err := os.ReadFile(filepath.Join(h.Root, "go.sum"))
	if err != nil {
		return err
	}
	// A file of an earlier version would be compiled too.
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
		return h.writable(err)
	}
	files := map[string]string{
		"go.mod": strings.Replace(string(goMod), "module "+Module, "module "+gonbModule+"/faultline", 1) +
			fmt.Sprintf("\nrequire %s v0.0.0\n\nreplace %s => ../..\n\nreplace %s => ./upstream\n", Module, Module, gonbModule),
		"go.sum": string(goSum),
	}
	sources, err := h.gonbSources()
	if err != nil {
		return fmt.Errorf("the clone is not complete (%v): restore the file with git and run this again", err)
	}
	maps.Copy(files, sources)
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644); err != nil {
			return h.writable(err)
		}
	}
	locate := []string{goCmd, "list", "-find", "-f", "{{.Module.Dir}}", gonbModule + "/version"} // It downloads the module.
	output, err := h.run(ctx, command{dir: h.Root, env: []string{"GOWORK=off"}, argv: locate})
	if err != nil {
		return h.goProblem("gonb", err)
	}
	return h.writable(copyGoNB(filepath.Join(dir, "upstream"), lastLine(output)))
}

// gonbSources are the files of the kernel's program, by name. They are read from the clone,
// because the program that runs set-up may have been built before the clone was updated.
func (h Home) gonbSources() (map[string]string, error) {
	entries, err := os.ReadDir(filepath.Join(h.Root, gonbMain))
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	for _, entry := range entries {
		if !strings.HasSuffix(entry.Name(), ".go.txt") || strings.HasPrefix(entry.Name(), ".") {
			continue // an editor's file
		}
		content, err := os.ReadFile(filepath.Join(h.Root, gonbMain, entry.Name()))
		if err != nil {
			return nil, err
		}
		files[strings.TrimSuffix(entry.Name(), ".txt")] = string(content)
	}
	return files, nil
}

// noGopls replaces GoNB's client of gopls, which the kernel never asks: pkg/lab/program completes
// and explains. That client imports net/http and crypto/tls, and would be a third of the kernel's build.
const noGopls = `// Package goplsclient has the methods that GoNB calls, and starts no gopls.
package goplsclient

import "context"

type Client struct{}

func New(string) *Client { return &Client{} }

func (*Client) Start() error                                                      { return nil }
func (*Client) Shutdown()                                                         {}
func (*Client) NotifyDidOpenOrChange(context.Context, string) error               { return nil }
func (*Client) ConsumeMessages() []string                                         { return nil }
func (*Client) Definition(context.Context, string, int, int) (string, error)      { return "", nil }
func (*Client) Complete(context.Context, string, int, int) ([]string, int, error) { return nil, 0, nil }
`

// copyGoNB copies the parts of GoNB's module that the kernel needs, with [noGopls] in place.
// An overlay would save the copy, but Go refuses one for files in its module cache.
func copyGoNB(to, from string) error {
	for _, name := range []string{"common", "gonbui/protocol", "internal", "version"} {
		if err := os.CopyFS(filepath.Join(to, name), os.DirFS(filepath.Join(from, name))); err != nil {
			return err
		}
	}
	goMod, err := os.ReadFile(filepath.Join(from, "go.mod"))
	if err != nil {
		return err
	}
	client := filepath.Join(to, "internal", "goexec", "goplsclient")
	return errors.Join(
		os.WriteFile(filepath.Join(to, "go.mod"), goMod, 0o644),
		os.RemoveAll(client),
		os.Mkdir(client, 0o755),
		os.WriteFile(filepath.Join(client, "client.go"), []byte(noGopls), 0o644),
	)
}
