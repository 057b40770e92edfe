package setup

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestLabChild is the launcher of [startOnALaptop]; by itself it does nothing.
func TestLabChild(t *testing.T) {
	root := os.Getenv("FAULTLINE_TEST_LAB")
	if root == "" {
		return
	}
	ctx, stop := signal.NotifyContext(t.Context(), os.Interrupt)
	defer stop()
	free := listen(t)
	free.Close()
	if err := Lab(ctx, Home{Root: root}, LabOptions{Port: free.Addr().(*net.TCPAddr).Port}, os.Stderr); err != nil {
		t.Fatal(err)
	}
}

// startOnALaptop starts a real JupyterLab under nohup, beside a student's random.py. On Linux with
// a C compiler, the clone's drive has no Unix modes. The browser stays running, as a new one does.
func startOnALaptop(t *testing.T) (launcher *exec.Cmd, browser int, address string) {
	h, bin := Home{Root: t.TempDir()}, t.TempDir()
	write(t, filepath.Join(h.Root, "random.py"), "raise SystemExit('the student has written this')\n", 0o644)
	write(t, h.log(), "", 0o644)
	if err := os.Symlink(realHome(t).Venv(), h.Venv()); err != nil {
		t.Fatal(err)
	}
	for _, opener := range []string{"xdg-open", "open"} {
		write(t, filepath.Join(bin, opener), "#!/bin/sh\necho $$ \"$1\" > opened\nexec sleep 500\n", 0o755)
	}
	launcher = exec.CommandContext(t.Context(), "nohup", os.Args[0], "-test.run=^TestLabChild$")
	launcher.Env = append(os.Environ(), "FAULTLINE_TEST_LAB="+h.Root, "PATH="+bin+":"+os.Getenv("PATH"), "XDG_CACHE_HOME="+t.TempDir())
	if _, err := exec.LookPath("cc"); err == nil && runtime.GOOS == "linux" {
		modes := filepath.Join(bin, "modes.so")
		if said, err := exec.Command("cc", "-shared", "-fPIC", "-o", modes, "-x", "c", "testdata/modes.c.txt").CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, said)
		}
		launcher.Env = append(launcher.Env, "LD_PRELOAD="+modes)
	}
	launcher.Dir, launcher.Stderr, launcher.SysProcAttr = h.Root, os.Stderr, &syscall.SysProcAttr{Setpgid: true}
	if err := launcher.Start(); err != nil {
		t.Fatal(err)
	}
	if !within(2*time.Minute, func() bool {
		opened, _ := os.ReadFile(filepath.Join(h.Root, "opened"))
		_, err := fmt.Sscan(string(opened), &browser, &address)
		return err == nil
	}) {
		t.Fatal("the lab has not opened")
	}
	t.Cleanup(func() { _ = syscall.Kill(browser, syscall.SIGKILL) })
	return launcher, browser, address
}

func TestTheLabSurvivesAHangUpAndTheBrowserSurvivesTheLab(t *testing.T) {
	sample.Slow(t)
	launcher, browser, address := startOnALaptop(t)
	_ = syscall.Kill(-launcher.Process.Pid, syscall.SIGHUP)
	for range 10 {
		time.Sleep(100 * time.Millisecond)
		answer, err := http.Get(strings.Replace(address, "?", "api?", 1))
		if err != nil {
			t.Fatalf("after a hang-up: %v", err)
		}
		answer.Body.Close()
	}
	_ = syscall.Kill(-launcher.Process.Pid, syscall.SIGINT)
	if err := launcher.Wait(); err != nil {
		t.Errorf("after Ctrl+C: %v", err)
	}
	if syscall.Kill(browser, 0) != nil {
		t.Error("Ctrl+C has ended the browser")
	}
}

func TestRuntimeFilesHaveAPlace(t *testing.T) {
	h := Home{Root: t.TempDir()}
	withoutSettings(t)
	t.Setenv("HOME", os.DevNull)
	t.Setenv("JUPYTER_RUNTIME_DIR", "")
	if dir := h.runtimeDir(); !strings.HasPrefix(dir, h.Root) {
		t.Errorf("without a home, they are in %s", dir)
	}
	for name, value := range map[string]string{"JUPYTER_RUNTIME_DIR": "/chosen", "JUPYTER_ALLOW_INSECURE_WRITES": "1"} {
		if t.Setenv(name, value); !slices.Contains(h.JupyterEnv(), name+"="+value) {
			t.Errorf("Jupyter does not get the user's %s", name)
		}
	}
}
