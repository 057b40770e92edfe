package exercise

import (
	"sync/atomic"

	"github.com/faultline-go/faultline/pkg/sim"
)

// place is which method of which role, or which function, runs now. It measures each call.
type place struct {
	current atomic.Pointer[string]
	meter   meter
}

func (p *place) enter(name *string, allocated *uint64, call func()) {
	p.current.Store(name)
	p.meter.measure(*name, allocated, call)
}

func (p *place) name() string {
	if name := p.current.Load(); name != nil {
		return *name
	}
	return "A run"
}

func (p *place) watchCodes(codes Codes) Codes {
	watched := Codes{}
	var allocated uint64 // the functions of one run share a process
	for name, code := range codes {
		if code == nil {
			continue
		}
		watched[name] = func(in []byte) (out []byte, err error) {
			p.enter(&name, &allocated, func() { out, err = code(in) })
			return out, err
		}
	}
	return watched
}

func (p *place) watch(nodes Nodes) Nodes {
	watched := Nodes{}
	for role, fresh := range nodes {
		start, receive, timer := role+".Start", role+".Receive", role+".Timer"
		watched[role] = func() sim.Node {
			node := fresh()
			if node == nil {
				return nil
			}
			return &placed{node: node, place: p, start: &start, receive: &receive, timer: &timer}
		}
	}
	return watched
}

type placed struct {
	node                  sim.Node
	place                 *place
	start, receive, timer *string
	allocated             uint64 // bytes, since this boot
}

func (n *placed) Start(env sim.Env) {
	n.place.enter(n.start, &n.allocated, func() { n.node.Start(env) })
}

func (n *placed) Receive(env sim.Env, from sim.ID, message any) {
	n.place.enter(n.receive, &n.allocated, func() { n.node.Receive(env, from, message) })
}

func (n *placed) Timer(env sim.Env, name string) {
	n.place.enter(n.timer, &n.allocated, func() { n.node.Timer(env, name) })
}
