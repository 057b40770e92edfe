package setup

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

// fakeUV installs the Python that FAKE_PROVIDED names, as `uv python install` would.
const fakeUV = `#!/bin/sh
while [ "$1" != --install-dir ]; do shift; done
mkdir -p "$2/cpython-$3/bin" && cp "$FAKE_PROVIDED" "$2/cpython-$3/bin/python3"
`

// withoutPython makes a machine that has only these programs, and a curl that downloads a wheel of
// [fakeUV] from the returned file.
func withoutPython(t *testing.T, programs map[string]string) (published string) {
	t.Helper()
	var content bytes.Buffer
	archive := zip.NewWriter(&content)
	script := strings.Replace(uvWheel, "==", "-", 1) + ".data/scripts/uv"
	if err := errors.Join(archive.AddFS(fstest.MapFS{script: {Data: []byte(fakeUV)}}), archive.Close()); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	published, provided := filepath.Join(dir, "uv.whl"), filepath.Join(dir, "python")
	write(t, published, content.String(), 0o644)
	write(t, provided, fakePython, 0o755)
	programs["curl"] = fmt.Sprintf("#!/bin/sh\nwhile [ \"$1\" != -o ]; do shift; done\nexec cp %q \"$2\"\n", published)
	onlyThese(t, programs)
	t.Setenv("FAKE_PROVIDED", provided)
	t.Setenv("HOME", dir)
	t.Setenv("XDG_CACHE_HOME", dir)
	pinned := uvWheels[platform]
	t.Cleanup(func() { uvWheels[platform] = pinned })
	uvWheels[platform] = wheel{pinned.path, fmt.Sprintf("%x", sha256.Sum256(content.Bytes()))}
	return published
}

func TestUVProvidesAPython(t *testing.T) {
	for name, programs := range map[string]map[string]string{"missing": {}, "too old": {"python3": "#!/bin/sh\necho 3.9.6\n"}} {
		t.Run(name, func(t *testing.T) {
			withoutPython(t, programs)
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

func TestAFailedDownloadOfPythonNamesBothRemedies(t *testing.T) {
	published := withoutPython(t, map[string]string{})
	write(t, published, "another file", 0o644)
	oneSentence(t, setUpPython(t, smallClone(t)), "Python 3 is not installed", "install python3", "does not have the pinned hash")
	if err := os.Remove(published); err != nil {
		t.Fatal(err)
	}
	oneSentence(t, setUpPython(t, smallClone(t)), "install python3", "check the network", "could not be downloaded")
}

func TestTheWheelsOfUVHaveThePinnedVersion(t *testing.T) {
	for platform, w := range uvWheels {
		if !strings.Contains(w.path, "/"+strings.Replace(uvWheel, "==", "-", 1)+"-") {
			t.Errorf("the wheel for %s is not %s: copy its address and hash from PyPI", platform, uvWheel)
		}
	}
}
