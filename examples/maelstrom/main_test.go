package main

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestLinKVReplies(t *testing.T) {
	t.Parallel()
	r := newRouter(t, "lin-kv")
	for _, line := range []string{"", "not JSON", "[]", `{"src":"c1","body":null}`, `{"src":"n2","body":{"type":"int","to":0,"data":""}}`, strings.Repeat("x", 9<<20)} {
		r.inputs["n1"] <- line
	}
	r.want("n1", body{"type": "txn"}, "error 10")
	r.want("n1", body{"type": "write", "key": 1}, "error 12")
	r.want("n1", body{"type": "write", "key": 1, "value": strings.Repeat("x", 1<<20)}, "error 12")
	r.eventually("n1", body{"type": "read", "key": 1}, "error 20")
	r.eventually("n2", body{"type": "cas", "key": 1, "from": nil, "to": 2}, "error 20")
	r.eventually("n3", body{"type": "write", "key": 1, "value": body{"a": []any{nil, 1<<60 + 1}}}, "write_ok")
	r.eventually("n1", body{"type": "cas", "key": 1, "from": 1, "to": 2}, "error 22")
	r.eventually("n1", body{"type": "read", "key": "1"}, "error 20")
	for _, name := range names { // two of these are followers
		r.eventually(name, body{"type": "read", "key": 1}, `read_ok {"a":[null,1152921504606846977]}`)
	}
}

func TestLinKVCopesWithLatency(t *testing.T) {
	t.Parallel()
	r := newSlowRouter(t, "lin-kv", 200*time.Millisecond)
	for i, name := range names { // two of these are followers
		r.eventually(name, body{"type": "write", "key": 1, "value": i}, "write_ok")
	}
	r.eventually("n1", body{"type": "read", "key": 1}, "read_ok 2")
}

type cas struct{ from, to int }

// register is the specification of one key. Its inputs are nil for a read, an int for a
// write, or a cas. The state 0 means that the key does not exist.
var register = check.Model{Initial: 0, Reads: func(input any) bool { return input == nil }, Apply: func(state, input any) (any, any) {
	switch c, isCAS := input.(cas); {
	case input != nil && !isCAS:
		return input, "write_ok"
	case state == 0:
		return state, "error 20"
	case !isCAS:
		return state, fmt.Sprint("read_ok ", state)
	case state == c.from:
		return c.to, "cas_ok"
	}
	return state, "error 22"
}}

// client makes requests to one node, and keeps their history.
type client struct {
	*router
	id      int
	began   time.Time
	last    int // the value that it has written last
	history []sim.Operation
}

// until makes requests until the node has given replies with this prefix n times.
func (c *client) until(prefix string, n int) {
	for i, deadline := 0, time.Now().Add(2*time.Minute); n > 0; i++ {
		if time.Now().After(deadline) {
			c.t.Errorf("%s does not answer %s", names[c.id], prefix)
			return
		}
		o := sim.Operation{Client: sim.ID(c.id), Op: uint64(len(c.history) + 1), Invoked: time.Since(c.began)}
		request, value := body{"type": "read", "key": 0}, 10*int(o.Op)+c.id
		switch i % 3 {
		case 0:
			o.Input, request = value, body{"type": "write", "key": 0, "value": value}
		case 1:
			o.Input, request = cas{c.last, value}, body{"type": "cas", "key": 0, "from": c.last, "to": value}
		}
		reply := c.call(names[c.id], request)
		if c.last = value; strings.HasPrefix(reply, prefix) {
			n--
		}
		switch reply {
		case "error 11": // definite, so no read may ever return the value
			o.Input, o.Pending = nil, true
			time.Sleep(20 * time.Millisecond)
		case "error 0":
			o.Pending = true
		default:
			o.Output, o.Returned = reply, time.Since(c.began)
		}
		c.history = append(c.history, o)
	}
}

func TestLinKVIsLinearizableUnderPartitions(t *testing.T) {
	t.Parallel()
	r, began := newRouter(t, "lin-kv"), time.Now()
	clients := []*client{{router: r, id: 0, began: began}, {router: r, id: 1, began: began}, {router: r, id: 2, began: began}}
	for _, isolated := range []string{"", "n1", "n2", "n3", ""} { // one of them is the leader
		r.isolate(isolated)
		var running sync.WaitGroup
		for _, c := range clients {
			if names[c.id] == isolated {
				running.Go(func() { c.until("error", 1) })
			} else {
				running.Go(func() { c.until("read_ok", 5) })
			}
		}
		running.Wait()
	}
	clients[0].until("cas_ok", 1)
	var history []sim.Operation
	for _, c := range clients {
		history = append(history, c.history...)
	}
	if v := check.Linearizable(register, history); v.Outcome != check.Holds {
		t.Error(v)
	}
}

func TestBroadcastFollowsTheTopologyAndOutlastsAPartition(t *testing.T) {
	t.Parallel()
	r := newRouter(t, "broadcast")
	r.want("n1", body{"type": "topology", "topology": body{"n1": []string{"n7"}}}, "error 12")
	for _, name := range names {
		r.want(name, body{"type": "topology", "topology": map[string][]string{"n1": {"n2"}, "n2": {"n1", "n3"}, "n3": {"n2"}}}, "topology_ok")
	}
	r.want("n1", body{"type": "broadcast"}, "error 12")
	r.want("n1", body{"type": "echo"}, "error 10")
	r.isolate("n3")
	r.want("n1", body{"type": "broadcast", "message": 7}, "broadcast_ok")
	r.eventually("n2", body{"type": "read"}, "read_ok [7]")
	r.want("n3", body{"type": "read"}, "read_ok []")
	r.isolate("")
	r.eventually("n3", body{"type": "read"}, "read_ok [7]")
	r.want("n3", body{"type": "broadcast", "message": "seven"}, "broadcast_ok")
	r.eventually("n1", body{"type": "read"}, `read_ok [7,"seven"]`)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.links["n1>n3"] || r.links["n3>n1"] {
		t.Errorf("n1 and n3 are not neighbours, but these links were used: %v", r.links)
	}
}
