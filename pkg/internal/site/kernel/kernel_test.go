package kernel

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sessiontest"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// Of the lab's sessions, these need nothing of a browser; labtest runs all.
func TestSessions(t *testing.T) {
	sample.Slow(t)
	tools, err := toolchain.Open(t.Context(), toolchain.Options{
		Go: "go", Root: "../../../..", Index: filepath.Join(t.TempDir(), "index.json"),
		Packages: func(context.Context) ([]string, error) {
			return []string{"github.com/faultline-go/faultline/pkg/sim"}, nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"cells", "commands", "go", "help", "initialisers", "simulated"} {
		sessiontest.Run(t, "../../../lab/jupyter/testdata/sessions/"+name+".txt", sessiontest.Page, func(t *testing.T) sessiontest.Kernel {
			return frontEnd(t.Context(), New(tools, native(tools, t.TempDir())))
		})
	}
}

func native(tools *toolchain.Toolchain, dir string) Machine {
	return func(ctx context.Context, p Process) (int, error) {
		cmd := exec.CommandContext(ctx, filepath.Join(dir, "cell"), p.Args...)
		if _, err := tools.Build(ctx, dir, p.Source, cmd.Path); err != nil {
			return 0, err
		}
		cmd.Stdout, cmd.Stderr = p.Stdout, p.Stderr
		for name, value := range p.Env {
			cmd.Env = append(cmd.Env, name+"="+value)
		}
		if err := cmd.Run(); cmd.ProcessState == nil {
			return 0, err
		}
		return cmd.ProcessState.ExitCode(), nil
	}
}

var colour = regexp.MustCompile("\x1b\\[[0-9;]*m")

func frontEnd(ctx context.Context, k *Kernel) sessiontest.Kernel {
	return func(r sessiontest.Request) (a sessiontest.Answer) {
		before, after, _ := strings.Cut(r.Code, "‸")
		request := Request{Type: r.Do + "_request", Code: before + after, Cursor: len([]rune(before)), Counted: true, Cell: r.Cell, Deleted: r.Deleted, Notebook: r.Notebook}
		reply := k.Handle(ctx, request, func(kind string, c Content) {
			switch kind {
			case "stream":
				a.Outputs = append(a.Outputs, fmt.Sprint(c["name"], ": ", c["text"]))
			case "error":
				a.Outputs = append(a.Outputs, "error: "+colour.ReplaceAllString(strings.Join(c["traceback"].([]string), "\n"), ""))
			}
		})
		a.Status = reply["status"].(string)
		a.Matches, _ = reply["matches"].([]string)
		if reply["found"] == true {
			text, _ := json.Marshal(reply["data"])
			a.Text = string(text)
		}
		return a
	}
}

func TestACellThatFailsSaysWhy(t *testing.T) {
	const runs = "%%\nprintln()"
	endless := func(do func(Process)) Machine {
		return func(ctx context.Context, p Process) (int, error) {
			for ctx.Err() == nil {
				do(p)
			}
			return 0, errors.New("killed")
		}
	}
	for _, c := range []struct {
		code    string
		machine Machine
		want    string
	}{
		{"!ls", nil, "`!ls` does not work in a web page"},
		{"!faultline grade 03a", nil, "press Verdict"},
		{"%env", nil, "needs a name and a value"},
		{"import \"net/http\"\nvar c http.Client", nil, "this web page does not have the package"},
		{"import \"C\"\nvar c C.int", nil, "this web page has no C compiler"},
		{"//go:embed a.txt\nvar text string\n%%\nprintln(text)", nil, "//go:embed needs files"},
		{runs, func(context.Context, Process) (int, error) { return 3, nil }, "exit status 3"},
		{runs, endless(func(p Process) { p.Stdout.Write(make([]byte, 1<<16)) }), "printed more than 8 MB"},
		{runs, endless(func(p Process) { p.Show([]byte("{}")) }), "showed more than 300 things"},
		{"%env FAULTLINE_CELL_TIME 1ms\n" + runs, endless(func(Process) {}), "ran for more than 1ms"},
	} {
		a := frontEnd(t.Context(), New(NewLibrary(Index{}, nil, ""), c.machine))(sessiontest.Request{Do: "execute", Code: c.code})
		if a.Status != "error" || !strings.Contains(a.Outputs[len(a.Outputs)-1], c.want) {
			t.Errorf("%q: %s, %.200q; want %q", c.code, a.Status, a.Outputs, c.want)
		}
	}
}

func TestHelpListsTheCommandsOfAWebPage(t *testing.T) {
	a := frontEnd(t.Context(), New(NewLibrary(Index{}, nil, ""), nil))(sessiontest.Request{Do: "execute", Code: "%help"})
	if a.Status != "ok" || !strings.Contains(strings.Join(a.Outputs, ""), "lists the declarations") {
		t.Errorf("%s, %q", a.Status, a.Outputs)
	}
}

func TestAnExpectedProgramIsTheOneThatRuns(t *testing.T) {
	var got []Process
	k := New(NewLibrary(Index{}, nil, ""), func(_ context.Context, p Process) (int, error) {
		got = append(got, p)
		return 0, nil
	})
	run := func(cell program.Run) {
		frontEnd(t.Context(), k)(sessiontest.Request{Do: "execute", Cell: cell.ID, Code: cell.Source})
	}
	run(program.Run{ID: "a", Source: "const old = 1"})
	cells := []program.Run{{ID: "a", Source: "const n = 2"}, {ID: "b", Source: "%%\nprintln(n)"}, {ID: "c", Source: "%%\nprintln()"}}
	k.Handle(t.Context(), Request{Type: "expect", Given: cells}, nil)
	if d := k.book.Declared(); len(d) != 1 || d[0].Key != "old" {
		t.Errorf("the notebook has changed: it declares %v", d)
	}
	run(cells[0])
	run(cells[1])
	if len(got) != 2 || !got[0].Ahead || got[1].Ahead || string(got[0].Source) != string(got[1].Source) {
		t.Errorf("want one program, first ahead and then to be run; got %+v", got)
	}
}

func TestTheLinkerGetsOnlyWhatIsNeeded(t *testing.T) {
	index := Index{Compiled: map[string]Package{
		"runtime": {Archive: "r"}, "os": {Archive: "o", Export: "p"}, "regexp": {Archive: "x"}, "unsafe": {},
		"fmt": {Archive: "f", Export: "e", Imports: []string{"os", "unsafe"}},
	}}
	compiler, linker, err := index.Needs([]byte(`package main; import ("fmt"; "unsafe")`))
	if err != nil || !maps.Equal(compiler, map[string]string{"fmt": "e"}) || !maps.Equal(linker, map[string]string{"fmt": "f", "os": "o", "runtime": "r"}) {
		t.Errorf("the compiler gets %v, the linker %v (%v)", compiler, linker, err)
	}
}
