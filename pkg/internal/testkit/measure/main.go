// Measure records the times of package measured. Run it at the top of a clone, on an idle
// machine. It takes about a minute and a half. Then execute notebook 19 again.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/internal/network/localcluster"
	"github.com/faultline-go/faultline/pkg/internal/network/realnode"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/lesson/measured"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	path               = "pkg/lesson/measured/raft.json"
	samples, elections = 500, 100
	client             = sim.ID(3)
)

var method = fmt.Sprintf("Three Raft servers with the default settings run as processes on one machine, over loopback TCP. "+
	"A client makes %d round trips, %[1]d synced writes and %[1]d commits at the leader, one at a time, with pauses of 5 ms. "+
	"Then the idle leader is killed %d times, each at a random moment, and restarted after the election.", samples, elections)

// probe asks a server for an echo. With Sync, the server first times a write to its disk.
type probe struct {
	Op   uint64
	Sync bool
}

// server is a Raft server that also answers probes.
type server struct{ *consensus.Server }

func newServer(sim.ID) sim.Node {
	return server{consensus.NewServer(&consensus.Store{}, false, func(app consensus.ReadApplication) consensus.Log {
		return raft.New(raft.Config{}, app)
	})}
}

func (s server) Receive(env sim.Env, from sim.ID, message any) {
	p, ok := message.(probe)
	if !ok {
		s.Server.Receive(env, from, message)
		return
	}
	start := time.Now()
	if p.Sync {
		env.Disk().Put("probe", strings.Repeat("x", 64))
		env.Disk().Sync()
	}
	env.Send(from, consensus.Reply{Op: p.Op, Answer: time.Since(start)})
}

// session is a cluster with the events that the measurements need.
type session struct {
	*localcluster.Cluster
	events chan realnode.Event
	leader sim.ID
}

func (s *session) report(e realnode.Event) {
	if e.Kind == realnode.Problem {
		log.Print(e.Text)
	}
	if e.Node == client && e.Kind == realnode.Output || e.Kind == realnode.Status && e.Text == "leader" {
		s.events <- e
	}
}

func (s *session) next() realnode.Event {
	select {
	case e := <-s.events:
		if e.Kind == realnode.Status {
			s.leader = e.Node
		}
		return e
	case <-time.After(time.Minute):
		panic("the cluster has been silent for a minute")
	}
}

// requests alternates between the three kinds of request, so that they meet the same conditions.
func (s *session) requests(r *measured.Recording) {
	request := func(op uint64) any {
		if op%3 == 0 {
			return consensus.Request{Op: op, Command: consensus.Put{Key: "x", Value: int64(op)}}
		}
		return probe{Op: op, Sync: op%3 == 2}
	}
	must(s.Embed(client, &sim.Client{
		Operations: 3 * samples, To: s.leader, Timeout: time.Second, Think: sim.Constant(5 * time.Millisecond),
		Request: request, Answer: consensus.Answered,
	}))
	for invoked := time.Duration(0); len(r.Commits) < samples; {
		e := s.next()
		switch v := e.Value.(type) {
		case sim.Invoke:
			invoked = e.At
		case sim.Return:
			list, took := []*[]time.Duration{&r.Commits, &r.RoundTrips, &r.Syncs}[v.Op%3], e.At-invoked
			if list == &r.Syncs {
				took = v.Output.(time.Duration)
			}
			*list = append(*list, took.Round(time.Microsecond))
		}
	}
}

func (s *session) election() time.Duration {
	time.Sleep(450*time.Millisecond + rand.N(75*time.Millisecond)) // 75 ms is the interval between heartbeats
	for len(s.events) > 0 {
		s.next()
	}
	old, killed := s.leader, time.Since(s.Epoch)
	s.Kill(old)
	took := s.next().At - killed
	must(s.Start(old))
	return took.Round(time.Microsecond)
}

// machine describes the hardware and its load, as far as Linux reveals them.
func machine(dir string) string {
	text := fmt.Sprintf("%s/%s, %s, %d cores", runtime.GOOS, runtime.GOARCH, runtime.Version(), runtime.NumCPU())
	cpu, _ := os.ReadFile("/proc/cpuinfo")
	if m := regexp.MustCompile(`model name\s*: (.*)`).FindSubmatch(cpu); m != nil {
		text += " of " + string(m[1])
	}
	if out, err := exec.Command("df", "--output=fstype", dir).Output(); err == nil {
		text += ", file system " + strings.TrimSpace(strings.TrimPrefix(string(out), "Type"))
	}
	if load, err := os.ReadFile("/proc/loadavg"); err == nil {
		text += ", load average " + strings.Fields(string(load))[0]
	}
	return text
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	sim.Messages(probe{})
	localcluster.ServeIfChild(newServer)
	if _, err := os.Stat(path); err != nil {
		log.Fatalf("%v: run this at the top of a clone", err)
	}
	s := &session{events: make(chan realnode.Event, 8*samples)}
	var err error
	s.Cluster, err = localcluster.Open(context.Background(), localcluster.Settings{Nodes: 3, Clients: 1}, s.report)
	must(err)
	defer s.Close()
	r := measured.Recording{Method: method}
	must(s.Start(0, 1, 2))
	s.next()
	s.requests(&r)
	for range elections {
		r.Elections = append(r.Elections, s.election())
	}
	r.Machine = machine(s.Dir)
	data, err := json.Marshal(r)
	must(err)
	must(atomicfile.Write(path, []byte(strings.ReplaceAll(string(data), `,"`, ",\n\"")+"\n"), 0o644))
	fmt.Println("Wrote", path, "on", r.Machine)
}
