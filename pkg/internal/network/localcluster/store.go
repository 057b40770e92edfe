package localcluster

import (
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/network/realnode"
	"github.com/faultline-go/faultline/pkg/sim"
)

// useStore acts as a client of a consensus.Store. It tries the servers in turn, always with
// the same operation number, so the command takes effect at most once.
func (c *console) useStore(verb string, args []string) error {
	const attempts, timeout = 20, 500 * time.Millisecond
	command, err := storeCommand(verb, args)
	if err != nil {
		return err
	}
	// The numbers must also increase when a cluster is started again from its folder.
	c.op = max(c.op+1, uint64(max(0, time.Since(c.Epoch).Microseconds())))
	isReply := func(e realnode.Event) bool {
		op, _, ok := consensus.Answered(e.Value)
		return ok && op == c.op
	}
	for i := range attempts {
		if c.Request(sim.ID(i%c.Nodes), consensus.Request{Op: c.op, Command: command}) != nil {
			continue // that server is down, paused or elsewhere
		}
		if e, ok := c.await(timeout, isReply); ok {
			c.printf("%s %s: %s\n", verb, args[0], sim.Show(e.Value.(consensus.Reply).Answer))
			return nil
		}
	}
	return errors.New("no server answered, so the command may or may not take effect: type status to see whether a majority is running and connected")
}

func storeCommand(verb string, args []string) (any, error) {
	if verb == "get" {
		if len(args) != 1 {
			return nil, errors.New("get needs one key, as in: get x")
		}
		return consensus.Get{Key: args[0]}, nil
	}
	if len(args) == 2 {
		n, err := strconv.ParseInt(args[1], 10, 64)
		if err == nil && verb == "put" {
			return consensus.Put{Key: args[0], Value: n}, nil
		}
		if err == nil {
			return consensus.Add{Key: args[0], Amount: n}, nil
		}
	}
	return nil, fmt.Errorf("%s needs a key and a whole number, as in: %[1]s x 5", verb)
}
