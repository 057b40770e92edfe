package setup

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func finding(t *testing.T, findings []Finding, name string) Finding {
	t.Helper()
	for _, f := range findings {
		if f.Name == name {
			return f
		}
	}
	t.Fatalf("the doctor says nothing of %q: %+v", name, findings)
	return Finding{}
}

func TestDoctorOnABareClone(t *testing.T) {
	onlyThese(t, nil)
	h := smallClone(t)
	findings := Examine(t.Context(), h)
	for _, name := range []string{"Python 3", "gonb, the Go kernel", "JupyterLab runs"} {
		if f := finding(t, findings, name); f.OK || f.Cure == "" || f.Says == "" {
			t.Errorf("%s: %+v; want it missing, with a cure", name, f)
		}
	}
	for _, name := range []string{"clone", "Go", "git", "folder"} {
		if f := finding(t, findings, name); !f.OK || f.Cure != "" {
			t.Errorf("%s: %+v; want it there", name, f)
		}
	}
	if exists(h.Dir()) {
		t.Error("the doctor has made something")
	}
}

func TestDoctorAfterSetup(t *testing.T) {
	sample.Slow(t)
	onlyThese(t, map[string]string{"python3": fakePython})
	h := smallClone(t)
	if err := Setup(t.Context(), h, &bytes.Buffer{}); err != nil {
		t.Fatal(err)
	}
	for _, f := range Examine(t.Context(), h) {
		if !f.OK {
			t.Errorf("after set-up: %+v", f)
		}
	}
	if err := os.Remove(filepath.Join(h.Bin(), "gonb")); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(h.Root, "requirements.txt"), "jupyterlab==2\n", 0o644)
	findings := Examine(t.Context(), h)
	if f := finding(t, findings, "gonb, the Go kernel"); f.OK {
		t.Error("a removed program is not missed")
	}
	if f := finding(t, findings, "Python packages (JupyterLab, nbclient)"); f.OK || f.Says != "out of date" {
		t.Errorf("with new pins: %+v", f)
	}
}

// Without ensurepip, the machine's pip gives the environment a pip, so set-up succeeds even where uv cannot be used.
func TestSetupWithPipButWithoutEnsurepip(t *testing.T) {
	const refusal = `"-m ensurepip"*) echo "No module named ensurepip"; exit 1;;` + "\n"
	log := onlyThese(t, map[string]string{"python3": strings.Replace(fakePython, `"-m venv"*)`, refusal+`"-m venv"*)`, 1)})
	h := smallClone(t)
	if err := setUpPython(t, h); err != nil {
		t.Fatal(err)
	}
	if asked(t, log, "-m pip install "+newPip+" --target "+h.Venv()) != 1 {
		t.Error("the environment got no pip")
	}
}
