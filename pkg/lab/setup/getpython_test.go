package setup

import (
	"path/filepath"
	"strings"
	"testing"
)

// withoutPython makes a machine with curl, on which uv can provide a Python. Its own python3 answers only the probe.
func withoutPython(t *testing.T, answer string) (log, server string) {
	provided := filepath.Join(t.TempDir(), "python")
	write(t, provided, fakePython, 0o755)
	t.Setenv("FAKE_PROVIDED", provided)
	log = onlyThese(t, map[string]string{"curl": realProgram(t, "curl"), "python3": "#!/bin/sh\n[ $# = 5 ] && echo " + answer})
	withoutSettings(t)
	return log, serveUV(t, fakeUV)
}

func TestUVComesFromPathOrFromAnOldPythonsPip(t *testing.T) {
	withoutPython(t, "")
	for _, programs := range []map[string]string{
		{"uv": fakeUV},
		{"python3": strings.Replace(fakePython, "3.15.1", "3.9.6", 1), "fake-uv": fakeUV},
	} {
		onlyThese(t, programs)
		withoutSettings(t)
		if py, err := smallClone(t).providePython(t.Context()); err != nil || py.minor != 15 {
			t.Errorf("the Python is %+v (%v), want the one that uv provides", py, err)
		}
	}
}

func TestUVProvidesAPython(t *testing.T) {
	for name, answer := range map[string]string{"missing": "", "old": "3.14.8", "new": "3.16.0", "PyPy": "3.15.1 unusual", "minimal": "3.15.1 novenv"} {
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
	t.Setenv("PIP_INDEX_URL", server+"/simple")
	for name, value := range map[string]string{"PIP_PROXY": server, "PIP_CERT": "/ca.pem", "UV_NATIVE_TLS": "true", "FAKE_UV_FAILS": "yes"} {
		t.Setenv(name, value)
	}
	oneSentence(t, setUpPython(t, smallClone(t)), "Python 3 is not installed", "install Python 3.15", "HTTPS_PROXY", "could not be downloaded")
	for _, file := range []string{"/ca.pem", ""} {
		if want := "uv python index=" + server + "/simple proxy=" + server + " certificates=1,true," + file + "\n"; asked(t, log, want) != 1 {
			t.Errorf("no attempt was %q", want)
		}
	}
}
