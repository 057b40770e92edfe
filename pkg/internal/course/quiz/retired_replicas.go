// These questions are retired, and kept only to grade the quizzes of d25d40fa. Do not change them; see retired.go.

package quiz

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// laggingHistory runs a writer and three readers against a primary with a backup that
// lags. The writer's two operations come first, followed by one read for each reader.
func laggingHistory(r *sim.Rand) []sim.Operation {
	const writer, primary, backup = 0, 4, 5
	type write struct{ Value int }
	type read struct{}
	type reply struct{ Value int }
	values := map[sim.ID]int{}
	written := 0
	world := script{
		start: func(env sim.Env) {
			if env.ID() == writer {
				env.SetTimer("begin", 0)
			} else if env.ID() < primary {
				env.SetTimer("begin", time.Duration(between(r, 10, 200))*ms)
			}
		},
		timer: func(env sim.Env, name string) {
			switch {
			case name != "begin":
				env.Send(backup, write{values[primary]})
			case env.ID() == writer:
				written++
				env.Output(sim.Invoke{Op: uint64(written), Input: check.Write{Value: written}})
				env.Send(primary, write{written})
			default:
				env.Output(sim.Invoke{Op: 1, Input: check.Read{}})
				env.Send(pick[sim.ID](r, primary, backup), read{})
			}
		},
		receive: func(env sim.Env, from sim.ID, message any) {
			switch m := message.(type) {
			case write:
				if values[env.ID()] = max(values[env.ID()], m.Value); env.ID() == primary {
					env.Send(from, reply{})
					env.SetTimer(fmt.Sprint("copy ", m.Value), time.Duration(between(r, 20, 120))*ms)
				}
			case read:
				env.Send(from, reply{values[env.ID()]})
			case reply:
				if env.ID() != writer {
					env.Output(sim.Return{Op: 1, Output: m.Value})
				} else if env.Output(sim.Return{Op: uint64(written)}); written == 1 {
					env.SetTimer("begin", 50*ms)
				}
			}
		},
	}.run(sim.Config{Nodes: 6, Seed: r.Uint64(), Link: sim.Link{Latency: sim.Uniform(15*ms, 40*ms)}}, time.Second)
	history := sim.Operations(world.Outputs())
	slices.SortStableFunc(history, func(a, b sim.Operation) int { return int(a.Client - b.Client) })
	return history
}

// linearizableHistory asks whether a history is linearizable, and if not, which read is at fault.
func linearizableHistory(r *sim.Rand) (Question, bool) {
	want := r.IntN(4) // the client at fault, or 0; drawn first so that all options are equally likely
	for {
		if q, ok := historyQuestion(laggingHistory(r)); ok && q.Right == want {
			return q, true
		}
	}
}

func historyQuestion(history []sim.Operation) (Question, bool) {
	linearizable := func(h []sim.Operation) check.Verdict { return check.Linearizable(check.Registers(0), h) }
	q := Question{Options: []string{"Yes, all three answers are possible."}, Simulated: true}
	var times []time.Duration
	var lines []string
	var culprits []int
	seen := map[any]bool{}
	for i, o := range history {
		times = append(times, o.Invoked, o.Returned)
		lines = append(lines, fmt.Sprintf("From %d to %d ms, %s.", o.Invoked/ms, o.Returned/ms, say(o)))
		if o.Client == 0 {
			continue
		}
		seen[o.Output] = true
		q.Options = append(q.Options, fmt.Sprintf("No, the answer that client %d got is impossible.", o.Client))
		if linearizable(slices.Delete(slices.Clone(history), i, i+1)).Passed() {
			culprits = append(culprits, i)
		}
	}
	if !wellSpaced(times, 6*ms) || len(seen) < 2 {
		return q, false
	}
	switch verdict := linearizable(history); {
	case verdict.Passed():
		q.Explanation = fmt.Sprintf("This order of moments fits the bars and explains every read: %s. "+
			"A read that overlaps a write may return either the old value or the new one.", inOrder(history, verdict.Order))
	case len(culprits) == 1:
		stale := history[culprits[0]]
		newer := stale.Output.(int) + 1
		if history[newer-1].Returned > stale.Invoked { // the explanation below would not apply
			return q, false
		}
		q.Right = int(stale.Client)
		q.Explanation = fmt.Sprintf("Client %d reads %d, although the write of %d had finished before that read began. No choice of moments can explain this answer. "+
			"It must have come from a second copy that was out of date. The other reads can be explained.", stale.Client, stale.Output, newer)
	default:
		return q, false
	}
	q.Text = "Four clients share one stored number, which is 0 at first. Each bar in the chart lasts from a request to its reply. " +
		"If there is only a single copy of the number, each request takes effect at some moment inside its bar, and a read returns the latest value written before that moment. " +
		"A system that always behaves like this is called linearizable, which is what CAP means by consistent.\n\n" +
		"For example, suppose that the number is 7 and somebody writes 8. A read whose bar overlaps that write may return 7 or 8, because either request may take effect first. " +
		"A read that begins after the write has ended must return 8.\n\n" +
		"Could the answers in the chart have come from a single copy?"
	q.Picture, q.Description = chart.History(chart.Spec{Title: "Two writes and three reads"}, spelledOut(history), check.Verdict{Offending: -1}), sentences(lines)
	return q, true
}

