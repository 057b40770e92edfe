package course

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func readNotebook(t *testing.T, folder, name string) *notebook.Notebook {
	t.Helper()
	n, err := notebook.Read(filepath.Join("..", "..", folder, name+".ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// The ungraded cells of 20c keep their promises, with a real ledger and with the stand-in.
func TestTheProjectRunsTogether(t *testing.T) {
	sample.Slow(t)
	everything := *wallet.Exercise
	everything.Roles = []string{"Node", "Wallet", "Attacker"}
	source, err := verdict.Extract(solvedProject(t).later(t, everything.Name), &everything)
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(rootOf(t), "pkg/course/together")
	for ledger, code := range map[string]string{
		"real":     string(source.Code),
		"stand-in": strings.Replace(strings.ReplaceAll(string(source.Code), "func (l Ledger)", "func (l unused)"), "type Ledger struct{}", "type Ledger = coin.StandIn\ntype unused struct{}", 1),
	} {
		if out := runOverlay(t, "./pkg/course/together", map[string]string{dir + "/solution.go": code, dir + "/main.go": together}); string(out) != "done\n" {
			t.Errorf("with the %s ledger: %s", ledger, out)
		}
	}
}

const together = `package main

import (
	"fmt"
	"math"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/director"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin/launch"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/sim"
)

func main() {
	const races = 1000
	for _, z := range []int{1, 4} {
		won := 0.0
		for seed := range uint64(races) {
			if wallet.Race(new(Node), new(Attacker), .3, z, seed) {
				won++
			}
		}
		if p := nakamoto.DoubleSpend(.3, z, nakamoto.Tie); math.Abs(won/races-p) > 3*math.Sqrt(p*(1-p)/races) {
			fmt.Println("at", z, "confirmations, the attacker wins", won/races, "of its races instead of", p)
		}
	}
	for seed := range uint64(5) {
		doubleSpend(seed)
	}
	fmt.Println("done")
}

// doubleSpend solves the cluster at the end of the released 20c, with a crash of each kind of process.
func doubleSpend(seed uint64) {
	s := director.Open(sim.Config{Nodes: 3, Clients: 2, Seed: seed, Link: sim.Link{Latency: sim.Constant(200 * time.Millisecond)}}, func(id sim.ID) sim.Node {
		if id >= 3 {
			return launch.Owner([]string{"Ann", "shop"}[id-3], exercise.Live(new(Wallet)))
		}
		return launch.Miner(exercise.Live(new(Node)), []launch.HashRate{12, 8, 4}[id])
	})
	do := func(id sim.ID, requests ...any) {
		for _, r := range requests {
			s.Request(id, r)
			s.Run(300 * time.Millisecond)
		}
	}
	ann, block := launch.Pay{From: "Ann", To: "shop", Amount: 10}, launch.MineNow{}
	if launch.Paid(s.World) {
		fmt.Println("seed", seed, "finds the shop paid before any payment")
	}
	do(3, ann)
	s.Crash(3)
	s.Restart(3)
	s.Run(time.Second)
	do(3, ann)
	s.Apply(sim.Partition(0, sim.Group{2, 4}, sim.Group{0, 1, 3}))
	do(0, launch.Pay{From: "Eve", To: "Ben", Amount: 90})
	do(2, launch.Pay{From: "Eve", To: "shop", Amount: 90}, block, block)
	s.Run(2 * time.Second)
	s.Crash(2)
	s.Restart(2)
	do(0, block, block, block, block, block)
	s.Heal()
	s.Run(10 * time.Second)
	if !launch.Paid(s.World) || launch.Conserved(s.World) != nil {
		fmt.Println("seed", seed, "misses a goal, or breaks the property:", launch.Conserved(s.World))
	}
	for id := range sim.ID(3) {
		if caption := launch.Caption(s.World, id); caption[:12] != "shop has 20 " {
			fmt.Println("seed", seed, "ends with", caption)
		}
	}
}
`
