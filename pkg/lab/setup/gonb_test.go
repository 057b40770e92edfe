package setup

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// On a first start, no cell runs until all of these packages are downloaded and compiled.
func TestTheKernelNeedsLittle(t *testing.T) {
	real, err := FindHere()
	if err != nil {
		t.Fatal(err)
	}
	h := Home{Root: t.TempDir()}
	for _, name := range []string{"go.mod", "go.sum", "pkg"} {
		if err := os.Symlink(filepath.Join(real.Root, name), filepath.Join(h.Root, name)); err != nil {
			t.Fatal(err)
		}
	}
	dir := filepath.Join(h.Dir(), "gonb")
	if err := h.writeKernelModule(t.Context(), realGo(t), dir); err != nil {
		t.Fatal(err)
	}
	var problems strings.Builder
	list := exec.Command("go", "list", "-deps", ".")
	list.Dir, list.Stderr = dir, &problems
	output, err := list.Output()
	if err != nil {
		t.Fatalf("%v: %s", err, &problems)
	}
	needed := strings.Fields(string(output))
	if !slices.Contains(needed, Module+"/pkg/lab/program") {
		t.Fatalf("these are not the kernel's packages: %q", needed)
	}
	// The simulator is compiled beside the kernel, so both builds would compile it.
	for _, slow := range []string{"net/http", "crypto/tls", "crypto/x509", "html/template", "go.lsp.dev/protocol", Module + "/pkg/sim"} {
		if slices.Contains(needed, slow) {
			t.Errorf("the kernel needs %s: leave that work to faultline", slow)
		}
	}
}
