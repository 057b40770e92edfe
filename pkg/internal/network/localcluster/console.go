package localcluster

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/network/realnode"
	"github.com/faultline-go/faultline/pkg/internal/network/verbs"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal/editor"
	"github.com/faultline-go/faultline/pkg/sim"
)

const commands = `  status              list the processes
  send 0 TYPE{...}    send a request to n0, or to "all"
  kill 0              end n0 with kill -9
  restart 0           start n0 again from its disk
  partition 0,1       cut n0 and n1 off from the others
  heal                end the partition
  wait TEXT           wait for a new line that contains TEXT, or for a time such as 2s
  help, quit          Ctrl-C also quits
`

const storeCommands = `  put x 5, get x      use the replicated store; there is also add x 1
`

var storeVerbs = []string{"put", "add", "get"}

// waitLimit is how long a command waits for a line or an answer.
const waitLimit = time.Minute

// console executes a person's commands, and prints what the processes report.
type console struct {
	*Cluster
	messages []any
	store    bool // the nodes are consensus.Servers
	op       uint64
	extra    verbs.Commands // what the nodes add

	mu       sync.Mutex
	out      io.Writer
	began    time.Time
	statuses map[sim.ID]string
	recent   []realnode.Event // since the last command that changed something
	changed  chan struct{}
}

// Console starts a cluster and executes the commands from in, until the input or the context
// ends. The messages are examples of the types that a user may send; Console registers them.
// In a child process, Console runs the node instead, and does not return.
func Console(ctx context.Context, s Settings, newNode func(sim.ID) sim.Node, messages []any, in io.Reader, out io.Writer) (err error) {
	sim.Messages(messages...)
	ServeIfChild(newNode)
	ctx, interrupt := context.WithCancel(ctx)
	defer interrupt()
	var stderr io.Writer = os.Stderr
	if lines := editor.Edit(in, out, interrupt); lines != nil {
		defer lines.Close()
		in, out = lines, lines.Writer()
		if terminal.Is(stderr) {
			stderr = lines.Writer()
		}
	}
	c := &console{messages: messages, out: out, began: time.Now(), statuses: map[sim.ID]string{}, changed: make(chan struct{}, 1)}
	server, isServer := newNode(0).(*consensus.Server)
	if c.store = isServer; isServer && s.Protocol == "" {
		s.Protocol, _, _ = strings.Cut(strings.TrimPrefix(fmt.Sprintf("%T", server.Log), "*"), ".")
	}
	s.Protocol = cmp.Or(s.Protocol, "your own program")
	if c.Cluster, err = Open(ctx, s, c.show); err != nil {
		return err
	}
	c.stderr = stderr
	defer c.Close()
	defer c.mute()
	if node, ok := newNode(0).(interface{ Commands() verbs.Commands }); ok {
		c.extra = node.Commands()
	}
	ids := c.All()
	if s.Only != "" {
		if ids, err = c.parseIDs(s.Only); err != nil {
			return fmt.Errorf("--only: %w", err)
		}
		if c.store {
			c.client = sim.ID(len(c.processes)) + ids[0]
		}
	}
	c.printf("Starting %d processes, with their disks in %s.\n%s", len(ids), c.Dir, c.welcome())
	if err := c.Start(ids...); err != nil && ctx.Err() == nil {
		return err
	}
	if !slices.ContainsFunc(ids, c.Up) && ctx.Err() == nil {
		return errors.New("no process could start; the lines above say why")
	}
	return c.executeAll(in)
}

// ErrFailed is the result of a script in which a command has failed or a process has crashed.
var ErrFailed = errors.New("the script has failed")

func (c *console) executeAll(in io.Reader) error {
	ctx, failures := c.ctx, 0
	for lines := readLines(ctx, in); ; {
		select {
		case <-ctx.Done():
			return nil
		case line, ok := <-lines:
			verb, rest := firstWord(line)
			if verb = strings.ToLower(verb); !ok || verb == "quit" || verb == "exit" {
				return c.conclude(failures)
			}
			if err := c.execute(verb, rest); err != nil && ctx.Err() == nil {
				c.printf("error: %v\n", err)
				failures++
			}
		}
	}
}

