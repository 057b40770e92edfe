package validate

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// natives are entries compiled into one native program, which judges the entry
// whose number it is told, as a notebook's cell does.
type natives struct {
	dir    string
	broken map[int]string // entries that do not compile, and why
}

// compile makes the program. It takes one build, where each entry by itself
// would take a second.
func (t *trial) compile(ctx context.Context, entries []*entry) (*natives, error) {
	parent := filepath.Join(t.root, ".faultline", "validate")
	if err := os.MkdirAll(parent, 0o755); err != nil {
		return nil, err
	}
	dir, err := scratch.Dir(parent, "native")
	if err != nil {
		return nil, err
	}
	n := &natives{dir: dir, broken: map[int]string{}}
	for {
		said, err := n.build(ctx, entries)
		if err == nil {
			return n, nil
		}
		if ctx.Err() != nil || !n.blame(said) {
			n.close()
			return nil, fmt.Errorf("the versions do not build natively: %w: %s", err, strings.TrimSpace(said))
		}
	}
}

func (n *natives) close() { os.RemoveAll(n.dir) }

// build compiles all entries that are not known to be broken.
func (n *natives) build(ctx context.Context, entries []*entry) (said string, err error) {
	files := map[string][]byte{}
	var good []int
	for i, e := range entries {
		if e.problem != "" || n.broken[i] != "" {
			continue
		}
		good = append(good, i)
		folder := folderOf(i)
		files[filepath.Join(folder, "submission.go")] = bytes.Replace(e.source.Code, []byte("package main"), []byte("package "+folder), 1)
		files[filepath.Join(folder, "offer.go")] = offer(folder, e.source)
	}
	if len(good) == 0 {
		return "", nil
	}
	files["main.go"] = program(filepath.Base(n.dir), entries[good[0]].source.Package, good)
	for name, data := range files {
		path := filepath.Join(n.dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return "", err
		}
		if err := os.WriteFile(path, data, 0o644); err != nil {
			return "", err
		}
	}
	c := gorelease.Command(ctx, "build", "-ldflags=-s -w", "-o", "judge", ".")
	c.Dir = n.dir
	output, err := c.CombinedOutput()
	return string(output), err
}

// failing begins what the go command says of a package that does not compile.
var failing = regexp.MustCompile(`(?m)^# \S*/v(\d+)$`)

// blame notes which entries are said not to compile; false: none is.
func (n *natives) blame(said string) bool {
	places := failing.FindAllStringSubmatchIndex(said, -1)
	for i, p := range places {
		end := len(said)
		if i+1 < len(places) {
			end = places[i+1][0]
		}
		number, _ := strconv.Atoi(said[p[2]:p[3]])
		n.broken[number] = strings.TrimSpace(said[p[1]:end])
	}
	return len(places) > 0
}

// judge judges an entry with at least so many runs of each check. First and only are those
// of exercise.Options. An error is of this entry.
func (n *natives) judge(ctx context.Context, number, runs int, first uint64, only ...string) ([]sandbox.Verdict, error) {
	if said := n.broken[number]; said != "" {
		return nil, fmt.Errorf("it does not compile: %s", said)
	}
	var verdicts []sandbox.Verdict
	args := []string{strconv.Itoa(number), strconv.Itoa(runs), strconv.FormatUint(first, 10)}
	if err := n.run(ctx, &verdicts, append(args, only...)...); err != nil {
		return nil, err
	}
	for i := range verdicts {
		verdicts[i].Message = strings.ReplaceAll(verdicts[i].Message, folderOf(number)+".", "main.")
	}
	return verdicts, nil
}

// run runs the program and reads what it says in the end.
func (n *natives) run(ctx context.Context, into any, args ...string) error {
	c := exec.CommandContext(ctx, filepath.Join(n.dir, "judge"), args...)
	var said, problem bytes.Buffer
	c.Stdout, c.Stderr = &said, &problem
	if err := c.Run(); err != nil {
		return fmt.Errorf("%w: %s", err, strings.TrimSpace(problem.String()))
	}
	_, text, _ := strings.Cut(said.String(), mark)
	if err := json.Unmarshal([]byte(text), into); err != nil {
		return fmt.Errorf("the verdict cannot be read: %w", err)
	}
	return nil
}

// compare says how the native verdicts differ from the sandbox's.
func compare(natively, verdicts []sandbox.Verdict) []string {
	if len(natively) != len(verdicts) {
		return []string{fmt.Sprintf("Natively %d of %d checks were judged.", len(natively), len(verdicts))}
	}
	var problems []string
	for i, v := range verdicts {
		r := natively[i]
		// The sandbox has its own words for a panic and for a misuse of Env.
		isWordedAlike := r.Message == v.Message || r.Symptom == "broken" && v.Symptom == r.Symptom || strings.Contains(v.Message, wording.Panicked)
		if r.Passed != v.Passed || r.Seed != v.Seed || r.Hint != v.Hint || !isWordedAlike {
			problems = append(problems, fmt.Sprintf("%s: natively passed is %v with seed %d (%s; hint %q), in the sandbox %v with seed %d (%s; hint %q).",
				v.Name, r.Passed, r.Seed, r.Message, r.Hint, v.Passed, v.Seed, v.Message, v.Hint))
		}
	}
	return problems
}
