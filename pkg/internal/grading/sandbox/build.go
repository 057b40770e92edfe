package sandbox

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/internal/system/watchdog"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines/instrument"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// Limits of one build.
const (
	buildTime   = longest         // by the clock; so long that a busy machine refuses no code
	toolTime    = 5 * time.Second // of a processor, for the compiler, and for the linker
	buildMemory = 3 << 30         // bytes of one tool
	buildFile   = 64 << 10        // KiB of any file it writes
)

// Workshop is where submissions are built: a folder inside our module, so that
// its go.mod decides every version.
type Workshop struct {
	root  string // of the module
	dir   string // .faultline/grade
	goCmd string // absolute
	tools string // the folder of its compiler and linker
	mods  string // the module cache

	version string // of goCmd, such as go1.27.3
	release string // of goCmd, such as go1.27

	warmed string // the list of the packages that Warm has built; see listPackages

	// Compiling is called before Warm builds anything, unless it is nil.
	Compiling func()
}

// Open finds what builds need. The root is the folder of our go.mod.
func Open(ctx context.Context, root string) (*Workshop, error) {
	root, err := filepath.Abs(root)
	if err != nil {
		return nil, fmt.Errorf("the folder of the module is not known: %w", err)
	}
	w := &Workshop{root: root, dir: filepath.Join(root, ".faultline", "grade")}
	for _, dir := range []string{w.warm(), w.Compiled(), w.Verdicts()} {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return nil, fmt.Errorf("grading needs to write below %s: %w", w.dir, err)
		}
	}
	w.sweep()
	if w.goCmd, err = gorelease.FindInstalled(); err != nil {
		return nil, err
	}
	if w.goCmd, w.version, err = testedGo(ctx, w.goCmd); err != nil {
		return nil, err
	}
	w.release = goRelease.FindString(w.version)
	c := exec.CommandContext(ctx, w.goCmd, "env", "GOTOOLDIR", "GOMODCACHE")
	c.Dir, c.Env = "/", append(os.Environ(), "GOTOOLCHAIN=local", "GOROOT=")
	out, err := c.Output()
	if err != nil {
		return nil, fmt.Errorf("%s env does not work: %w", w.goCmd, err)
	}
	w.tools, w.mods, _ = strings.Cut(strings.TrimSpace(string(out)), "\n")
	return w, nil
}

// Compiled is the folder that keeps machine code of submissions; see Load.
func (w *Workshop) Compiled() string { return filepath.Join(w.dir, "compiled") }

// CompiledSolutions is the folder that keeps machine code of solutions, which no submission may displace.
func (w *Workshop) CompiledSolutions() string { return filepath.Join(w.dir, "compiled-solutions") }

// Verdicts is a folder for verdicts on submissions.
func (w *Workshop) Verdicts() string { return filepath.Join(w.dir, "verdicts") }

func (w *Workshop) warm() string { return filepath.Join(w.dir, "cache") }

// Build compiles a submission to WebAssembly. A *Refused error is the
// submission's fault; any other is ours.
func (w *Workshop) Build(ctx context.Context, s Source) ([]byte, error) {
	types, err := s.inspect()
	if err != nil {
		return nil, err
	}
	if s.Debug && len(s.Roles) > 0 {
		if wasm, err := w.build(ctx, s, types, instrument.Program(s.Code)); err == nil || ctx.Err() != nil {
			return wasm, err
		}
	}
	return w.build(ctx, s, types, s.Code) // only the code without probes may be refused
}

// build calls the compiler and the linker itself. The go command would take as long as both to
// find out that nothing else has changed.
func (w *Workshop) build(ctx context.Context, s Source, types []string, code []byte) ([]byte, error) {
	dir, err := scratch.Dir(w.dir, "build")
	if err != nil {
		return nil, fmt.Errorf("grading needs to write below %s: %w", w.dir, err)
	}
	defer os.RemoveAll(dir)
	packages, err := w.packagesFor(ctx, dir, s)
	if err != nil {
		return nil, err
	}
	err = firstError(
		os.WriteFile(filepath.Join(dir, "importcfg"), []byte(packages), 0o644),
		os.WriteFile(filepath.Join(dir, "submission.go"), withGuestLesson(code), 0o644),
		os.WriteFile(filepath.Join(dir, "shim.go"), s.shim(types), 0o644),
	)
	if err != nil {
		return nil, fmt.Errorf("the submission could not be laid out for its build: %w", err)
	}
	said, err := w.run(ctx, toolTime, dir, "compile", "-o", "main.a", "-p", "main", "-pack", "-importcfg", "importcfg",
		"-trimpath", dir+"=>.", "-lang", w.release, "-complete", "-nolocalimports", "-dwarf=false", "./submission.go", "./shim.go")
	if err == nil {
		said, err = w.run(ctx, toolTime, dir, "link", "-o", "out.wasm", "-importcfg", "importcfg", "-buildmode=c-shared", "-w", "main.a")
	}
	if err != nil {
		return nil, buildFailure(ctx, s, said, err)
	}
	return os.ReadFile(filepath.Join(dir, "out.wasm"))
}

// guestEnv is the environment in which Go's tools build a guest in dir. It has nothing of ours.
// PWD keeps their paths equal to ours if the clone is reached through a symbolic link.
func (w *Workshop) guestEnv(dir string) []string {
	return []string{"GOOS=wasip1", "GOARCH=wasm", "GOEXPERIMENT=" + guestExperiments[w.release],
		"PWD=" + dir, "TMPDIR=" + dir, "PATH=/nowhere"}
}

