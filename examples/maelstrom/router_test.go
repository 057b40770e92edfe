package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// TestMain lets the router start this test program as a node.
func TestMain(m *testing.M) {
	if os.Getenv("TEST_NODE") != "" {
		main()
		return
	}
	os.Exit(m.Run())
}

type body = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

// replyFields lists the required fields of each reply besides type and in_reply_to, as given
// by doc/protocol.md and doc/workloads.md of jepsen-io/maelstrom.
var replyFields = map[string]map[string][]string{
	"lin-kv":    {"init_ok": {}, "read_ok": {"value"}, "write_ok": {}, "cas_ok": {}, "error": {"code", "text"}},
	"broadcast": {"init_ok": {}, "read_ok": {"messages"}, "topology_ok": {}, "broadcast_ok": {}, "error": {"code", "text"}},
}

var names = []string{"n1", "n2", "n3"}

// router stands in for Maelstrom: it carries lines between processes, and checks each of them.
type router struct {
	t        *testing.T
	workload string
	latency  time.Duration // between nodes
	inputs   map[string]chan string

	mu       sync.Mutex
	isolated string
	links    map[string]bool // those that have been used, such as "n1>n2"
	requests int
	waiting  map[string]chan body // by node, client and msg_id
}

func newRouter(t *testing.T, workload string) *router {
	return newSlowRouter(t, workload, 0)
}

func newSlowRouter(t *testing.T, workload string, latency time.Duration) *router {
	r := &router{t: t, workload: workload, latency: latency, inputs: map[string]chan string{}, links: map[string]bool{}, waiting: map[string]chan body{}}
	for _, name := range names {
		r.inputs[name] = make(chan string, 1<<14)
	}
	for _, name := range names {
		r.start(name)
	}
	r.want("n1", body{"type": "read", "key": 1}, "error 11")
	r.want("n1", body{"type": "init", "node_id": "n9", "node_ids": names}, "error 12")
	for _, name := range names {
		r.want(name, body{"type": "init", "node_id": name, "node_ids": names}, "init_ok")
	}
	return r
}

func (r *router) start(name string) {
	cmd := exec.Command(os.Args[0], r.workload)
	cmd.Env = append(os.Environ(), "TEST_NODE=1")
	if r.latency == 0 {
		cmd.Env = append(cmd.Env, "LATENCY=1ms")
	}
	stdin, _ := cmd.StdinPipe()
	stdout, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		r.t.Fatal(err)
	}
	var pumps sync.WaitGroup
	pumps.Go(func() {
		for {
			select {
			case line := <-r.inputs[name]:
				io.WriteString(stdin, line+"\n")
			case <-r.t.Context().Done():
				stdin.Close()
				return
			}
		}
	})
	pumps.Go(func() {
		for lines := bufio.NewScanner(stdout); lines.Scan(); {
			r.route(name, lines.Text())
		}
	})
	r.t.Cleanup(func() {
		pumps.Wait()
		if err := cmd.Wait(); err != nil {
			r.t.Errorf("%s: %v", name, err)
		}
	})
}

func (r *router) route(from, line string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var m message
	decoder := json.NewDecoder(strings.NewReader(line))
	decoder.DisallowUnknownFields()
	decoder.UseNumber()
	err := decoder.Decode(&m)
	kind, _ := m.Body["type"].(string)
	if err != nil || m.Src != from || kind == "" {
		r.t.Errorf("%s wrote %s", from, line)
		return
	}
	if input, isNode := r.inputs[m.Dest]; isNode {
		if r.links[from+">"+m.Dest] = true; r.isolated != from && r.isolated != m.Dest && len(input) < cap(input) {
			if r.latency == 0 {
				input <- line
			} else {
				time.AfterFunc(r.latency, func() { input <- line })
			}
		}
		return
	}
	key := fmt.Sprint(from, " ", m.Dest, " ", m.Body["in_reply_to"])
	fields, known := replyFields[r.workload][kind]
	fields = append([]string{"type", "in_reply_to"}, fields...)
	if r.waiting[key] == nil || !known || !slices.Equal(slices.Sorted(maps.Keys(m.Body)), slices.Sorted(slices.Values(fields))) {
		r.t.Errorf("%s wrote an unexpected reply: %s", from, line)
		return
	}
	r.waiting[key] <- m.Body
	delete(r.waiting, key)
}

func (r *router) isolate(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.isolated = name
}

// call sends a request, and returns the reply as text such as "read_ok 5" or "error 20".
func (r *router) call(node string, request body) string {
	r.mu.Lock()
	r.requests++
	client, answer := fmt.Sprint("c", r.requests%5), make(chan body, 1)
	request["msg_id"], r.waiting[fmt.Sprint(node, " ", client, " ", r.requests)] = r.requests, answer
	r.mu.Unlock()
	line, _ := json.Marshal(message{client, node, request})
	r.inputs[node] <- string(line)
	select {
	case reply := <-answer:
		text := fmt.Sprint(reply["type"])
		for _, field := range []string{"code", "value", "messages"} {
			if value, ok := reply[field]; ok {
				data, _ := json.Marshal(value)
				text += " " + string(data)
			}
		}
		return text
	case <-time.After(time.Minute):
		r.t.Errorf("%s does not answer %s", node, line)
		return ""
	}
}

func (r *router) want(node string, request body, want string) {
	r.t.Helper()
	if got := r.call(node, request); got != want {
		r.t.Fatalf("%s answers %v with %s, want %s", node, request, got, want)
	}
}

// eventually repeats a request until it gets the wanted reply.
func (r *router) eventually(node string, request body, want string) {
	r.t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); r.call(node, request) != want; time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			r.want(node, request, want)
		}
	}
}