// spelledOut returns a history whose bars say "writes 1" and "reads 1" instead of the chart's abbreviations.
func spelledOut(history []sim.Operation) []sim.Operation {
	bars := slices.Clone(history)
	for i, o := range history {
		bars[i].Input, bars[i].Output = action(o), nil
	}
	return bars
}

func action(o sim.Operation) string {
	if w, ok := o.Input.(check.Write); ok {
		return fmt.Sprintf("writes %d", w.Value)
	}
	return fmt.Sprintf("reads %d", o.Output)
}

func say(o sim.Operation) string { return fmt.Sprintf("client %d %s", o.Client, action(o)) }

func inOrder(history []sim.Operation, order []int) string {
	var steps []string
	for _, i := range order {
		steps = append(steps, say(history[i]))
	}
	return strings.Join(steps, ", then ")
}

// divergingReplicas asks for the state of a replica that applies commands as they arrive.
func divergingReplicas(r *sim.Rand) (Question, bool) {
	const left, right, shop, bank = 0, 3, 1, 2
	first, deposit, fee := between(r, 5, 15)*10, between(r, 2, 9)*10, between(r, 1, 4)*5
	add, double, subtract := fmt.Sprintf("add %d", deposit), "double", fmt.Sprintf("subtract %d", fee)
	balances := map[sim.ID]int{left: first, right: first}
	orders, steps, times := map[sim.ID][]string{}, map[sim.ID][]int{}, map[sim.ID][]time.Duration{}
	world := script{
		start: func(env sim.Env) {
			switch env.ID() {
			case shop:
				env.SetTimer(add, 5*ms)
				env.SetTimer(subtract, 75*ms)
			case bank:
				env.SetTimer(double, 40*ms)
			}
		},
		timer: func(env sim.Env, command string) {
			env.Send(left, label{command})
			env.Send(right, label{command})
		},
		receive: func(env sim.Env, _ sim.ID, message any) {
			id, command := env.ID(), message.(label).Text
			balances[id] += map[string]int{add: deposit, double: balances[id], subtract: -fee}[command]
			orders[id], steps[id], times[id] = append(orders[id], command), append(steps[id], balances[id]), append(times[id], env.Now())
		},
	}.run(sim.Config{Nodes: 4, Names: []string{"replica 1", "Ann", "Ben", "replica 2"}, Seed: r.Uint64(), Record: sim.Everything,
		Link: sim.Link{Latency: sim.Uniform(20*ms, 100*ms)}}, 180*ms)
	if balances[left] == balances[right] || !wellSpaced(times[left], 15*ms) || !wellSpaced(times[right], 15*ms) || slices.Equal(orders[right], []string{add, double, subtract}) {
		return Question{}, false
	}
	return Question{
		Text: fmt.Sprintf("Two replicas each hold a balance of %d coins. Ann and Ben send their commands to both replicas, and each replica applies the commands in the order in which they arrive. %s\n\n"+
			"What is the balance at replica 2 at the end?", first, arrowheads),
		Picture:     diagram(world, "Three commands travel to two replicas"),
		Description: fmt.Sprintf("Replica 1 receives %s. Replica 2 receives %s.", strings.Join(orders[left], ", then "), strings.Join(orders[right], ", then ")),
		Value:       float64(balances[right]), Units: counted("coin"), Simulated: true,
		Explanation: fmt.Sprintf("Replica 2 applies %s, so its balance goes from %d to %s. Replica 1 gets the same commands in another order and ends with %d. "+
			"State machine replication therefore needs atomic broadcast, which delivers the same commands to every replica in the same order. A blockchain provides that order.",
			strings.Join(orders[right], ", then "), first, enumerate(steps[right]), balances[left]),
	}, true
}