func (c *console) conclude(failures int) error {
	crashes := c.crashes.Load()
	if !c.Script || c.ctx.Err() != nil || failures == 0 && crashes == 0 {
		return nil
	}
	c.printf("The script has failed (commands with an error: %d; processes that ended by themselves: %d).\n", failures, crashes)
	return ErrFailed
}

func readLines(ctx context.Context, in io.Reader) <-chan string {
	lines := make(chan string)
	go func() {
		defer close(lines)
		for r := bufio.NewReader(in); ; {
			line, err := r.ReadString('\n')
			select {
			case lines <- line:
			case <-ctx.Done():
				return
			}
			if err != nil {
				return
			}
		}
	}()
	return lines
}

func firstWord(line string) (word, rest string) {
	line = strings.TrimSpace(line)
	end := strings.IndexFunc(line+" ", unicode.IsSpace)
	return line[:end], strings.TrimSpace(line[end:])
}

// welcome returns the opening help. It is short for a person, who can ask for the rest.
func (c *console) welcome() string {
	if c.Script {
		return c.help()
	}
	text := c.extra.Welcome
	if c.store {
		text += storeCommands
	}
	return text + "Type status to list the processes, help for all commands, or quit.\n"
}

func (c *console) help() string {
	text := "Commands:\n" + commands
	if c.store {
		text += storeCommands
	}
	if !c.Script {
		text += c.extra.More
	}
	text += c.extra.Help
	if names := c.names(); !c.Script && len(names) > 0 {
		text += fmt.Sprintf("A process may be given by its name (%s), as in: partition n0,%s\n", strings.Join(names, ", "), names[len(names)-1])
	}
	for i, m := range c.messages {
		if i == 0 {
			text += "Types for send:\n"
		}
		text += "  " + template(m) + "\n"
	}
	return text
}

func (c *console) execute(verb, rest string) error {
	if verb != "wait" && verb != "status" && verb != "" {
		c.forget()
	}
	switch verb {
	case "":
	case "help":
		c.printf("%s", c.help())
	case "status":
		c.status()
	case "kill", "restart":
		ids, err := c.parseIDs(rest)
		if err != nil {
			return err
		}
		if c.Kill(ids...); verb == "restart" {
			c.forget()
			return c.Start(ids...)
		}
	case "partition":
		return c.partition(rest)
	case "heal":
		c.Partition()
		c.printf("The network is whole again.\n")
	case "send":
		return c.send(rest)
	case "wait":
		return c.wait(rest)
	default:
		if c.store && slices.Contains(storeVerbs, verb) {
			return c.useStore(verb, strings.Fields(rest))
		}
		return c.runExtra(verb, strings.Fields(rest))
	}
	return nil
}

// names returns the names of those clients that have one, in the order of their IDs.
func (c *console) names() []string {
	return c.extra.Clients[:min(len(c.extra.Clients), c.Clients)]
}

// parseIDs reads a list such as "0,2", "n0 n2", "n2,shop" or "all".
func (c *console) parseIDs(text string) (ids []sim.ID, err error) {
	if text = strings.ToLower(text); text == "all" {
		if c.Only == "" || strings.EqualFold(c.Only, "all") {
			return c.All(), nil
		}
		text = c.Only
	}
	for _, word := range strings.Fields(strings.ReplaceAll(text, ",", " ")) {
		id, err := strconv.Atoi(strings.TrimPrefix(strings.ToLower(word), "n"))
		if i := slices.IndexFunc(c.names(), func(name string) bool { return strings.EqualFold(name, word) }); i >= 0 {
			id, err = c.Nodes+i, nil
		}
		if err != nil || id < 0 || id >= len(c.processes) {
			return nil, fmt.Errorf("%q is not a process: give a number from 0 to %d, or all; type status to see them", word, len(c.processes)-1)
		}
		ids = append(ids, sim.ID(id))
	}
	if len(ids) == 0 {
		return nil, fmt.Errorf("name a process: give a number from 0 to %d, or all", len(c.processes)-1)
	}
	slices.Sort(ids)
	return slices.Compact(ids), nil
}

