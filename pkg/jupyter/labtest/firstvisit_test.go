//go:build browser && speed && linux

package labtest

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
	"github.com/faultline-go/faultline/pkg/jupyter"
)

// TestFirstVisitCost times the README's first command from empty caches, for the last commit and for d25d40fa.
func TestFirstVisitCost(t *testing.T) {
	measure := func() (home, cell float64) {
		oldHome, oldCell := firstVisit(t, "d25d40fa", ".", "lab")
		newHome, newCell := firstVisit(t, "HEAD", "./pkg/lab")
		ratio := func(what string, now, old elapsed) float64 {
			t.Logf("%s: %.2f of the time, %.2f of the processor time", what, now.wall/old.wall, now.processor/old.processor)
			return now.wall / old.wall
		}
		return ratio("the home page", newHome, oldHome), ratio("the first picture", newCell, oldCell)
	}
	home, cell := measure()
	bench.AtMost(t, "the time until the home page, relative to d25d40fa", home, 0.6, func() float64 { home, cell = measure(); return home })
	bench.AtMost(t, "the time until the first picture, relative to d25d40fa", cell, 0.8, func() float64 { _, cell = measure(); return cell })
}

// elapsed is in seconds since the command was typed. The browser's processor time is not included.
type elapsed struct{ wall, processor float64 }

var labAddress = regexp.MustCompile(`JupyterLab is at (\S+)`)

// firstVisit opens the home page, and then runs the first lesson up to its first picture.
func firstVisit(t *testing.T, commit string, program ...string) (home, picture elapsed) {
	h, err := jupyter.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	clone, caches := t.TempDir(), t.TempDir()
	if said, err := exec.Command("sh", "-c", `git -C "$0" archive "$1" | tar -x -C "$2"`, h.Root, commit, clone).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	port, err := freePort()
	if err != nil {
		t.Fatal(err)
	}
	lab := &Lab{t: t}
	lab.startBrowser()

	cmd := exec.Command("go", slices.Concat([]string{"run"}, program, []string{"--no-browser", "--port", strconv.Itoa(port), "--", "--expose-app-in-browser"})...)
	cmd.Dir, cmd.Env = clone, append(os.Environ(), "GOFLAGS=-modcacherw")
	for _, name := range []string{"GOCACHE", "GOMODCACHE", "PIP_CACHE_DIR", "XDG_CACHE_HOME"} {
		cmd.Env = append(cmd.Env, name+"="+filepath.Join(caches, name))
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	output, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stderr = cmd.Stdout
	start := time.Now()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	reach := func(what string) elapsed {
		c := elapsed{time.Since(start).Seconds(), processorTime(cmd.Process.Pid)}
		t.Logf("%s %5.0f s, %4.0f s of a processor: %s", commit, c.wall, c.processor, what)
		return c
	}
	address, ended := make(chan string, 1), make(chan struct{})
	go func() {
		defer close(ended)
		for lines := bufio.NewScanner(output); lines.Scan(); {
			if m := labAddress.FindStringSubmatch(lines.Text()); m != nil {
				address <- m[1]
			}
			if !strings.HasPrefix(lines.Text(), "go: downloading") {
				reach(lines.Text())
			}
		}
	}()
	defer func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGINT)
		<-ended
		_ = cmd.Wait()
	}()
	select {
	case lab.address = <-address:
	case <-ended:
		t.Fatal("the lab has not started")
	}

	const patience = 15 * time.Minute
	within(lab, patience, "open the lab", chromedp.Navigate(lab.address))
	lab.until(patience, "see the course", `document.querySelector(".faultline-home-page").innerText.includes("10 · ")`)
	home = reach("the home page is open")
	lab.choose("Start the course")
	lab.until(patience, "see the lesson", script(`panel.sessionContext.session?.kernel?.connectionStatus === "connected"`))
	page := &Page{lab: lab, path: startHere}
	page.Screenshot("first-visit-" + commit)
	first := slices.IndexFunc(page.Cells(), func(c Cell) bool { return c.Type == "code" && strings.Contains(c.Source, "%%") })
	page.Command("notebook:clear-all-cell-outputs")
	page.Choose(first + 1)
	page.Command("notebook:run-all-above")
	lab.until(patience, "see the picture", script(fmt.Sprintf(`panel.content.model.cells.get(%d).sharedModel.getOutputs().some(o => o.data?.["image/svg+xml"])`, first)))
	return home, reach("the first picture has arrived")
}

// processorTime returns the seconds that a process and its descendants have used so far.
func processorTime(pid int) (seconds float64) {
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if _, rest, ok := strings.Cut(string(stat), ") "); ok {
		for _, field := range strings.Fields(rest)[11:15] { // its own ticks, and those of children that have ended
			ticks, _ := strconv.ParseFloat(field, 64)
			seconds += ticks / 100
		}
	}
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", pid))
	for _, thread := range threads {
		children, _ := os.ReadFile(thread)
		for child := range strings.FieldsSeq(string(children)) {
			id, _ := strconv.Atoi(child)
			seconds += processorTime(id)
		}
	}
	return seconds
}
