package setup

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// stepKeys returns the key of each step of set-up, by its name.
func stepKeys(t *testing.T, h Home) map[string]string {
	t.Helper()
	sources, err := h.sourceKey()
	if err != nil {
		t.Fatal(err)
	}
	keys := map[string]string{}
	for _, s := range h.steps(machine{sources: sources}) {
		if keys[s.name], err = s.key(); err != nil {
			t.Fatal(err)
		}
	}
	return keys
}

func TestEditingTheFrontEndBuildsNoGo(t *testing.T) {
	h := smallClone(t)
	for _, edit := range []struct {
		path, content string
		repeated      []string
	}{
		{layout.FrontEnd + "/components/quiz/style.css", "p { color: red }", nil},
		{layout.LabExtension, "{}", []string{"charts"}},
		{"pkg/internal/viewer/web/node_modules/a/a.go", "package a", nil},
		{"pkg/sim/sim.go", "package sim", []string{"cells", "faultline", "gonb", "sandbox"}},
	} {
		before := stepKeys(t, h)
		write(t, filepath.Join(h.Root, edit.path), edit.content, 0o644)
		var repeated []string
		for name, key := range stepKeys(t, h) {
			if key != before[name] {
				repeated = append(repeated, name)
			}
		}
		if slices.Sort(repeated); !slices.Equal(repeated, edit.repeated) {
			t.Errorf("after a change to %s, set-up repeats %q, want %q", edit.path, repeated, edit.repeated)
		}
	}
}

// After an update of the clone, set-up may be run by the program that was built before it.
func TestTheKernelIsBuiltFromTheClonesPresentFiles(t *testing.T) {
	const updated = "package main // updated\n"
	h := smallClone(t)
	built := filepath.Join(h.Dir(), "gonb")
	write(t, filepath.Join(h.Root, gonbMain, "main.go.txt"), updated, 0o644)
	write(t, filepath.Join(built, "removed.go"), "package main\n", 0o644)
	goCmd := filepath.Join(h.Bin(), "go")
	write(t, goCmd, "#!/bin/sh\n[ $1 = build ] || exec "+realGo(t)+" \"$@\"\ncat *.go > ../bin/gonb.new\n", 0o755)
	if err := h.buildKernel(t.Context(), goCmd); err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(filepath.Join(h.Bin(), "gonb")); string(got) != updated {
		t.Errorf("the kernel is built from %.200q (%v), want %q", got, err, updated)
	}
}
