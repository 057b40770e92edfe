package setup

import (
	"path/filepath"
	"strings"
	"testing"
)

// withoutPython makes a machine with curl, on which uv can provide a Python. Its own python3 gives this answer to the probe.
func withoutPython(t *testing.T, answer string) (log, server string) {
	provided := filepath.Join(t.TempDir(), "python")
	write(t, provided, fakePython, 0o755)
	t.Setenv("FAKE_PROVIDED", provided)
	return onlyThese(t, map[string]string{"curl": realProgram(t, "curl"), "python3": "#!/bin/sh\necho " + answer}), serveUV(t)
}

func TestUVProvidesAPython(t *testing.T) {
	for name, answer := range map[string]string{"missing": "", "old": "3.9.6", "new": "3.16.0", "PyPy": "3.11.2 unusual", "minimal": "3.11.2 novenv"} {
		t.Run(name, func(t *testing.T) {
			withoutPython(t, answer)
			h := smallClone(t)
			if f := examinePython(t.Context()); f.OK || !f.Optional || !strings.Contains(f.Cure, "uv download Python") {
				t.Errorf("before set-up, the doctor says %+v", f)
			}
			if err := setUpPython(t, h); err != nil {
				t.Fatal(err)
			}
			if f := examinePython(t.Context()); !f.OK || strings.Contains(f.Says, h.Root) {
				t.Errorf("after set-up, the doctor says %+v; want a Python outside of the clone", f)
			}
		})
	}
}

func TestTheDownloadOfPythonFollowsTheNetworksSettings(t *testing.T) {
	log, server := withoutPython(t, "")
	for name, value := range map[string]string{"PIP_PROXY": server, "PIP_CERT": "/ca.pem", "UV_NATIVE_TLS": "true", "FAKE_UV_FAILS": "yes"} {
		t.Setenv(name, value)
	}
	oneSentence(t, setUpPython(t, smallClone(t)), "Python 3 is not installed", "install Python 3.10", "HTTPS_PROXY", "could not be downloaded")
	for _, file := range []string{"/ca.pem", ""} {
		if want := "uv python index=" + server + "/simple proxy=" + server + " certificates=1,true," + file + "\n"; asked(t, log, want) != 1 {
			t.Errorf("no attempt was %q", want)
		}
	}
}
