package setup

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFindPythonPrefersASupportedOne(t *testing.T) {
	for _, c := range []struct {
		answers map[string]string // of the probe, by folder in PATH and name
		want    string
	}{
		{map[string]string{"a/python3": "3.15.0", "a/python3.15": "3.15.1"}, "a/python3"},
		{map[string]string{"a/python3": "3.11.2", "a/python3.15": "3.15.1"}, "a/python3.15"},
		{map[string]string{"a/python3": "3.16.0", "b/python3": "3.15.1"}, "b/python3"},
		{map[string]string{"a/python3": "3.15.0 unusual", "b/python": "3.15.1"}, "b/python"},
		{map[string]string{"a/python3": "3.15.0 novenv", "b/python3.15": "3.15.1"}, "b/python3.15"},
		{map[string]string{"a/python3": "3.16.0", "b/python3": "3.15.0 novenv"}, "a/python3"},
		{map[string]string{"a/python3": "3.14.1", "b/python3": "3.16.0", "a/python": "2.17.0"}, "b/python3"},
	} {
		dir := t.TempDir()
		for name, answer := range c.answers {
			write(t, filepath.Join(dir, name), "#!/bin/sh\necho "+answer+"\n", 0o755)
		}
		t.Setenv("PATH", filepath.Join(dir, "a")+string(os.PathListSeparator)+filepath.Join(dir, "b"))
		if py, err := findPython(t.Context()); py.path != filepath.Join(dir, c.want) {
			t.Errorf("of %v it takes %s (%v), want %s", c.answers, py.path, err, c.want)
		}
	}
}

func TestFindPythonUnderstandsARealPython(t *testing.T) {
	if py, err := findPython(t.Context()); err != nil || !strings.HasPrefix(py.version, fmt.Sprintf("3.%d.", py.minor)) || py.noVenv {
		t.Errorf("found %+v, %v", py, err)
	}
}

func TestFailureWithTooNewAPythonNamesTheCause(t *testing.T) {
	onlyThese(t, map[string]string{"python3": fakePython})
	t.Setenv("FAKE_PIP_ERROR", "No matching distribution found")
	t.Setenv("FAKE_VERSION", "3.16.0")
	h := smallClone(t)
	if err := os.MkdirAll(h.Dir(), 0o755); err != nil {
		t.Fatal(err)
	}
	oneSentence(t, h.makeVenv(t.Context()), "is Python 3.16.0", "install Python 3.15")
}

func TestWheelsAreCheckedForTheSupportedPython(t *testing.T) {
	script, err := os.ReadFile("../../../.ci/wheels")
	if err != nil {
		t.Fatal(err)
	}
	if want := "\npython=" + pythonRelease + "\n"; !strings.Contains(string(script), want) {
		t.Errorf(".ci/wheels does not have the line %q", want)
	}
}
