//go:build browser && firstvisit && linux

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

	"github.com/faultline-go/faultline/pkg/internal/testkit/freeport"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// TestFirstVisitCost times the README's first command from empty caches, for the last commit and for the latest release.
func TestFirstVisitCost(t *testing.T) {
	const released = "b5dc9634"
	const slowest = 1.25 // times vary by about a fifth between runs

	now, old := firstVisit(t, "HEAD"), firstVisit(t, released) // Files that the first run has read favour the second.
	for _, wait := range []struct {
		what     string
		now, old elapsed
	}{
		{"the first line", now.line, old.line},
		{"the home page", now.home, old.home},
		{"the first cell's result", now.result, old.result},
		{"the warm-up's first card", now.card, old.card},
	} {
		ratio := wait.now.wall / wait.old.wall
		t.Logf("%s: %.0f s against %.0f s, which is %.2f of the time and %.2f of the processor time",
			wait.what, wait.now.wall, wait.old.wall, ratio, wait.now.processor/wait.old.processor)
		if !(ratio <= slowest) {
			t.Errorf("%s takes %.2f of its time at %s, want at most %g", wait.what, ratio, released, slowest)
		}
	}
}

// milestones holds the times of our first line of output, of the home page, and of two cells' results.
type milestones struct{ line, home, result, card elapsed }

// elapsed is in seconds since the command was typed. The browser's processor time is not included.
type elapsed struct{ wall, processor float64 }

var labAddress = regexp.MustCompile(`JupyterLab is at (\S+)`)

// firstVisit opens the home page, runs the first lesson up to its first picture, and then the warm-up's first check.
func firstVisit(t *testing.T, commit string) (v milestones) {
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	clone, caches := t.TempDir(), t.TempDir()
	if said, err := exec.Command("sh", "-c", `git -C "$0" archive "$1" | tar -x -C "$2"`, h.Root, commit, clone).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	port, err := freeport.Find()
	if err != nil {
		t.Fatal(err)
	}
	lab := &Lab{t: t}
	lab.startBrowser()

	cmd := exec.Command("go", "run", "./pkg/lab", "--no-browser", "--port", strconv.Itoa(port), "--", "--expose-app-in-browser")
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
			if strings.HasPrefix(lines.Text(), "go: downloading") {
				continue
			}
			if at := reach(lines.Text()); v.line.wall == 0 {
				v.line = at
			}
			if m := labAddress.FindStringSubmatch(lines.Text()); m != nil {
				address <- m[1]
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
	v.home = reach("the home page is open")
	lab.choose("Start the course")
	lab.until(patience, "see the lesson", script(`Boolean(panel.sessionContext.session?.kernel)`))
	page := &Page{lab: lab, path: startHere}
	page.Screenshot("first-visit-" + commit)
	first := slices.IndexFunc(page.Cells(), func(c Cell) bool { return c.Type == "code" && strings.Contains(c.Source, "%%") })
	page.Command("notebook:clear-all-cell-outputs")
	page.Choose(first + 1)
	page.Command("notebook:run-all-above")
	lab.until(patience, "see the picture", script(fmt.Sprintf(`panel.content.model.cells.get(%d).sharedModel.getOutputs().some(o => o.data?.["image/svg+xml"])`, first)))
	v.result = reach("the first picture has arrived")

	page = lab.Open("exercises/00c-warm-up.ipynb")
	check := slices.IndexFunc(page.Cells(), func(c Cell) bool { return c.Type == "code" && strings.Contains(c.Source, "nb.Card(") })
	page.StartCell(check)
	lab.until(patience, "see the card", script(fmt.Sprintf(`panel.content.model.cells.get(%d).sharedModel.getOutputs().some(o => o.data)`, check)))
	v.card = reach("the warm-up's first card has arrived")
	return v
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