// run runs the compiler or the linker in dir, with so much time of a processor.
func (w *Workshop) run(ctx context.Context, tool time.Duration, dir, name string, args ...string) (said string, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, buildTime, errBuildTime)
	defer cancel()
	limits := watchdog.Limits{Memory: buildMemory, Time: tool}
	script := limits.Ulimit() + fmt.Sprintf(`ulimit -f %d 2>/dev/null; ulimit -c 0; exec "$0" "$@"`, 2*buildFile)
	c := exec.CommandContext(ctx, "/bin/sh", append([]string{"-c", script, filepath.Join(w.tools, name)}, args...)...)
	c.Dir, c.Env = dir, w.guestEnv(dir)
	output := &capped{}
	c.Stdout, c.Stderr = output, output
	c.SysProcAttr = ownGroup()
	c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) }
	c.WaitDelay = 5 * time.Second
	var exceeded error
	if err = c.Start(); err == nil {
		stop := limits.Watch(c.Process.Pid)
		err = c.Wait()
		exceeded = stop()
	}
	switch {
	case err == nil:
	case ctx.Err() != nil:
		err = context.Cause(ctx)
	case exceeded == watchdog.ErrTime:
		err = errBuildTime
	case exceeded != nil:
		err = exceeded
	case killedBy(err, syscall.SIGKILL) && c.ProcessState.UserTime()+c.ProcessState.SystemTime() >= tool*3/4:
		// The system counts the limit in ticks, so it may end a tool that has used less.
		err = errBuildTime
	}
	return string(output.kept), err
}

// killedBy reports whether err is that of a process that the signal has ended.
func killedBy(err error, signal syscall.Signal) bool {
	exit, ok := errors.AsType[*exec.ExitError](err)
	return ok && exit.Sys().(syscall.WaitStatus).Signal() == signal
}

var errBuildTime = errors.New("the build took too long")

// capped keeps the first 64 KB.
type capped struct{ kept []byte }

func (c *capped) Write(p []byte) (int, error) {
	room := 64<<10 - len(c.kept)
	c.kept = append(c.kept, p[:max(min(len(p), room), 0)]...)
	return len(p), nil
}

// buildFailure turns what the compiler or the linker said into a sentence.
func buildFailure(ctx context.Context, s Source, said string, err error) error {
	exit := (*exec.ExitError)(nil)
	switch {
	case errors.Is(err, errBuildTime):
		return refuse("The code takes too long to compile: is there a huge table?")
	case ctx.Err() != nil || !errors.As(err, &exit) && err != watchdog.ErrMemory:
		return err
	case err == watchdog.ErrMemory, program.OutOfMemory(said), strings.Contains(said, "file too large"), strings.Contains(said, "cannot allocate memory"),
		killedBy(err, syscall.SIGXFSZ), killedBy(err, syscall.SIGKILL):
		return refuse("The code needs too much memory to compile, or compiles to too large a program: is there a huge array or constant?")
	}
	if refused := compileError(said, s); refused != nil {
		return refused
	}
	return fmt.Errorf("the build failed: %s", tidy(said))
}

var (
	compilerLine = regexp.MustCompile(`(?m)^(\S*?)([^/\s:]+):(\d+)(?::\d+)?: (.+)$`)
	noSuchRole   = regexp.MustCompile(`undefined: (\w+)`)
	notANode     = regexp.MustCompile(`\*(\w+) does not implement .*\.Node \((.+)\)`)
	otherType    = regexp.MustCompile(`cannot use (\w+) \((?:value|variable) of type (.+?)\) as (.+?) value in`)
)

// compileError is the compiler's first complaint, in terms of cells; nil if
// there is none.
func compileError(said string, s Source) error {
	m := compilerLine.FindStringSubmatch(said)
	if m == nil {
		return nil
	}
	file, line, message := m[2], m[3], text(clip([]byte(strings.TrimSuffix(m[4], "."))))
	if at := cellName.FindStringSubmatch(file + ":" + line); at != nil {
		r := &Refused{Message: fmt.Sprintf("The code does not compile: %s: %s.", cellPlace(at[0]), message), Complaint: message}
		r.Cell, _ = strconv.Atoi(at[1])
		r.Line, _ = strconv.Atoi(at[2])
		return r
	}
	return refuse("The code does not compile: %s", shimError(file, line, message, s))
}

// shimError is a complaint about what the submission and its exercise agree on.
func shimError(file, line, message string, s Source) string {
	undefined, wrong, other := noSuchRole.FindStringSubmatch(message), notANode.FindStringSubmatch(message), otherType.FindStringSubmatch(message)
	switch {
	case undefined != nil && file == "shim.go":
		return fmt.Sprintf("the type %s is missing; this exercise needs %s.", undefined[1], strings.Join(s.Roles, " and "))
	case other != nil && file == "shim.go":
		return fmt.Sprintf("%s has the type %s; this exercise needs a %s.", other[1], other[2], other[3])
	case wrong != nil:
		return fmt.Sprintf("*%s is not a sim.Node: %s.", wrong[1], wrong[2])
	case file == "shim.go":
		return message + "."
	}
	return "line " + line + ": " + message + "."
}

// tidy is a tool's message as one line that names no path of this machine.
func tidy(said string) string {
	said = regexp.MustCompile(`\S*/`).ReplaceAllString(said, "")
	return text(clip([]byte(strings.Join(strings.Fields(said), " "))))
}
