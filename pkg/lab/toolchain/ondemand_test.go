package toolchain

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestOnDemandCompilesOnlyWhatIsImported(t *testing.T) {
	const wanted, other = module + "/pkg/sim", module + "/pkg/chart"
	dir := t.TempDir()
	options := Options{
		Go: "go", Root: clone(t), Index: filepath.Join(dir, "index.json"), OnDemand: true,
		Packages: func(context.Context) ([]string, error) { return []string{wanted, other}, nil },
	}
	tools, err := Open(t.Context(), options)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tools.Import(wanted); err != nil {
		t.Fatal(err)
	}
	// The type checker has not asked for the second import, as when the kernel adds one.
	file := `package main; import ("` + wanted + `"; _ "container/ring"); func main() { print(sim.ID(7)) }`
	binary := filepath.Join(dir, "cell")
	if took, err := tools.Build(t.Context(), dir, []byte(file), binary); err != nil || took.Link == 0 {
		t.Fatalf("the program was not linked directly: %v", err)
	}
	if said, err := exec.Command(binary).CombinedOutput(); string(said) != "7" {
		t.Errorf("the program prints %q (%v)", said, err)
	}
	if tools.known.Exports[other] != "" || len(tools.Named("chart")) != 1 {
		t.Errorf("chart should be known by name alone, but has the paths %q and the file %q", tools.Named("chart"), tools.known.Exports[other])
	}
	if _, err := os.Stat(options.Index); err == nil {
		t.Error("other kernels would get an incomplete index")
	}
}
