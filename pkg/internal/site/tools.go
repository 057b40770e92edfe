package site

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
)

// wasmOnly lists edits to the sources below GOROOT/src/cmd. They make the target architecture
// a constant, so that Go's linker leaves out the back ends and file formats for all others.
// An edit whose text a later Go no longer has does nothing, and the tool is then only larger.
var wasmOnly = []struct{ file, old, new string }{
	{"compile/main.go", "archInit, ok := archInits[buildcfg.GOARCH]", "archInit, ok := wasm.Init, true"},
	{"compile/internal/ssa/config.go", "\n\tswitch arch {", "\n\tswitch \"wasm\" {"},
	{"compile/internal/ssagen/intrinsics.go", "if buildcfg.Experiment.SIMD {", "if false {"},
	{"link/main.go", "switch buildcfg.GOARCH {", `switch "wasm" {`},
	{"link/internal/ld/main.go", "if ctxt.IsELF {", "if false {"},
	{"link/internal/ld/main.go", "if ctxt.IsDarwin() {", "if false {"},
	{"link/internal/ld/main.go", "if ctxt.IsWindows() {", "if false {"},
	{"link/internal/ld/main.go", "if ctxt.IsAIX() {", "if false {"},
	{"link/internal/ld/main.go", "\tctxt.hostlink()\n", ""},
	{"link/internal/ld/main.go", "\tctxt.archive()\n", ""},
	{"link/internal/ld/dwarf.go", "if !dwarfEnabled(ctxt) {", "if true {"},
	{"link/internal/ld/asmb.go", "if thearch.Asmb2 != nil {", "if true {"},
	{"link/internal/ld/lib.go", "magic := uint32(c1)<<24 | uint32(c2)<<16 | uint32(c3)<<8 | uint32(c4)", "const magic uint32 = 0"},
}

// buildTools writes Go's compiler and linker to dir, as WebAssembly that can only produce WebAssembly.
func buildTools(ctx context.Context, goroot, dir string) error {
	edited, replace := filepath.Join(dir, "edited"), map[string]string{}
	for i, edit := range wasmOnly {
		path := filepath.Join(goroot, "src", "cmd", edit.file)
		source, err := os.ReadFile(cmp.Or(replace[path], path)) // a file may have several edits
		if err != nil {
			continue // a later Go may have moved it
		}
		replace[path] = filepath.Join(edited, strconv.Itoa(i)+".txt")
		if err := write(replace[path], bytes.ReplaceAll(source, []byte(edit.old), []byte(edit.new))); err != nil {
			return err
		}
	}
	overlay := filepath.Join(edited, "overlay.json")
	if err := writeJSON(overlay, map[string]any{"Replace": replace}); err != nil {
		return err
	}
	// Go refuses an overlay for files in the module cache, which is where it keeps a toolchain that it
	// has downloaded. The tools need no module, so that toolchain is run directly, with another cache.
	cmd := exec.CommandContext(ctx, filepath.Join(goroot, "bin", "go"), "build", "-overlay", overlay, "-ldflags=-s -w",
		"-o", dir+string(filepath.Separator), "cmd/compile", "cmd/link")
	cmd.Dir = filepath.Join(goroot, "src", "cmd")
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "GOWORK=off", "GOFLAGS=-trimpath -buildvcs=false",
		"GOTOOLCHAIN=local", "GOROOT="+goroot, "GOMODCACHE="+filepath.Join(edited, "modules"))
	if said, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("the compiler for the browser could not be built (%w): %s", err, bytes.TrimSpace(said))
	}
	return nil
}
