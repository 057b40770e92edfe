package localcluster

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"sync"
	"syscall"

	"github.com/faultline-go/faultline/pkg/internal/network/realnode"
	"github.com/faultline-go/faultline/pkg/sim"
)

// childVariable is set in the environment of a node's process.
const childVariable = "FAULTLINE_NODE"

// order is a line of JSON from the parent to a child. The child answers each with a report
// in which Address is set.
type order struct {
	Config  *realnode.Config `json:",omitempty"` // only in the first order
	Listen  string           `json:",omitempty"` // likewise
	Client  sim.ID           // the console's ID in the first order, or the sender of a request
	Routes  *realnode.Routes `json:",omitempty"`
	Boot    bool             `json:",omitempty"`
	Request *sim.Opaque      `json:",omitempty"`
}

// report is a line of JSON from a child to the parent.
type report struct {
	Address string          `json:",omitempty"`
	Event   *realnode.Event `json:",omitempty"`
	Value   *sim.Opaque     `json:",omitempty"` // of an output, if it can be encoded
}

// ServeIfChild returns immediately unless a Cluster has started this process. In that case
// it runs the node, and exits when standard input is closed, so that no node outlives its
// parent, however the parent ends.
func ServeIfChild(newNode func(sim.ID) sim.Node) {
	if os.Getenv(childVariable) == "" {
		return
	}
	signal.Ignore(os.Interrupt) // Ctrl-C also reaches the parent, which stops the children
	signal.Reset(syscall.SIGTERM)
	c := &child{out: json.NewEncoder(os.Stdout), newNode: newNode}
	fmt.Println()         // ends any line that the program has begun
	os.Stdout = os.Stderr // what the node prints must not get between the reports
	for in := json.NewDecoder(os.Stdin); ; {
		var o order
		if in.Decode(&o) != nil {
			os.Exit(0)
		}
		c.obey(o)
		c.write(report{Address: c.network.Address()})
	}
}

type child struct {
	newNode func(sim.ID) sim.Node
	host    *realnode.Host
	network *realnode.Network

	mu  sync.Mutex
	out *json.Encoder
}

func (c *child) obey(o order) {
	var err error
	switch {
	case o.Config != nil:
		c.host = realnode.NewHost(*o.Config, func(id sim.ID) sim.Node { return withConsoles(c.newNode(id), o.Config.Processes, o.Client) })
		c.host.Report = c.report
		if c.network, err = realnode.Listen(context.Background(), c.host, o.Listen); err != nil {
			c.fail(err)
		}
	case o.Routes != nil:
		c.network.SetRoutes(*o.Routes)
	case o.Boot:
		if err := c.host.OpenDisk(); err != nil {
			c.fail(err)
		}
		go func() { c.fail(c.host.Run(context.Background())) }()
	case o.Request != nil:
		if request, err := realnode.Decode(*o.Request); err != nil {
			c.problem(err.Error())
		} else if !c.host.Offer(o.Client, request) {
			c.problem("dropped a request, because too many messages are waiting")
		}
	}
}

func (c *child) problem(text string) {
	c.report(realnode.Event{Node: c.host.ID, Kind: realnode.Problem, Text: text})
}

func (c *child) fail(err error) {
	c.problem(fmt.Sprint(err))
	os.Exit(1)
}

func (c *child) report(e realnode.Event) {
	r := report{Event: &e}
	if value, err := sim.Pack(e.Value); err == nil {
		r.Value = &value
	}
	c.write(r)
}

func (c *child) write(r report) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.out.Encode(r) // if the parent has gone, standard input is closed as well
}
