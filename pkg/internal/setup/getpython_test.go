package setup

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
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

// withoutPython makes a machine that has only these programs, and a curl that downloads a release of
// [fakeUV] from the returned file.
func withoutPython(t *testing.T, programs map[string]string) (published string) {
	t.Helper()
	var content bytes.Buffer
	packed := gzip.NewWriter(&content)
	archive := tar.NewWriter(packed)
	files := fstest.MapFS{
		"uv-" + uvTargets[platform]:         {Mode: os.ModeDir | 0o755},
		"uv-" + uvTargets[platform] + "/uv": {Data: []byte(fakeUV), Mode: 0o755},
	}
	if err := errors.Join(archive.AddFS(files), archive.Close(), packed.Close()); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	published, provided := filepath.Join(dir, "uv.tar.gz"), filepath.Join(dir, "python")
	write(t, published, content.String(), 0o644)
	write(t, provided, fakePython, 0o755)
	programs["curl"] = fmt.Sprintf("#!/bin/sh\nwhile [ \"$1\" != -o ]; do shift; done\nexec cp %q \"$2\"\n", published)
	onlyThese(t, programs)
	t.Setenv("FAKE_PROVIDED", provided)
	t.Setenv("HOME", dir)
	t.Setenv("XDG_CACHE_HOME", dir)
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
	oneSentence(t, setUpPython(t, smallClone(t)), "Python 3 is not installed", "install python3", "could not be downloaded (tar")
	if err := os.Remove(published); err != nil {
		t.Fatal(err)
	}
	oneSentence(t, setUpPython(t, smallClone(t)), "install python3", "check the network", "could not be downloaded")
}
