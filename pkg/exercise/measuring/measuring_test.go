package measuring

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
)

func TestAMachineSleepsByItsOwnClock(t *testing.T) {
	for serial := range 50 {
		m := NewMachine(serial)
		clock, reference := m.Clock(), m.Reference()
		m.Sleep(10_000)
		if counted := m.Clock() - clock; math.Abs(counted-10_000) > 1e-6 {
			t.Errorf("machine %d counted %v seconds in a sleep of 10000", serial, counted)
		}
		if elapsed := m.Reference() - reference; math.Abs(elapsed-10_000) < 0.04 {
			t.Errorf("machine %d slept for %v true seconds, so its drift is below 5 ppm", serial, elapsed)
		}
	}
}

func TestDeliveryAgreesWithTheory(t *testing.T) {
	for _, n := range []Network{{Loss: 0.3, Attempts: 1}, {Loss: 0.7, Attempts: 3}} {
		delivered := 0
		for seed := range 1000 {
			delivered += Transfer(n, seed).Delivered
		}
		got, want := float64(delivered)/(1000*messagesPerRun), 1-math.Pow(n.Loss, float64(n.Attempts))
		if math.Abs(got-want) > 0.02 {
			t.Errorf("%+v delivers %v of the messages, want %v", n, got, want)
		}
	}
}

// Step 3 promises that every request finishes without loss, and step 4 needs some that do not.
func TestRequestsFinishUnlessMessagesAreLost(t *testing.T) {
	for _, algorithm := range []string{"raft", "pbft"} {
		for _, loss := range []float64{0, 0.4, 1} {
			var requests []Request
			for seed := 1; seed <= 4; seed++ {
				requests = append(requests, Benchmark(Setup{Algorithm: algorithm, Loss: loss}, seed)...)
			}
			if unfinished := slices.Contains(requests, Request{}); len(requests) != 4*requestsPerRun || unfinished != (loss > 0) {
				t.Errorf("%s at a loss of %v gives %v", algorithm, loss, requests)
			}
		}
	}
}

func TestBadArgumentsAreExplained(t *testing.T) {
	for want, call := range map[string]func(){
		`choose "raft" or "pbft"`:   func() { Benchmark(Setup{Algorithm: "Raft"}, 1) },
		"the experiment cannot run": func() { Transfer(Network{Loss: 30, Attempts: 1}, 1) },
		"give a number of seconds":  func() { NewMachine(1).Sleep(3.6e12) },
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("the panic is %q, want one with %q", got, want)
				}
			}()
			call()
		}()
	}
}
