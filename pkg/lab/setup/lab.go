package setup

import (
	"bytes"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/backup"
)

// LabOptions tune [Lab].
type LabOptions struct {
	Port      int    // to listen on; 0 is 8888, or the next that is free
	IP        string // address to listen on; "" is this machine only
	NoBrowser bool   // do not open one
	Token     string // that a browser must present; "" makes one up
	Dir       string // folder to serve; "" is the clone

	// Instructor shows nbgrader's tools in the window, which students do not need.
	Instructor bool

	// SetUp does the set-up first. JupyterLab starts as soon as it can show the lessons,
	// and the remaining steps run beside it.
	SetUp bool

	// Flags are passed on to JupyterLab. They replace ours of the same names.
	Flags []string

	// Ready, if set, is called with the address, token included, once the
	// server answers.
	Ready func(url string)
}

const (
	defaultPort  = 8888
	thisMachine  = "127.0.0.1"
	startTimeout = 5 * time.Minute // a program that fails ends sooner
)

// Lab runs JupyterLab until it ends or ctx does, then waits until it has shut
// down its kernels. The files are the clone's; what opens is the home
// page. The address, and whatever JupyterLab has to warn of, goes to out.
func Lab(ctx context.Context, h Home, opt LabOptions, out io.Writer) error {
	if opt.IP == "" {
		opt.IP = thisMachine
	}
	if opt.Dir == "" {
		opt.Dir = h.Course()
	}
	if opt.Token == "" {
		token, err := newToken()
		if err != nil {
			return fmt.Errorf("the lab cannot make a token, because the system gives no random numbers: %w", err)
		}
		opt.Token = token
	}
	// A closed terminal ends the lab as Ctrl+C does, except under nohup.
	if !signal.Ignored(syscall.SIGHUP) {
		var stop func()
		ctx, stop = signal.NotifyContext(ctx, syscall.SIGHUP)
		defer stop()
	}
	if err := backup.MoveOld(opt.Dir); err != nil {
		fmt.Fprintf(out, "Some backups stay in .faultline/backup, because they cannot be moved: %v\n", err)
	}
	report := h.newReporter(out)
	if opt.SetUp {
		// A wrong address is refused before the wait. The port is chosen after it, when it is needed.
		_, release, err := choosePort(opt.IP, opt.Port)
		if err != nil {
			return err
		}
		release()
		stopSetup, err := h.startSetup(ctx, report, opt.Instructor)
		if err != nil {
			return err
		}
		defer stopSetup()
	}
	port, release, err := choosePort(opt.IP, opt.Port)
	if err != nil {
		return err
	}
	defer release()
	cmd := h.labCommand(ctx, opt, port)
	out = &labOutput{report: report, out: out}
	cmd.Stdout, cmd.Stderr = out, out
	hold, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	defer hold.Close()
	ready, child, err := os.Pipe()
	if err != nil {
		return err
	}
	defer ready.Close()
	cmd.ExtraFiles = []*os.File{child}
	err = cmd.Start()
	child.Close()
	if err != nil {
		return fmt.Errorf("JupyterLab does not start (%v): run `go run . doctor`", err)
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	if err := waitReady(ctx, origin(opt.IP, port), ready, ended); err != nil {
		return err
	}
	release()
	announce(opt, port, out)
	err = <-ended
	if ctx.Err() != nil {
		fmt.Fprintln(out, "JupyterLab has stopped.")
		return nil
	}
	return labEnd(err)
}

// newToken returns 128 random bits as text. Package crypto/rand would compile math/big first.
func newToken() (string, error) {
	source, err := os.Open("/dev/urandom")
	if err != nil {
		return "", err
	}
	defer source.Close()
	var bits [16]byte
	_, err = io.ReadFull(source, bits[:])
	return fmt.Sprintf("%X", bits), err
}

//go:embed ready.py
var readyScript string

func (h Home) labCommand(ctx context.Context, opt LabOptions, port int) *exec.Cmd {
	const run = "from jupyterlab.labapp import main\nimport sys\nsys.exit(main())\n"
	watch := fmt.Sprintf("_report_ready(%q, %d)\n", reachable(opt.IP), port)
	argv := []string{"-c", lifeline + readyScript + watch + run,
		"--no-browser", "--ServerApp.root_dir=" + opt.Dir,
		"--ServerApp.ip=" + opt.IP, "--ServerApp.port=" + strconv.Itoa(port), "--ServerApp.port_retries=0",
		"--ServerApp.log_level=ERROR", "--LabApp.log_level=ERROR",
		"--ServerApp.quit_button=True", "--ServerApp.terminado_settings=" + terminalSettings(),
	}
	if data := h.listable(h.Data()); data != h.Data() { // JupyterLab would resolve the link
		argv = append(argv, "--LabApp.app_dir="+filepath.Join(data, "lab"))
	}
	if !h.isBuilt() { // A kernel answers only once it is built, and Jupyter would give up after a minute.
		argv = append(argv, "--MappingKernelManager.kernel_info_timeout=1800")
	}
	if os.Geteuid() == 0 {
		argv = append(argv, "--allow-root")
	}
	cmd := pythonCommand(ctx, h.listable(h.Python()), withUsersFlags(argv, opt.Flags)...)
	cmd.Dir = opt.Dir
	cmd.Env = append(h.JupyterEnv(), "JUPYTER_TOKEN="+opt.Token, "PATH="+h.labPath(), setupVariable+"="+h.setupFile())
	if opt.Instructor {
		cmd.Env = append(cmd.Env, "JUPYTER_CONFIG_PATH="+filepath.Join(h.listable(h.Venv()), instructorConfig))
	}
	ownGroup(cmd)
	return cmd
}

// withUsersFlags appends the user's flags, and leaves out ours of the same names, because JupyterLab
// refuses a flag that is given twice. The address stays ours, since we wait for it and announce it.
func withUsersFlags(ours, users []string) []string {
	nameOf := func(flag string) string {
		name, _, _ := strings.Cut(flag, "=")
		return name
	}
	replaced := func(our string) bool {
		name := nameOf(our)
		return strings.HasPrefix(name, "--") && name != "--ServerApp.ip" && name != "--ServerApp.port" &&
			slices.ContainsFunc(users, func(flag string) bool { return nameOf(flag) == name })
	}
	return append(slices.DeleteFunc(ours, replaced), users...)
}

// terminalSettings make JupyterLab's terminals run the user's shell, and not
// as a login shell: on Debian that would reset PATH, and go would be missing.
func terminalSettings() string {
	shell := os.Getenv("SHELL")
	if shell == "" {
		shell = "sh"
		if path, err := exec.LookPath("bash"); err == nil {
			shell = path
		}
	}
	settings, _ := json.Marshal(map[string][]string{"shell_command": {shell}}) // text always has a JSON form
	return string(settings)
}

// labPath is the PATH of JupyterLab and hence of its terminals: it has
// faultline and, whatever the user's own PATH says, go.
func (h Home) labPath() string {
	folders := []string{filepath.Join(h.listable(h.Venv()), "bin"), h.listable(h.Bin()), os.Getenv("PATH")}
	if goCmd, err := gorelease.Find(); err == nil {
		folders = append(folders, filepath.Dir(goCmd))
	}
	return strings.Join(folders, string(os.PathListSeparator))
}

// labOutput lets JupyterLab, set-up and us write to one place, and leaves out what
// JupyterLab says when we end it.
type labOutput struct {
	report *reporter
	out    io.Writer
}

func (w *labOutput) Write(p []byte) (int, error) {
	defer w.report.pause()()
	for line := range bytes.Lines(p) {
		if bytes.Contains(line, []byte("received signal 15, stopping")) {
			continue
		}
		if _, err := w.out.Write(line); err != nil {
			return 0, err
		}
	}
	return len(p), nil
}

// waitReady returns once the server has reported on the pipe ready that it accepts connections.
func waitReady(ctx context.Context, address string, ready io.Reader, ended chan error) error {
	listens := make(chan struct{})
	go func() {
		if n, _ := ready.Read(make([]byte, 1)); n > 0 {
			close(listens)
		}
	}()
	select {
	case <-listens:
		return nil
	case <-ctx.Done():
		<-ended
		return errors.New("interrupted before JupyterLab had started")
	case err := <-ended:
		return labEnd(err)
	case <-time.After(startTimeout):
		return fmt.Errorf("JupyterLab does not answer at %s after %v: run `go run . doctor`", address, startTimeout)
	}
}

func announce(opt LabOptions, port int, out io.Writer) {
	url := origin(opt.IP, port) + opt.baseURL() + "?token=" + opt.Token
	fmt.Fprintf(out, "JupyterLab is at %s (press Ctrl+C to stop it)\n", url)
	if !opt.NoBrowser && !openBrowser(url) {
		fmt.Fprintln(out, "No browser could be opened: open the address yourself.")
	}
	if opt.Ready != nil {
		opt.Ready(url)
	}
}

// baseURL is the prefix under which the server answers: / unless a flag says
// another.
func (opt LabOptions) baseURL() string {
	prefix := ""
	for _, flag := range opt.Flags {
		if value, ok := strings.CutPrefix(flag, "--ServerApp.base_url="); ok {
			prefix = strings.Trim(value, "/")
		}
	}
	if prefix == "" {
		return "/"
	}
	return "/" + prefix + "/"
}

func openBrowser(url string) bool {
	opener := "xdg-open"
	if runtime.GOOS == "darwin" {
		opener = "open"
	}
	cmd := exec.Command(opener, url)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // Ctrl+C must not reach a browser that this starts.
	if err := cmd.Start(); err != nil {
		return false
	}
	go func() { _ = cmd.Wait() }()
	return true
}

func labEnd(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("JupyterLab stopped unexpectedly (%v): its output is above; `go run . doctor` checks the set-up", err)
}
