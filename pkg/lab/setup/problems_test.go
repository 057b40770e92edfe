package setup

import (
	"errors"
	"slices"
	"testing"
)

// What pip and Go say of a machine, and the cure that a reader is given.
func TestProblemsOfTheMachineHaveACure(t *testing.T) {
	h := Home{Root: t.TempDir()}
	goSays := func(err error) error { return h.goProblem("gonb", err) }
	pip := func(err error) error { return h.pipProblem(python{path: "python3", minor: pythonMinor}, err) }
	for _, c := range []struct {
		tell       func(error) error
		said, cure string
	}{
		{goSays, "go: could not create module cache: mkdir /home/me: permission denied", "set HOME to a writable folder"},
		{goSays, "build cache is required, but could not be located: GOCACHE is not defined and neither $XDG_CACHE_HOME nor $HOME are defined", "set HOME to a writable folder"},
		{goSays, "go: example.org/x@v1: Get \"https://example.org\": tls: failed to verify certificate: x509: certificate signed by unknown authority", "set SSL_CERT_FILE"},
		{goSays, "go: writing /tmp/x: no space left on device", "free about 2 GB"},
		{goSays, "dial tcp: lookup proxy.example.org: no such host", "check the network"},
		{pip, "SSLError(SSLCertVerificationError(1, '[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: self-signed certificate'))", "set PIP_CERT"},
		{pip, "ERROR: Could not install packages due to an OSError: [Errno 28] No space left on device", "free about 2 GB"},
		{pip, "OSError: [Errno 122] Disk quota exceeded", "your quota is used up"},
		{h.writable, "write /clone/.faultline/stamps/python: no space left on device", "the disk is full"},
		{h.writable, "read-only file system", "clone into a folder that you own"},
		{pip, "ERROR: No matching distribution found for jupyterlab==4.6.6", "check the network"},
	} {
		oneSentence(t, c.tell(errors.New(c.said)), c.cure)
	}
}

// A shell's CC may name a compiler that is not installed: cells need none.
func TestCellsNeedNoCompilerForC(t *testing.T) {
	for cc, want := range map[string]bool{"": false, "sh -c": false, "/nowhere/x86_64-conda-linux-gnu-cc -m64": true} {
		t.Setenv("CC", cc)
		env, err := Home{}.KernelEnv()
		if err != nil {
			t.Fatal(err)
		}
		if got := slices.Contains(env, "CGO_ENABLED=0"); got != want {
			t.Errorf("CC=%q: cells are compiled without C: %v", cc, got)
		}
	}
}
