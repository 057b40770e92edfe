package setup

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func listen(t *testing.T) net.Listener {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestTakenPort(t *testing.T) {
	l := listen(t)
	defer l.Close()
	taken := l.Addr().(*net.TCPAddr).Port
	_, err := choosePort(thisMachine, taken)
	oneSentence(t, err, "is taken", "choose another with --port")
	_, err = choosePort(thisMachine, 70000)
	oneSentence(t, err, "--port is 70000", "1 to 65535")
	if port, err := choosePort(thisMachine, 0); err != nil || port == 0 {
		t.Errorf("no port asked for gives %d, %v", port, err)
	}
}

func TestAWrongPortIsRefusedBeforeSetUp(t *testing.T) {
	l := listen(t)
	defer l.Close()
	for port, want := range map[int]string{99999: "1 to 65535", l.Addr().(*net.TCPAddr).Port: "is taken"} {
		var said strings.Builder
		err := Lab(t.Context(), Home{Root: t.TempDir()}, LabOptions{SetUp: true, Port: port}, &said)
		oneSentence(t, err, want)
		if said.Len() > 0 {
			t.Errorf("set-up has begun for port %d: %s", port, &said)
		}
	}
}

func TestFind(t *testing.T) {
	h := smallClone(t)
	deep := filepath.Join(h.Root, "a", "b")
	write(t, filepath.Join(deep, "go.mod"), "module example.com/other\n", 0o644)
	found, err := Find(deep)
	if err != nil {
		t.Fatal(err)
	}
	if want, _ := filepath.EvalSymlinks(h.Root); found.Root != want {
		t.Errorf("found %s, want %s", found.Root, want)
	}
	_, err = Find(os.TempDir())
	oneSentence(t, err, "is not inside a clone of Faultline")
}
