package setup

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// setupVariable gives JupyterLab and its kernels the path of a file with the [setupState].
// The file exists only while steps are pending, or after one has failed.
const setupVariable = "FAULTLINE_SETUP"

// Unfinished reports whether this process belongs to a lab whose set-up is still running, or has failed.
func Unfinished() bool { return exists(os.Getenv(setupVariable)) }

// setupState is read by server/faultline_page.py for the page, by gonb/setup.go.txt, and by [standIn].
type setupState struct {
	Pending map[string]string `json:"pending,omitempty"` // descriptions of steps, by name
	Problem string            `json:"problem,omitempty"`
	Lessons []lesson          `json:"lessons,omitempty"` // for the home page, until our program can list the course
	WarmUp  string            `json:"warmUp,omitempty"`  // likewise; a class's hand-out may not have it
}

const warmUp = "exercises/00c-warm-up.ipynb"

type lesson struct {
	Path  string `json:"path"`
	Title string `json:"title"`
}

// lessons leaves out a notebook that cannot be read. The command list reports that later.
func (h Home) lessons() (all []lesson) {
	for _, name := range layout.LessonsIn(os.DirFS(h.Course())) {
		if n, err := notebook.Read(filepath.Join(h.Course(), name)); err == nil {
			all = append(all, lesson{name, n.Title()})
		}
	}
	return all
}

// publish replaces the file. If that fails, as on a full disk, it removes the
// file, so that nothing waits for a step that has ended.
func (s setupState) publish(path string) {
	content, _ := json.Marshal(s) // text always has a JSON form
	if len(s.Pending) == 0 && s.Problem == "" || atomicfile.Write(path, content, 0o644) != nil {
		_ = os.Remove(path)
	}
}

func (h Home) setupFile() string {
	return filepath.Join(h.state(), fmt.Sprintf("setup-%d.json", os.Getpid()))
}

// startSetup returns as soon as only background steps are left, and continues with
// those until they are done or stop is called.
func (h Home) startSetup(ctx context.Context, report *reporter, instructor bool) (stop func(), err error) {
	scope := forStudents
	if instructor {
		scope = forInstructors
	}
	ctx, cancel := context.WithCancel(ctx)
	usable, ended := make(chan struct{}), make(chan struct{})
	open := sync.OnceFunc(func() { close(usable) })
	lessons := sync.OnceValue(h.lessons)
	var failure error
	go func() {
		defer close(ended)
		opened := false
		err := h.setUp(ctx, report, scope, func(unfinished []step) {
			if slices.ContainsFunc(unfinished, func(s step) bool { return !s.background }) {
				return
			}
			state := setupState{Pending: map[string]string{}, Problem: report.warned()}
			for _, s := range unfinished {
				state.Pending[s.name] = s.says
			}
			if state.Pending[programStep] != "" {
				state.Lessons = lessons()
				if exists(filepath.Join(h.Course(), warmUp)) {
					state.WarmUp = warmUp
				}
			}
			state.publish(h.setupFile())
			opened = true
			open()
		})
		if !opened {
			failure = err
			open()
		} else if err != nil && ctx.Err() != nil {
			report.say("Set-up was not finished. The next start continues it.")
		} else if err != nil {
			report.say("Set-up has failed: %v", err)
			setupState{Problem: err.Error()}.publish(h.setupFile())
		}
	}()
	stop = func() {
		cancel()
		<-ended
		_ = os.Remove(h.setupFile())
	}
	if <-usable; failure != nil {
		stop()
	}
	return stop, failure
}
