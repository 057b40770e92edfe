package setup

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/freeport"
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
	_, _, err := choosePort(thisMachine, taken)
	oneSentence(t, err, "is taken", "choose another with --port")
	_, _, err = choosePort(thisMachine, 70000)
	oneSentence(t, err, "--port is 70000", "1 to 65535")
}

// Neither lab's JupyterLab listens yet when the other one chooses.
func TestLabsThatStartTogetherChooseDifferentPorts(t *testing.T) {
	choose := func() int {
		port, release, err := choosePort(thisMachine, 0)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(release)
		return port
	}
	if first, second := choose(), choose(); first == second {
		t.Errorf("both have chosen port %d", first)
	}
}

func TestAChosenPortIsKeptForJupyterLab(t *testing.T) {
	port, err := freeport.Find()
	if err != nil {
		t.Fatal(err)
	}
	_, release, err := choosePort(thisMachine, port)
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	_, _, err = choosePort(thisMachine, port)
	oneSentence(t, err, "is taken")
	if err := tryPort(thisMachine, port); err != nil {
		t.Errorf("JupyterLab could not listen: %v", err)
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

func TestTheUsersFlagWins(t *testing.T) {
	opt := LabOptions{Dir: "/ours", Flags: []string{"--ServerApp.root_dir=/theirs", "--ServerApp.log_level", "INFO"}}
	line := strings.Join(Home{Root: t.TempDir()}.labCommand(t.Context(), opt, 1).Args, " ")
	for flag, want := range map[string]int{"root_dir=/theirs": 1, "root_dir=/ours": 0, "--ServerApp.log_level": 1, "--LabApp.log_level": 1} {
		if got := strings.Count(line, flag); got != want {
			t.Errorf("JupyterLab gets %s %d times, want %d", flag, got, want)
		}
	}
}

func TestAddressesOfAServer(t *testing.T) {
	for ip, want := range map[string]string{
		"0.0.0.0": "http://127.0.0.1:1", "::": "http://127.0.0.1:1", "::1": "http://[::1]:1", "localhost": "http://localhost:1",
	} {
		if got := origin(ip, 1); got != want {
			t.Errorf("a server on %s is at %s, want %s", ip, got, want)
		}
	}
	l := listen(t)
	defer l.Close()
	if tryPort("localhost", l.Addr().(*net.TCPAddr).Port) == nil {
		t.Error("a taken port counts as free on localhost")
	}
}
