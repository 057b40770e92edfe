package kernel

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// watched runs a cell on a machine that acts out the checks a, b and c, and returns
// the reply with the last environment.
func watched(ctx context.Context, run func(ctx context.Context, check string, p Process) (exit int, ends bool)) (reply Content, env map[string]string) {
	machine := func(ctx context.Context, p Process) (int, error) {
		if p.Ahead {
			return 0, nil
		}
		env = p.Env
		for _, check := range []string{"a", "b", "c", ""} {
			if p.Env["FAULTLINE_LOST_"+check] != "" {
				continue
			}
			p.Show(fmt.Appendf(nil, `{"application/vnd.faultline.run":{"check":%q,"seed":7}}`, check))
			if exit, ends := run(ctx, check, p); ends {
				return exit, ctx.Err()
			}
		}
		return 0, nil
	}
	reply = New(NewLibrary(Index{}, nil, ""), machine).Handle(ctx, Request{Type: "execute_request", Code: "%%\nprintln()"}, func(string, Content) {})
	return reply, env
}

func TestCheckThatHangsOrCrashesIsLeftOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reply, env := watched(t.Context(), func(ctx context.Context, check string, p Process) (int, bool) {
			switch check {
			case "a":
				<-ctx.Done()
				return 0, true
			case "c":
				fmt.Fprint(p.Stderr, "fatal error: stack overflow\n\ngoroutine 1:\n")
				return 2, true
			case "":
				time.Sleep(time.Minute) // after its checks, a cell may take its time
			}
			return 0, ctx.Err() != nil
		})
		a, c := env["FAULTLINE_LOST_a"], env["FAULTLINE_LOST_c"]
		if reply["status"] != "ok" || len(env) != 2 || !strings.HasPrefix(a, "7 The code did not return within 10s") || !strings.Contains(c, "stack overflow") {
			t.Errorf("%v, with %q", reply, env)
		}
	})
}

func TestInterruptedCheckIsNotStartedAgain(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	reply, env := watched(ctx, func(context.Context, string, Process) (int, bool) {
		interrupt()
		return 0, true
	})
	if reply["ename"] != "interrupted" || len(env) > 0 {
		t.Errorf("%v, with %q", reply, env)
	}
}
