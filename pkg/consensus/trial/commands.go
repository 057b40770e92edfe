package trial

import (
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Registers is a Service.Command that reads and writes the keys x and y. Every write has a
// unique value. Applying a write twice in a row changes nothing, so use Mixed to detect
// that bug.
func Registers(client int, op uint64) any {
	key := []string{"x", "y"}[(client+int(op)/2)%2]
	if (uint64(client)+op)%2 == 0 {
		return consensus.Get{Key: key}
	}
	return consensus.Put{Key: key, Value: int64(client+1)*1000 + int64(op)}
}

// Mixed is a Service.Command that reads and writes the key x, and reads and adds to the
// key y. If an Add is applied twice, every later read of y reveals it.
func Mixed(client int, op uint64) any {
	command := Registers(client, op)
	if put, ok := command.(consensus.Put); ok && put.Key == "y" {
		return consensus.Add{Key: put.Key, Amount: put.Value}
	}
	return command
}

// seeded returns the service with the commands that its Workload, if any, has for a seed.
func (s Service) seeded(seed uint64) Service {
	if workload := s.Workload; workload != nil {
		s.Command = func(client int, op uint64) any { return workload(seed, client, op) }
	}
	return s
}

const seedLabel = " with seed "

// label adds the seed of a Workload to a sim.Config.Workload, since Story may change the run's own seed.
func (s *Service) label(workload string, seed uint64) string {
	if s.Workload == nil {
		return workload
	}
	return fmt.Sprint(workload, seedLabel, seed)
}

// workloadSeed returns the seed that label has added, or else that of the run.
func workloadSeed(c sim.Config) (seed uint64) {
	_, text, _ := strings.Cut(c.Workload, seedLabel)
	if _, err := fmt.Sscanf(text, "%d", &seed); err != nil {
		return c.Seed
	}
	return seed
}

// linearizable judges the state machine as its clients saw it.
func (s Service) linearizable(operations []sim.Operation) check.Verdict {
	history := make([]sim.Operation, len(operations))
	model := check.Registers(int64(0))
	for i, o := range operations {
		o.Input = o.Input.(consensus.Request).Command
		if s.Model.Apply != nil {
			history[i] = o
			continue
		}
		if v, ok := o.Output.(consensus.Value); ok {
			o.Output = v.Value
		}
		switch c := o.Input.(type) {
		case consensus.Put:
			o.Input, o.Output = check.Write{Key: c.Key, Value: c.Value}, nil
		case consensus.Get:
			o.Input = check.Read{Key: c.Key}
		case consensus.Add:
			model = numbers()
		default:
			return check.Verdict{Property: "linearizability", Outcome: check.Unknown, Offending: -1,
				Reason: fmt.Sprintf("A client's command is a %T, which a store does not know: set Clients.Model to say what it answers, or in package trial, set Service.Model.", c)}
		}
		history[i] = o
	}
	if s.Model.Apply != nil {
		model = s.Model
	}
	return check.Linearizable(model, history)
}

// numbers are registers that can be added to.
func numbers() check.Model {
	registers := check.Registers(int64(0))
	return check.Model{
		Initial: registers.Initial,
		Reads:   registers.Reads,
		Apply: func(state, input any) (next, output any) {
			if add, ok := input.(consensus.Add); ok {
				sum := state.(int64) + add.Amount
				return sum, sum
			}
			return registers.Apply(state, input)
		},
		Key: func(input any) string {
			if add, ok := input.(consensus.Add); ok {
				return add.Key
			}
			return registers.Key(input)
		},
	}
}
