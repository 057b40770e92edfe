// Package localcluster runs each node of a cluster in its own operating-system process.
// The processes are copies of the running program, which must call [ServeIfChild] first.
// [Cluster] controls them, and [Console] lets a person do so.
package localcluster

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/network/realnode"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Cluster is a set of processes. Its methods must be called from one goroutine at a time.
type Cluster struct {
	Settings
	identity
	ctx       context.Context
	temporary bool
	stderr    io.Writer // receives what the nodes print
	report    func(realnode.Event)
	processes []*process // by ID; nil if it has not been started here
	addresses []string
	groups    []int  // by ID: processes can communicate if they have the same number
	client    sim.ID // the sender of a consensus.Request
	crashes   atomic.Int32
}

// process is a child, or a node that runs in this process.
type process struct {
	obey   func(order) // returns when the order has been obeyed, or the process has ended
	kill   func()
	killed atomic.Bool
	exited chan struct{}
	idle   chan struct{} // closed when the latest order has been obeyed; nil before the first
}

// patience is how long a process may take for an order before it counts as paused.
const patience = 3 * time.Second

// paused reports whether a process has yet to obey an earlier order.
func (p *process) paused() bool { return p.idle != nil && !closed(p.idle) }

func closed(c chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// tell gives a process an order. It does not wait for one that is paused, which obeys its
// orders in sequence when it continues.
func (c *Cluster) tell(id sim.ID, o order) {
	p, done := c.processes[id], make(chan struct{})
	paused, previous := p.paused(), p.idle
	p.idle = done
	go func() {
		if previous != nil {
			<-previous
		}
		p.obey(o)
		close(done)
	}()
	if paused {
		return
	}
	select {
	case <-done:
	case <-time.After(patience):
		c.report(realnode.Event{Node: id, At: time.Since(c.Epoch), Kind: realnode.Problem, Text: "it does not respond and may be paused, so it is skipped until it does"})
	}
}

// ProgramsVariable names the environment variable that lists the programs of a mixed cluster,
// in the form of PATH. The processes take turns to run them, in place of the running program.
const ProgramsVariable = "FAULTLINE_PROGRAMS"

// The command that starts a program for the user passes on Settings.Protocol in the first of
// these environment variables, and sets the second if its own input is a terminal.
const ProtocolVariable, TerminalVariable = "FAULTLINE_PROTOCOL", "FAULTLINE_TERMINAL"

// exited is the kind of event that reports that a process has ended.
const exited realnode.Kind = "exited"

// Open prepares a cluster without starting any process. The processes end with the context.
// Report is called from several goroutines, and must not call the cluster's methods.
func Open(ctx context.Context, s Settings, report func(realnode.Event)) (c *Cluster, err error) {
	if err := s.validate(); err != nil {
		return nil, err
	}
	n := s.Nodes + s.Clients
	c = &Cluster{Settings: s, ctx: ctx, stderr: os.Stderr, report: report, client: sim.Outside, processes: make([]*process, n), addresses: make([]string, n), groups: make([]int, n)}
	copy(c.addresses, s.addresses())
	if c.temporary = s.Dir == ""; c.temporary {
		if c.Dir, err = os.MkdirTemp("", "faultline-cluster-"); err != nil {
			return nil, err
		}
	}
	if c.identity, err = loadIdentity(c.Settings); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// Close kills all processes, waits for them, and removes a temporary folder.
func (c *Cluster) Close() {
	c.Kill(c.All()...)
	if c.temporary {
		os.RemoveAll(c.Dir)
	}
}

// All returns the IDs of all processes.
func (c *Cluster) All() (ids []sim.ID) {
	for id := range c.processes {
		ids = append(ids, sim.ID(id))
	}
	return ids
}

// Up reports whether the process is running on this machine.
func (c *Cluster) Up(id sim.ID) bool {
	return c.processes[id] != nil && !closed(c.processes[id].exited)
}

func (c *Cluster) config(id sim.ID) (config realnode.Config, listen string) {
	listen = "127.0.0.1:0"
	if c.Addresses != "" {
		listen = c.addresses[id]
	}
	return realnode.Config{
		ID: id, Peers: realnode.Peers(id, c.Nodes), Processes: len(c.processes), Epoch: c.Epoch,
		Disk: c.diskOf(id), Keys: realnode.KeysOf(id, c.Seeds),
	}, listen
}

// Start starts processes that are down. They all listen before any of them boots, so the
// messages that they send in Start are not lost.
func (c *Cluster) Start(ids ...sim.ID) error {
	for _, id := range ids {
		if c.Up(id) {
			return fmt.Errorf("%s is already running", realnode.Name(id))
		}
		if err := c.spawn(id); err != nil {
			c.Kill(ids...)
			return err
		}
	}
	c.route()
	for _, id := range ids {
		c.tell(id, order{Boot: true})
	}
	return nil
}

func (c *Cluster) spawn(id sim.ID) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	if programs := filepath.SplitList(os.Getenv(ProgramsVariable)); len(programs) > 0 {
		program = programs[int(id)%len(programs)]
	}
	cmd := exec.CommandContext(c.ctx, program, os.Args[1:]...)
	cmd.Env, cmd.Stderr = append(os.Environ(), childVariable+"=1"), c.stderr
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	answers := make(chan string, 1)
	p := &process{exited: make(chan struct{}), kill: func() { cmd.Process.Kill() }}
	go func() {
		c.readReports(stdout, answers)
		p.kill()
		cmd.Wait()
		if !p.killed.Load() {
			c.crashes.Add(1)
		}
		c.report(realnode.Event{Node: id, At: time.Since(c.Epoch), Kind: exited, Text: cmd.ProcessState.String()})
		close(p.exited)
		close(answers)
	}()
	ask := func(o order) string {
		json.NewEncoder(stdin).Encode(o) // if this fails, the process has ended, which closes answers
		return <-answers
	}
	p.obey = func(o order) { ask(o) }
	config, listen := c.config(id)
	address := ask(order{Config: &config, Listen: listen, Client: c.client})
	if address == "" {
		return fmt.Errorf("%s could not start", realnode.Name(id))
	}
	c.processes[id], c.addresses[id] = p, address
	return nil
}

// readReports reads a child's standard output to its end. Lines that the program has printed
// before it called ServeIfChild are passed on.
func (c *Cluster) readReports(stdout io.Reader, answers chan<- string) {
	for lines := bufio.NewReader(stdout); ; {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		var r report
		switch err := json.Unmarshal(line, &r); {
		case err == nil && r.Event != nil:
			if r.Value != nil {
				r.Event.Value, _ = realnode.Decode(*r.Value) // Text describes what cannot be decoded
			}
			c.report(*r.Event)
		case err == nil && r.Address != "":
			answers <- r.Address
		case len(line) > 1:
			c.stderr.Write(line)
		}
	}
}

// Embed runs a node inside this process, connected to the others over TCP. The times in the
// events of embedded nodes come from one clock, so embedded clients give an exact history.
func (c *Cluster) Embed(id sim.ID, node sim.Node) error {
	config, listen := c.config(id)
	host := realnode.NewHost(config, func(sim.ID) sim.Node { return node })
	host.Report = c.report
	ctx, cancel := context.WithCancel(c.ctx)
	network, err := realnode.Listen(ctx, host, listen)
	if err != nil {
		cancel()
		return err
	}
	p := &process{exited: make(chan struct{}), kill: cancel, obey: func(o order) {
		if o.Routes != nil {
			network.SetRoutes(*o.Routes)
		}
	}}
	c.processes[id], c.addresses[id] = p, network.Address()
	c.route()
	go func() {
		defer close(p.exited)
		if err := host.Run(ctx); err != nil {
			c.report(realnode.Event{Node: id, Kind: realnode.Problem, Text: err.Error()})
		}
	}()
	return nil
}

// Kill ends processes as kill -9 does, and waits until they are gone.
func (c *Cluster) Kill(ids ...sim.ID) {
	ids = slices.DeleteFunc(slices.Clone(ids), func(id sim.ID) bool { return !c.Up(id) })
	for _, id := range ids {
		c.processes[id].killed.Store(true)
		c.processes[id].kill()
	}
	for _, id := range ids {
		<-c.processes[id].exited
	}
	c.route()
}

// Partition lets processes communicate only within their group. Those that are in no group
// form one more. Without any groups, it heals the network.
func (c *Cluster) Partition(groups ...[]sim.ID) {
	clear(c.groups)
	for i, group := range groups {
		for _, id := range group {
			c.groups[id] = i + 1
		}
	}
	c.route()
}

// route tells each running process where the others are, and which of them it cannot reach.
func (c *Cluster) route() {
	for _, id := range c.All() {
		if !c.Up(id) && c.Addresses == "" {
			c.addresses[id] = "" // another program may be given that port
		}
	}
	for _, id := range c.All() {
		if c.Up(id) {
			cut := slices.DeleteFunc(c.All(), func(other sim.ID) bool { return c.groups[other] == c.groups[id] })
			c.tell(id, order{Routes: &realnode.Routes{Addresses: slices.Clone(c.addresses), Cut: cut}})
		}
	}
}

// Request sends a message to a child, from sim.Outside or as the console's own client.
func (c *Cluster) Request(id sim.ID, message any) error {
	if !c.Up(id) {
		return fmt.Errorf("%s is not running", realnode.Name(id))
	}
	if c.processes[id].paused() {
		return fmt.Errorf("%s does not respond", realnode.Name(id))
	}
	from := sim.Outside
	if _, ok := message.(consensus.Request); ok {
		from = c.client
	}
	encoded, err := realnode.Encode(message)
	if err == nil {
		c.tell(id, order{Request: &encoded, Client: from})
	}
	return err
}
