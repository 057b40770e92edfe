package sandbox

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/watchdog"
)

// child is a judging process.
type child struct {
	cmd     *exec.Cmd
	answers *os.File
	box     *blackBox
	said    *capped
	cancel  context.CancelCauseFunc
	ctx     context.Context
	ended   chan struct{} // closed to end the watch
	watched chan struct{} // closed when it has ended
}

func startChild(ctx context.Context, dir string, o order, event, total time.Duration) (*child, error) {
	if os.Getenv(helperMark) != "" {
		return nil, errors.New("a judging process was asked to judge: the program does not answer to sandbox.HelperVerb")
	}
	self, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("judging needs a process of its own: %w", err)
	}
	shared, err := os.Create(filepath.Join(dir, "box"))
	if err != nil {
		return nil, err
	}
	defer shared.Close()
	if err := shared.Truncate(blackBoxSize); err != nil {
		return nil, err
	}
	box, err := openBlackBox(shared)
	if err != nil {
		return nil, err
	}
	answers, write, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer write.Close()
	packed, err := json.Marshal(o)
	if err != nil {
		return nil, err
	}
	c := &child{answers: answers, box: box, said: &capped{}, ended: make(chan struct{}), watched: make(chan struct{})}
	c.ctx, c.cancel = context.WithCancelCause(ctx)
	c.cmd = exec.CommandContext(c.ctx, cmp.Or(o.judge, self), HelperVerb, "judge")
	c.cmd.Env = []string{helperMark + "=1", "GODEBUG=asyncpreemptoff=1", "TMPDIR=" + dir, "HOME=" + dir, "PATH=/nowhere"}
	c.cmd.Dir = dir
	c.cmd.Stdin = strings.NewReader(string(packed))
	c.cmd.Stdout, c.cmd.Stderr = io.Discard, c.said
	c.cmd.ExtraFiles = []*os.File{write, shared}
	c.cmd.SysProcAttr = ownGroup()
	c.cmd.WaitDelay = 5 * time.Second
	if err := c.cmd.Start(); err != nil {
		close(c.watched)
		c.close()
		return nil, fmt.Errorf("judging needs a process of its own: %w", err)
	}
	go c.watch(event, total, hardMemory)
	return c, nil
}

// watch kills the child when one event, or all of it, takes longer than its
// limit, or when it uses more bytes than memory. A guest that loops may hold up the
// whole child, so that nothing in there could do it.
func (c *child) watch(event, total time.Duration, memory int64) {
	defer close(c.watched)
	tick := time.NewTicker(max(min(event, total)/50, time.Millisecond))
	defer tick.Stop()
	begun, last := moment{wall: time.Now()}, c.box.look()
	entered := begun
	for {
		select {
		case <-c.ended:
			return
		case <-tick.C:
		}
		now, seen := c.moment(), c.box.look()
		if seen.count != last.count || !seen.inside() {
			last, entered = seen, now
		}
		switch {
		case now.memory > memory:
			c.cancel(watchdog.ErrMemory)
			return
		case now.over(entered, event):
			c.cancel(errEventTime)
			return
		case now.over(begun, total), now.wall.Sub(begun.wall) > longest:
			c.cancel(errTotalTime)
			return
		}
	}
}

// moment is one in a child's life: on the wall, and by the time that it has had a
// processor, where the system tells.
type moment struct {
	wall   time.Time
	cpu    time.Duration
	known  bool
	memory int64
}

func (c *child) moment() moment {
	usage, err := watchdog.Sample(c.cmd.Process.Pid)
	return moment{time.Now(), usage.Time, err == nil, usage.Memory}
}

// over says whether more than the limit has passed since an earlier moment: by the
// processor, if that is known, so that a busy machine changes no verdict.
func (m moment) over(since moment, limit time.Duration) bool {
	if m.known {
		return m.cpu-since.cpu > limit
	}
	return m.wall.Sub(since.wall) > limit
}

// longest is how long a child may live that hardly uses a processor.
const longest = 15 * time.Minute

func (c *child) wait() error {
	err := c.cmd.Wait()
	if cause := context.Cause(c.ctx); cause != nil && err != nil {
		return cause
	}
	return err
}

func (c *child) close() {
	c.cancel(nil)
	close(c.ended)
	<-c.watched
	_ = c.answers.Close() // read to its end
	c.box.close()
}
