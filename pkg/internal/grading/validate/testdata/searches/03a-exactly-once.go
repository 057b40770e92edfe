// Refutes: answerfirst keepsonline nocancel

package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/exactlyonce"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Client that also outputs when it begins and ends to handle a message, and when it sends.
type observed struct{ Client }

type (
	began struct{ Deposit int64 } // 0 for a reply
	ended struct{}
	sent  struct{}
)

type observer struct{ sim.Env }

func (o observer) Send(to sim.ID, message any) {
	o.Env.Send(to, message)
	o.Output(sent{})
}

func (o *observed) Timer(env sim.Env, name string) { o.Client.Timer(observer{env}, name) }

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	deposit, _ := message.(exactlyonce.Deposit)
	env.Output(began{deposit.Amount})
	o.Client.Receive(observer{env}, from, message)
	env.Output(ended{})
}

// counts holds a number of deposits for each process and amount.
type counts [3][3]int

// audit returns the first broken promise, and whether all deposits are done. The text promises
// nothing once a client has crashed in the middle of an event.
func audit(s simtest.State) (finished bool, err error) {
	disk := s.Disk(exactlyonce.Bank)
	_, end := disk.Bounds(exactlyonce.Ledger)
	ledger, reported := make([]exactlyonce.Entry, end), make([]bool, end)
	var given, credited, done counts
	for i := range ledger {
		disk.At(exactlyonce.Ledger, i, &ledger[i])
		credited[ledger[i].Client][ledger[i].Amount]++
	}
	unfinished, lastDone := 0, time.Duration(0)
	for _, out := range s.Outputs() {
		switch v := out.Value.(type) {
		case began:
			unfinished++
			if v.Deposit > 0 {
				given[out.Node][v.Deposit]++
			}
		case ended:
			unfinished--
		case sent:
			if done == given && out.At > lastDone+3*time.Second {
				err = errors.New("a client sends although all deposits are done")
			}
		case exactlyonce.Done:
			if i := v.Receipt; i >= end || reported[i] || ledger[i].Client != out.Node || ledger[i].Amount != v.Amount {
				err = fmt.Errorf("%+v has no entry of its own", v)
				continue
			}
			reported[v.Receipt], lastDone = true, out.At
			done[out.Node][v.Amount]++
		}
	}
	for _, e := range ledger {
		if credited[e.Client][e.Amount] > given[e.Client][e.Amount] {
			err = fmt.Errorf("the ledger has more entries like %+v than there were deposits", e)
		}
	}
	if unfinished > 0 {
		return true, nil
	}
	return done == given, err
}

func attacks() []attack {
	var requests []sim.Request
	for i := range 16 { // four bursts
		at := time.Duration(i/4*400+i%4*5) * time.Millisecond
		deposit := exactlyonce.Deposit{Amount: int64(1 + i%5%2)}
		requests = append(requests, sim.Request{When: sim.When{At: at}, To: sim.ID(1 + i%3%2), Message: deposit})
	}
	all := simtest.Spec{
		Nodes: 3,
		New: func(id sim.ID) sim.Node {
			if id == exactlyonce.Bank {
				return new(Server)
			}
			return new(observed)
		},
		Requests: requests,
		Latency:  sim.Uniform(5*time.Millisecond, 60*time.Millisecond),
		Faults:   simtest.Faults{Crashes: 4, Partitions: 2, Loss: 0.3, Duplication: 0.5, Reordering: 0.3},
		Invariant: func(s simtest.State) error {
			_, err := audit(s)
			return err
		},
		Eventually: func(s simtest.State) error {
			if finished, _ := audit(s); !finished {
				return errors.New("a deposit is not done")
			}
			return nil
		},
		Duration: 2 * time.Second,
	}
	bank := all
	bank.Faults.Exempt = sim.Group{1, 2}
	quiet := all
	quiet.Duration, quiet.Runs = 10*time.Second, 100
	return []attack{{"all crash", all}, {"the bank crashes", bank}, {"quiet", quiet}}
}
