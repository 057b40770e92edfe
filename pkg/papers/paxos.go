package papers

import "github.com/faultline-go/faultline/pkg/experiment"

// paxosSteps counts what a command costs when nothing fails. The client of a
// stable leader waits for 4 delays (to the leader, to the acceptors, back to the
// leader, back to the client), or 6 if the command needs its own phase 1. Each
// phase takes one message to every other server and one back.
func paxosSteps() *Row {
	row := &Row{ID: "paxos-steps", Source: Arithmetic, Paper: "Lamport 2001; Ongaro and Ousterhout 2014", Place: "4 delays and 2(n−1) messages in steady state; 4(n−1) messages with phase 1"}
	for _, n := range []int{3, 5, 7} {
		phase := float64(2 * (n - 1)) // messages
		for _, protocol := range []string{"multi-paxos", "raft"} {
			figures := []Figure{
				exact("delays", 4, "delays per command, %s, n = %d", protocol, n),
				exact("messages", phase, "messages per command, %s, n = %d", protocol, n),
			}
			if protocol == "multi-paxos" {
				figures = append(figures, exact("first_messages", 2*phase, "messages with phase 1, multi-paxos, n = %d", n))
			}
			row.run("paxos", experiment.Set{"protocol": protocol, "nodes": n, "delay": 7}, 20, 100, figures...)
		}
		row.run("paxos", experiment.Set{"protocol": "paxos", "nodes": n, "delay": 7}, 20, 100,
			exact("messages", 2*phase, "messages with phase 1, paxos, n = %d", n),
			exact("delays", 6, "delays with phase 1, paxos, n = %d", n))
	}
	return row
}

// fastPaxos has two proposals, and each acceptor is equally likely to hear
// either one first. They collide unless a fast quorum hears the same one first.
func fastPaxos() *Row {
	row := &Row{ID: "fast-paxos", Source: Arithmetic, Paper: "Lamport 2006", Place: "§3.1: fast quorums; two simultaneous proposals can collide"}
	for _, c := range []struct {
		n                int
		quorum, collided float64
	}{{4, 3, .375}, {5, 4, .625}} {
		row.run("fast-paxos", experiment.Set{"nodes": c.n}, 12_000, 100_000,
			exact("quorum", c.quorum, "fast quorum, N = %d", c.n).from(Theorem),
			average("collided", c.collided, proportion(1), "collided, N = %d", c.n))
	}
	return row
}

// pbft counts the cost of a request in the normal case (Figure 1 of the paper):
// request, pre-prepare, prepare, commit and reply. The primary's n − 1
// pre-prepares, the backups' (n − 1)² prepares and the n(n − 1) commits add up
// to 2n(n − 1).
func pbft() *Row {
	row := &Row{ID: "pbft", Source: Arithmetic, Paper: "Castro and Liskov 1999", Place: "§4.2, the normal case: 5 delays, 2n(n−1) messages"}
	for _, n := range []int{4, 7, 10, 13} {
		row.run("pbft", experiment.Set{"nodes": n, "delay": 7}, 5, 100,
			exact("delays", 5, "delays from client to client, n = %d", n),
			exact("messages", float64(2*n*(n-1)), "messages per request, n = %d", n))
	}
	return row
}
