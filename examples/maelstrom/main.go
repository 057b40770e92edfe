// Maelstrom is a node for the Maelstrom test harness. It serves the lin-kv workload with
// Raft or, if its argument is "broadcast", the broadcast workload by flooding.
package main

import (
	"log"
	"os"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/broadcast"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/realnet"
	"github.com/faultline-go/faultline/pkg/sim"
)

// latency is the highest delay of a message that the timeouts allow for. The environment
// variable LATENCY, such as 1s, changes it.
var latency = 200 * time.Millisecond

type server struct{ *consensus.Server }

// Timeout tells LinKV to wait for as long as Maelstrom's client does.
func (server) Timeout() time.Duration { return 10 * latency }

func newServer(machine consensus.Machine) sim.Node {
	return server{consensus.NewServer(machine, true, func(app consensus.ReadApplication) consensus.Log {
		// An election needs a round trip, and the winner's first heartbeat must arrive too.
		return raft.New(raft.Config{ElectionMin: max(150*time.Millisecond, 5*latency)}, app)
	})}
}

// Rumour passes a value on, and Ack confirms it.
type (
	Rumour struct{ Value string }
	Ack    struct{ Value string }
)

// Flood retransmits each new value to its peers until they acknowledge it, so that values
// also spread after a partition. Each value has a timer, whose name is the value.
type Flood struct{ waiting map[string][]sim.ID }

func (f *Flood) Start(sim.Env) { f.waiting = map[string][]sim.ID{} }

func (f *Flood) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case broadcast.Say:
		f.learn(env, from, m.Value)
	case Rumour:
		env.Send(from, Ack(m))
		f.learn(env, from, m.Value)
	case Ack:
		f.waiting[m.Value] = without(f.waiting[m.Value], from)
	}
}

func (f *Flood) learn(env sim.Env, from sim.ID, value string) {
	if _, known := f.waiting[value]; !known {
		f.waiting[value] = without(env.Peers(), from)
		env.Output(broadcast.Delivered{Value: value})
		f.Timer(env, value)
	}
}

func (f *Flood) Timer(env sim.Env, value string) {
	for _, peer := range f.waiting[value] {
		env.Send(peer, Rumour{value})
		env.SetTimer(value, 300*time.Millisecond)
	}
}

func without(ids []sim.ID, id sim.ID) []sim.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(other sim.ID) bool { return other == id })
}

func main() {
	sim.Messages(Rumour{}, Ack{})
	var err error
	if text := os.Getenv("LATENCY"); text != "" {
		if latency, err = time.ParseDuration(text); err != nil {
			log.Fatalf("LATENCY is %q: give a time such as 500ms", text)
		}
	}
	switch args := os.Args[1:]; {
	case len(args) == 0 || args[0] == "lin-kv":
		err = realnet.LinKV(os.Stdin, os.Stdout, newServer)
	case args[0] == "broadcast":
		err = realnet.Broadcast(os.Stdin, os.Stdout, func(sim.ID) sim.Node { return new(Flood) })
	default:
		log.Fatalf("there is no workload %q here: choose lin-kv or broadcast", args[0])
	}
	if err != nil {
		log.Fatal(err)
	}
}
