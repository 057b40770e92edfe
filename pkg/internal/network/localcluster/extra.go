package localcluster

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/network/realnode"
	"github.com/faultline-go/faultline/pkg/internal/text/spelling"
	"github.com/faultline-go/faultline/pkg/sim"
)

// runExtra executes a command that the nodes have added. It sends the requests one by one and waits
// for each reply, so that replies are printed in order. Of several receivers, it skips those that are down.
func (c *console) runExtra(verb string, args []string) (err error) {
	const timeout = 10 * time.Second
	var requests []sim.Request
	if c.extra.Parse != nil {
		if requests, err = c.extra.Parse(verb, args, c.Nodes, c.Clients); err != nil {
			return err
		}
	}
	if len(requests) == 0 {
		return c.unknown(verb)
	}
	var replies []any
	for _, r := range requests {
		if failed := c.Request(r.To, r.Message); failed != nil && len(requests) > 1 {
			c.printf("%v here.\n", failed)
		} else if failed != nil && int(r.To) < c.Nodes {
			return fmt.Errorf("this command needs a process that is down (%w): type restart %d%s", failed, r.To, c.extra.Down)
		} else if failed != nil {
			return fmt.Errorf("this command needs a process that is down (%w): type restart %d", failed, r.To)
		} else if reply, ok := c.await(timeout, func(e realnode.Event) bool { return e.Node == r.To && c.extra.IsReply(e.Value) }); !ok {
			err = errors.Join(err, fmt.Errorf("%s did not reply within %v", realnode.Name(r.To), timeout))
		} else {
			replies = append(replies, reply.Value)
		}
	}
	if c.extra.Merge != nil {
		var text strings.Builder
		for line := range strings.Lines(c.extra.Merge(replies)) {
			fmt.Fprintln(&text, printable(strings.TrimSuffix(line, "\n")))
		}
		c.printf("%s", &text)
	}
	return err
}

// unknown returns the error for a verb that is no command, with the one that was probably meant.
func (c *console) unknown(verb string) error {
	known := append([]string{"status", "send", "kill", "restart", "partition", "heal", "wait", "help", "quit"}, c.extra.Verbs...)
	if c.store {
		known = append(known, storeVerbs...)
	}
	if meant := spelling.Closest(verb, known); meant != "" {
		return fmt.Errorf("there is no command %q: type help for a list (did you mean %s?)", verb, meant)
	}
	return fmt.Errorf("there is no command %q: type help for a list", verb)
}
