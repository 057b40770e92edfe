// Package oral writes questions on a student's own program, for a supervised session or an
// oral check. The answers come from running the program in the sandbox.
//
// [Examiner.Ask] starts a helper process with limits of time and memory. The helper adds
// package witness and switches for small changes to the submission (guest.go), records
// events of the exercise's checks (record.go), keeps those that a page can describe completely
// (situation.go), and chooses three independent questions (questions.go, search.go).
package oral

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"golang.org/x/tools/go/packages"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/secret"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/watchdog"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// longestWait is how long a helper may live that hardly gets a processor.
const longestWait = 15 * time.Minute

// Examiner makes the questions on submissions of one exercise. Ask may be called concurrently.
type Examiner struct {
	request request
	key     []byte
	limits  watchdog.Limits // of each helper
}

// Open prepares the packages that submissions import. Root is the folder of our go.mod.
// The handout is the exercise's code as students get it; questions are about the other lines.
// The words are the course's secret, without which students could work out their pages in advance.
// Open calls compiling before it builds anything, unless that is nil.
func Open(ctx context.Context, root string, e *exercise.Exercise, handout []byte, words string, compiling func()) (*Examiner, error) {
	if len(e.Roles) == 0 {
		return nil, fmt.Errorf("%s has no node, so there are no events to ask about", e.Name)
	}
	workshop, err := sandbox.Open(ctx, root)
	if err == nil {
		workshop.Compiling = compiling
		err = workshop.Warm(ctx, e.Package)
	}
	if err != nil {
		return nil, err
	}
	x := &Examiner{request: request{Root: root, Exercise: e.Name, Handout: handout, Exports: map[string]string{}}}
	config := &packages.Config{Context: ctx, Dir: root, Mode: packages.NeedName | packages.NeedImports | packages.NeedDeps | packages.NeedExportFile}
	list, err := packages.Load(config, append(program.GradedImports(), simPath, lessonPath, e.Package)...)
	if err != nil {
		return nil, fmt.Errorf("the types of packages cannot be loaded: %w", err)
	}
	for p := range packages.Postorder(list) {
		if len(p.Errors) > 0 {
			return nil, fmt.Errorf("the types of packages cannot be loaded: %w", p.Errors[0])
		}
		x.request.Exports[p.PkgPath] = p.ExportFile
	}
	x.key = secret.Key(words)
	x.limits = watchdog.Limits{Memory: mostMemory, TotalTime: totalTime}
	return x, nil
}

const lessonPath = "github.com/faultline-go/faultline/pkg/lesson"

// Ask returns the questions on a student's code, as verdict.Extract gives it, and the processor
// time that they took. What is wrong with the code is the Sheet's Problem, and no error.
func (x *Examiner) Ask(ctx context.Context, student string, code []byte) (Sheet, time.Duration, error) {
	r := x.request
	r.Code, r.Seed = code, binary.BigEndian.Uint64(secret.Derive(x.key, "own code\x00"+r.Exercise+"\x00"+student))
	in, err := json.Marshal(r)
	if err != nil {
		return Sheet{}, 0, err
	}
	self, err := os.Executable()
	if err != nil {
		return Sheet{}, 0, fmt.Errorf("questions need a process of their own: %w", err)
	}
	limited, cancel := context.WithTimeout(ctx, longestWait)
	defer cancel()
	var out, said bytes.Buffer
	helper := exec.CommandContext(limited, self, HelperVerb)
	helper.Stdin, helper.Stdout, helper.Stderr, helper.WaitDelay = bytes.NewReader(in), &out, &said, 5*time.Second
	helper.Env = append(slices.DeleteFunc(os.Environ(), unneeded), "GODEBUG=asyncpreemptoff=1")
	var exceeded error
	if err = helper.Start(); err == nil {
		stop := x.limits.Watch(helper.Process.Pid)
		err = helper.Wait()
		exceeded = stop()
	}
	if helper.ProcessState == nil || ctx.Err() != nil {
		return Sheet{}, 0, cmp.Or(ctx.Err(), err)
	}
	took := helper.ProcessState.UserTime() + helper.ProcessState.SystemTime()
	first, _, _ := strings.Cut(said.String(), "\n")
	var sheet Sheet
	for sheets := json.NewDecoder(&out); ; {
		var next Sheet
		if sheets.Decode(&next) != nil { // a helper that is killed may leave half a sheet
			break
		}
		sheet = next
	}
	switch {
	case err == nil || len(sheet.Questions) > 0:
		return sheet, took, nil
	case !helper.ProcessState.Exited() && exceeded != watchdog.ErrMemory:
		return Sheet{Problem: "The code takes too long to check or to run."}, took, nil
	case exceeded == watchdog.ErrMemory || program.OutOfMemory(said.String()) || strings.Contains(said.String(), "stack overflow"):
		return Sheet{Problem: "The code needs too much memory to check or to run."}, took, nil
	}
	return Sheet{}, took, fmt.Errorf("making the questions failed: %s (%w)", sandbox.Shown(first), err)
}

// unneeded reports whether a variable of the environment is kept from the helper, which
// only has to find the go command and its modules.
func unneeded(variable string) bool {
	name, _, _ := strings.Cut(variable, "=")
	return !slices.Contains([]string{
		"PATH", "HOME", "TMPDIR", "XDG_CONFIG_HOME", "GOROOT", "GOPATH", "GOMODCACHE", "GOENV", "GOTOOLCHAIN", "GOSUMDB", gorelease.TestedVariable,
	}, name)
}