func (c *console) partition(text string) error {
	var groups [][]sim.ID
	for part := range strings.SplitSeq(text, "|") {
		group, err := c.parseIDs(part)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(slices.Concat(groups...), func(id sim.ID) bool { return slices.Contains(group, id) }) {
			return errors.New("a process can be in only one group")
		}
		groups = append(groups, group)
	}
	if len(groups) == 1 && !slices.ContainsFunc(c.All(), func(id sim.ID) bool { return !slices.Contains(groups[0], id) }) {
		return errors.New("this group has every process, so nothing would be cut off: name only some, as in: partition 0")
	}
	c.Partition(groups...)
	c.status()
	return nil
}

func (c *console) send(text string) error {
	to, literal := firstWord(text)
	ids, err := c.parseIDs(to)
	if err != nil {
		return err
	}
	message, err := parseMessage(literal, c.messages)
	if err != nil {
		return err
	}
	for _, id := range ids {
		if c.Up(id) || len(ids) == 1 {
			err = errors.Join(err, c.Request(id, message))
		}
	}
	return err
}

func (c *console) status() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, id := range c.All() {
		line := "not running here"
		if c.Up(id) {
			line = fmt.Sprintf("%-21s %-12s", c.addresses[id], printable(c.statuses[id]))
		}
		if c.Up(id) && c.processes[id].paused() {
			line += " (does not respond)"
		}
		if c.Up(id) && slices.Max(c.groups) > 0 {
			line += fmt.Sprint(" in group ", c.groups[id])
		}
		fmt.Fprintf(c.out, "  %-3s %s\n", realnode.Name(id), strings.TrimSpace(line))
	}
}

func (c *console) wait(text string) error {
	if d, err := time.ParseDuration(text); err == nil {
		c.await(d, func(realnode.Event) bool { return false })
		return nil
	}
	if text == "" {
		return errors.New("say what to wait for, as in: wait leader")
	}
	text = strings.Join(strings.Fields(text), " ")
	if _, ok := c.await(waitLimit, func(e realnode.Event) bool { return strings.Contains(describe(e), text) }); !ok {
		return fmt.Errorf("no line with %q appeared within %v", text, waitLimit)
	}
	return nil
}

// forget makes await ignore the events so far.
func (c *console) forget() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.recent = nil
}

// await waits for a recent event that matches.
func (c *console) await(limit time.Duration, matches func(realnode.Event) bool) (e realnode.Event, ok bool) {
	for timeout := time.After(limit); ; {
		c.mu.Lock()
		if i := slices.IndexFunc(c.recent, matches); i >= 0 {
			e, ok = c.recent[i], true
		}
		c.mu.Unlock()
		if ok {
			return e, true
		}
		select {
		case <-c.changed:
		case <-timeout:
			return e, false
		case <-c.ctx.Done():
			return e, false
		}
	}
}

// show prints an event, and remembers it for await.
func (c *console) show(e realnode.Event) {
	const remembered = 4096
	c.mu.Lock()
	defer c.mu.Unlock()
	switch e.Kind {
	case realnode.Status:
		c.statuses[e.Node] = e.Text
	case exited:
		delete(c.statuses, e.Node)
	}
	c.recent = append(c.recent[max(0, len(c.recent)-remembered):], e)
	if isPart := c.extra.IsPart != nil && c.extra.IsPart(e.Value); !isPart && c.ctx.Err() == nil {
		fmt.Fprintf(c.out, "%8.3fs %s\n", time.Since(c.began).Seconds(), describe(e))
	}
	select {
	case c.changed <- struct{}{}:
	default:
	}
}

func describe(e realnode.Event) string {
	return fmt.Sprintf("%s %s: %s", realnode.Name(e.Node), e.Kind, printable(e.Text))
}

// printable keeps text from the network from controlling the terminal.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, text)
}

func (c *console) printf(format string, args ...any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	fmt.Fprintf(c.out, format, args...)
}

// mute hides the events of the shutdown.
func (c *console) mute() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.out = io.Discard
}
