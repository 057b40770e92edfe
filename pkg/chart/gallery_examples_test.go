package chart

import (
	"fmt"
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// gallery are examples of the kinds of pictures beside charts and diagrams.
func gallery() map[string]*Picture {
	return map[string]*Picture{
		"distributions": latencies(),
		"hash-chain":    editedChain(),
		"merkle-proof":  MerkleProof(Spec{Title: "A proof for the third of five payments"}, fivePayments()),
		"heatmap": HeatMap(Spec{
			Title: "The farther apart, the longer the round trip",
			X:     Axis{Label: "to"}, Y: Axis{Label: "from"}, Note: "Seed 42; medians of 100 round trips.",
		}, trips(6)),
		"heatmap-large": HeatMap(Spec{Title: "Loss and delay together", X: Axis{Label: "loss", Unit: "%"}, Y: Axis{Label: "delay", Unit: "ms"}}, waves(40, 60)),
		"states":        States(Spec{Title: "Two elections in three seconds: the second follows a crash"}, reigns(), Moment{1200 * ms, "leader crashes"}, Moment{2500 * ms, "n2 is back"}),
		"states-crowd":  States(Spec{Title: "Many changes"}, restless(5, 400)),
		"cap": CAPPlane(Spec{Title: "A partition costs the first store answers, the second only freshness", Note: "Made-up figures."},
			Service{"linearizable store", Answering{8, 40, 0.999, 0.995, 1}, Answering{9, 2000, 0.6, 0.55, 0.65}},
			Service{"local copies", Answering{1.2, 5, 1, 0.99, 1}, Answering{1.2, 6, 1, 0.99, 1}},
			Service{"quorum of all", Answering{20, 90, 0.98, 0, 0}, Answering{2000, 2000, 0, 0, 0}}),
		"quorums": Quorums(Spec{Title: "Two majorities of five always meet"}, names5(5), []int{1}, Quorum{"Q1", []int{0, 1, 2}}, Quorum{"Q2", []int{2, 3, 4}}),
		"quorums-large": Quorums(Spec{Title: "Three quorums of thirteen"}, names5(13), []int{3, 4}, Quorum{"A", []int{0, 2, 4, 6, 8, 10, 12}}, Quorum{"B", []int{0, 1, 2, 3, 4, 5, 6}},
			Quorum{"C", []int{7, 8, 9, 10, 11, 12, 0}}),
		"quorums-disjoint": Quorums(Spec{Title: "Quorums of two among four need not meet"}, []string{"Amsterdam", "Berlin", "Copenhagen", "Dublin"}, nil, Quorum{"", []int{0, 1}}, Quorum{"", []int{2, 3}}),
		"topology":         Topology(Spec{Title: "A partition cuts six of ten links"}, network(sim.Complete, 5, 0)),
		"topology-regular": Topology(Spec{Title: "Twenty nodes with three random neighbours each"}, network(sim.RandomRegular, 20, 3)),
		"topology-world":   Topology(Spec{Title: "A small world"}, network(sim.SmallWorld, 60, 4)),
		"topology-grid":    Topology(Spec{Title: "A grid"}, network(sim.Grid, 24, 8)),
		"topology-weights": Topology(Spec{Title: "The way across the ocean takes the most time"}, Network{
			Nodes: []string{"Oslo", "Paris", "Lima", "Tokyo"}, Unit: "ms", Spread: true,
			Links: []Wire{{0, 1, 20}, {1, 2, 110}, {2, 3, 160}, {0, 2, 120}, {0, 3, 140}}}),
		"logs":      Logs(Spec{Title: "Two followers have entries that the new leader will overwrite"}, figureLogs()...),
		"logs-long": Logs(Spec{Title: "A long log"}, longLogs()...),
		"logs-broken": Logs(Spec{Title: "Two replicas have committed different entries at index 3"},
			Log{Name: "a", Entries: []LogEntry{{1, "x=1", false}, {1, "y=2", false}, {2, "x=3", false}}, Committed: 3, Applied: 3},
			Log{Name: "b", Entries: []LogEntry{{1, "x=1", false}, {1, "y=2", true}, {3, "z=9", false}}, Committed: 3, Applied: 1}),
		"history-holds":    History(Spec{Title: "A write that was never answered took effect after all"}, quarrel(false), check.Linearizable(check.Registers(0), quarrel(false))),
		"history-violated": History(Spec{Title: "Once the new value was read, the old one came back", Note: "Made-up times."}, quarrel(true), check.Linearizable(check.Registers(0), quarrel(true))),
		"history-crowd":    History(Spec{Title: "Many operations on two registers"}, busyClients(10, 12), check.Verdict{Property: "nothing", Reason: "It was not looked at."}),
		"forks":            ForkTree(Spec{Title: "A branch of two replaces one block"}, Forks{Blocks: chain(12, 5)}),
		"forks-time":       ForkTree(Spec{Title: "Blocks by time"}, Forks{Blocks: chain(24, 6), ByTime: true}),
		"forks-long":       ForkTree(Spec{Title: "Of 3000 blocks few are beside the chain"}, Forks{Blocks: chain(3000, 150)}),
	}
}

func names5(n int) (list []string) {
	for i := range n {
		list = append(list, fmt.Sprintf("n%d", i))
	}
	return list
}

func reigns() []StateSpan {
	span := func(name, state string, from, to int) StateSpan {
		return StateSpan{name, state, time.Duration(from) * ms, time.Duration(to) * ms}
	}
	return []StateSpan{
		span("n0", "follower", 0, 160), span("n0", "candidate", 160, 210), span("n0", "leader", 210, 1200), span("n0", "down", 1200, 2500), span("n0", "follower", 2500, 3000),
		span("n1", "follower", 0, 1400), span("n1", "candidate", 1400, 1480), span("n1", "leader", 1480, 3000),
		span("n2", "follower", 0, 1350), span("n2", "candidate", 1350, 1500), span("n2", "follower", 1500, 3000),
	}
}

func restless(names, each int) (list []StateSpan) {
	states := []string{"follower", "candidate", "leader", "lost", "waiting"}
	for i := range names {
		for k := range each {
			from := time.Duration(k*k+i) * ms
			list = append(list, StateSpan{fmt.Sprintf("node %d", i), states[(i+k*k/3)%5], from, from + time.Duration(2*k+1)*ms})
		}
	}
	return list
}

func network(kind sim.GraphKind, nodes, size int) Network {
	c := sim.Config{Nodes: nodes, Seed: 3, Graph: sim.Graph{Kind: kind, Size: size}, Faults: []sim.Fault{
		sim.Partition(ms, sim.Group{0, 1}, sim.Group{2, 3, 4}), sim.Crash(2*ms, 4), sim.Crash(ms, 3), sim.Restart(2*ms, 3)}}
	if kind == sim.SmallWorld {
		c.Graph.Chance = 0.1
	}
	return NetworkOf(c, 5*ms)
}

func entries(terms ...int) (list []LogEntry) {
	for i, t := range terms {
		list = append(list, LogEntry{Term: t, Command: fmt.Sprintf("%c=%d", 'x'+rune(i%3), i*t)})
	}
	return list
}

func figureLogs() []Log {
	return []Log{
		{Name: "a", Role: "leader", Entries: entries(1, 1, 1, 4, 4, 5, 5, 6, 6, 6), Committed: 9, Applied: 9},
		{Name: "b", Role: "follower", Entries: entries(1, 1, 1, 4, 4, 5, 5, 6, 6), Committed: 8, Applied: 7},
		{Name: "c", Role: "follower", Entries: entries(1, 1, 1, 4), Committed: 4, Applied: 4},
		{Name: "d", Role: "follower", Entries: entries(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6), Committed: 8, Applied: 8},
		{Name: "e", Role: "follower", Entries: entries(1, 1, 1, 4, 4, 4, 4), Committed: 5, Applied: 5},
		{Name: "f", Role: "down", Entries: entries(1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3), Committed: 3, Applied: 3},
	}
}

func longLogs() []Log {
	var terms []int
	for i := range 240 {
		terms = append(terms, 1+i/40)
	}
	return []Log{{Name: "server-1", Role: "leader", Entries: entries(terms...), Committed: 236, Applied: 230},
		{Name: "server-2", Role: "follower", Entries: entries(terms[:237]...), Committed: 232, Applied: 232},
		{Name: "server-3", Role: "follower", First: 100, Entries: entries(terms...)[99:230], Committed: 229, Applied: 229}}
}

// chain is a chain with a fork at every k-th block, each longer than the last.
func chain(n, every int) []Block {
	blocks := []Block{{ID: "g"}}
	miners := []string{"ann", "bob", "cho"}
	add := func(parent string, id string, at int) string {
		blocks = append(blocks, Block{ID: id, Parent: parent, At: time.Duration(at) * time.Second, Miner: miners[(len(blocks)*len(blocks)/2)%3]})
		return id
	}
	last, forks := "g", 0
	for i := 1; i < n; i++ {
		if i%every == 0 {
			forks++
			side := last
			for k := range 1 + forks%3 {
				side = add(side, fmt.Sprintf("%d%c", i+k, 'a'+rune(k)), 10*i+10*k-3)
			}
			if forks%2 == 0 {
				add(last, fmt.Sprintf("%dx", i), 10*i-1)
			}
		}
		last = add(last, fmt.Sprint(i), 10*i)
	}
	return blocks
}

// trips is a matrix of round trips between cities.
func trips(n int) Matrix {
	cities := []string{"Oslo", "Paris", "Lima", "New York", "Tokyo", "Sydney"}[:n]
	m := Matrix{Rows: cities, Columns: cities, Scale: Axis{Label: "round trip", Unit: "ms"}}
	for i := range n {
		var row []float64
		for k := range n {
			v := 12 + 47*math.Abs(float64(i-k)) + 1.5*float64((i*7+k*3)%10)
			if i == k {
				v = math.NaN()
			}
			row = append(row, v)
		}
		m.Values = append(m.Values, row)
	}
	return m
}

func waves(rows, columns int) Matrix {
	m := Matrix{Scale: Axis{Label: "time to agree", Unit: "s", Log: true}}
	for i := range rows {
		m.Rows = append(m.Rows, fmt.Sprint(i*5))
		var row []float64
		for k := range columns {
			row = append(row, math.Exp(4*math.Sin(float64(i)/9)*math.Cos(float64(k)/13)))
		}
		m.Values = append(m.Values, row)
	}
	for k := range columns {
		m.Columns = append(m.Columns, fmt.Sprint(k))
	}
	return m
}
