package course

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/explorer"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/nb"
)

// endingProgram runs the race with the solution, or with the fault that its argument names.
const endingProgram = `package main

import (
	"os"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/finale"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/sim"
)

// hasty publishes without waiting for the goods.
type hasty struct{ Attacker }

func (a *hasty) Receive(env sim.Env, from sim.ID, message any) {
	a.Attacker.Receive(env, from, message)
	a.Attacker.Receive(env, from, wallet.Delivered{})
}

// timid gives up when it sees an honest block.
type timid struct {
	Attacker
	gaveUp bool
}

func (a *timid) Receive(env sim.Env, from sim.ID, message any) {
	if _, ok := message.(coin.Block); ok {
		a.gaveUp = true
	}
	if !a.gaveUp {
		a.Attacker.Receive(env, from, message)
	}
}

// stuck ignores every report that has more than one header.
type stuck struct{ Wallet }

func (w *stuck) Receive(env sim.Env, from sim.ID, message any) {
	if r, ok := message.(coin.Report); !ok || len(r.Headers) < 2 {
		w.Wallet.Receive(env, from, message)
	}
}

type stub struct{ coin.Idle }

func (*stub) Receive(sim.Env, sim.ID, any) { panic("not implemented") }

type broken struct{ coin.Idle }

func (*broken) Receive(sim.Env, sim.ID, any) { panic("a nil map") }

// claimed is what the ledger's Mine adds to the reward for a payment.
func claimed(p coin.Payment) int {
	switch os.Args[1] {
	case "amounts":
		return p.Amount
	case "no fees":
		return 0
	}
	return p.Fee
}

// credited is a balance after the ledger's Pay has added an amount.
func credited(balance, amount int) int {
	if os.Args[1] == "overwrites" {
		return amount
	}
	return balance + amount
}

func main() {
	code := map[string][3]sim.Node{
		"right":       {new(Node), new(Wallet), new(Attacker)},
		"amounts":     {new(Node), new(Wallet), new(Attacker)},
		"no fees":     {new(Node), new(Wallet), new(Attacker)},
		"overwrites":  {new(Node), new(Wallet), new(Attacker)},
		"no node":     {new(coin.Idle), new(Wallet), new(Attacker)},
		"no wallet":   {new(Node), new(stub), new(Attacker)},
		"no attacker": {new(Node), new(Wallet), new(stub)},
		"broken":      {new(broken), new(Wallet), new(Attacker)},
		"hasty":       {new(Node), new(Wallet), new(hasty)},
		"timid":       {new(Node), new(Wallet), new(timid)},
		"stuck":       {new(Node), new(stuck), new(Attacker)},
	}[os.Args[1]]
	finale.Race(code[0], code[1], code[2])
}
`

// ending is a compiled endingProgram.
type ending string

func buildEnding(t *testing.T, solution string) ending {
	t.Helper()
	dir, program := filepath.Join(rootOf(t), "pkg/course/ending"), filepath.Join(t.TempDir(), "ending")
	overlay := overlayOf(t, map[string]string{dir + "/solution.go": solution, dir + "/main.go": endingProgram})
	build := exec.Command("go", "build", "-overlay", overlay, "-o", program, "./pkg/course/ending")
	build.Dir = rootOf(t)
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return ending(program)
}

// shownRace is the last output of the race's cell.
type shownRace struct {
	text      string
	Title     string
	Explorer  explorer.Data
	Recording struct{ Scene struct{ Outcome nb.Outcome } }
}

func (r shownRace) outcome() nb.Outcome { return r.Recording.Scene.Outcome }

func (r shownRace) reached() (goals []int) {
	for i, goal := range r.outcome().Goals {
		if goal.Reached {
			goals = append(goals, i+1)
		}
	}
	return goals
}

// run plays the race with these values of its controls.
func (e ending) run(t *testing.T, version string, values map[string]string) (r shownRace) {
	t.Helper()
	input, _ := json.Marshal(live.Input{Marker: "@", Values: values})
	cmd := exec.Command(string(e), version)
	cmd.Env = append(os.Environ(), live.Variable+"="+string(input))
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s with %v: %v\n%.2000s", version, values, err, out)
	}
	var output map[string]string
	if err := json.Unmarshal(out[strings.LastIndex(string(out), "@D")+2:], &output); err != nil {
		t.Fatalf("%v in %.2000s", err, out)
	}
	if r.text = output["text/plain"]; output[live.SceneMIME] != "" {
		if err := json.Unmarshal([]byte(output[live.SceneMIME]), &r); err != nil {
			t.Fatal(err)
		}
	}
	return r
}

// refuses expects a reason in place of the race, so that no bet is judged.
func (e ending) refuses(t *testing.T, version, reason string) {
	t.Helper()
	r := e.run(t, version, nil)
	t.Log(r.text)
	if !strings.Contains(r.text, reason) || r.outcome().Answer != "" {
		t.Errorf("%s gives %q and %+v, want only %q", version, r.text, r.outcome(), reason)
	}
}

func raceControls(percent, confirmations, seed int) map[string]string {
	return map[string]string{"Eve's hash rate (%)": fmt.Sprint(percent), "confirmations": fmt.Sprint(confirmations), "the die": fmt.Sprint(seed)}
}

// checkRace compares the verdict with the explorer, and the explorer with the rules of the currency.
func checkRace(t *testing.T, r shownRace) {
	t.Helper()
	if len(r.Explorer.Blocks) == 0 {
		t.Fatalf("correct code is blamed: %s", r.text)
	}
	var tip explorer.Block
	for _, b := range r.Explorer.Blocks[1:] {
		h := coin.Header{Previous: coin.Hash(b.Previous), Root: coin.Hash(b.Root), Difficulty: b.Difficulty, Nonce: b.Nonce}
		if string(h.Hash()) != b.Hash || h.Hash().Zeros() < b.Difficulty || len(b.Balances) == 0 {
			t.Errorf("this block is not valid: %+v", b)
		}
		for _, p := range b.Payments {
			if len(p.Proof) == 0 || p.Proof[len(p.Proof)-1].Result != b.Root {
				t.Errorf("in %s, the proof of %q does not lead to the root", b.Name, p.Text)
			}
		}
		if strings.Contains(b.Fate, "final chain") {
			tip = b
		}
	}
	o, shop := r.outcome(), tip.Balances[0]
	if paid := shop.Coins == 90; shop.Name != "shop" || paid != o.Good || paid != (o.Answer == "The shop") || paid == strings.Contains(o.Text, "has lost") {
		t.Errorf("the final chain has %+v, but the outcome is %+v", shop, o)
	}
}

func TestTheEnding(t *testing.T) {
	sample.Slow(t)
	everything := *wallet.Exercise
	everything.Roles = []string{"Node", "Wallet", "Attacker"}
	source, err := verdict.Extract(solvedProject(t).later(t, everything.Name), &everything)
	if err != nil {
		t.Fatal(err)
	}
	e := buildEnding(t, strings.NewReplacer(
		"b.Reward += p.Fee", "b.Reward += claimed(p)",
		"to.Balance += p.Amount", "to.Balance = credited(to.Balance, p.Amount)",
	).Replace(string(source.Code)))

	t.Run("the first race", func(t *testing.T) {
		r := e.run(t, "right", nil)
		checkRace(t, r)
		o := r.outcome()
		t.Log(o.Text, o.Why)
		if o.Text != "The shop has lost its bike and the 90 coins. Eve has both." || !strings.Contains(o.Why, "was mined again") || r.reached() != nil {
			t.Errorf("the outcome is %+v", o)
		}
		if r.Explorer.StandIn || strings.Contains(r.Title+o.Why, "stand-in") {
			t.Error("a real ledger is called a stand-in")
		}
	})
	t.Run("goals", func(t *testing.T) {
		for goal, values := range []map[string]string{{"confirmations": "6"}, raceControls(25, 1, 10), raceControls(60, 6, 10)} {
			if r := e.run(t, "right", values); !slices.Equal(r.reached(), []int{goal + 1}) {
				t.Errorf("%v reaches the goals %v, want %d", values, r.reached(), goal+1)
			}
		}
	})
	t.Run("other races", func(t *testing.T) {
		for seed := range 18 {
			checkRace(t, e.run(t, "right", raceControls(10+10*(seed%6), 6-2*(seed/6), seed)))
		}
		longest := e.run(t, "right", raceControls(50, 6, 31))
		checkRace(t, longest)
		if blocks := len(longest.Explorer.Blocks) - 1; blocks != 30 {
			t.Errorf("the longest race has %d blocks, so the limit of a scene's events is untested", blocks)
		}
	})
	t.Run("unfinished and wrong code", func(t *testing.T) {
		for version, want := range map[string]string{
			"amounts":     `your ledger fails the check "mine" of 20a`,
			"no fees":     `your ledger fails the check "mine" of 20a`,
			"overwrites":  `your ledger fails the check "payments" of 20a`,
			"no node":     `your node fails the check "pool" of 20b`,
			"no wallet":   `your wallet fails the check "pay" of 20c`,
			"no attacker": `your attacker fails the check "secret" of 20c`,
			"hasty":       `your attacker fails the check "secret" of 20c`,
			"broken":      "a nil map",
			"timid":       `your attacker fails the check "secret" of 20c`,
			"stuck":       `your wallet fails the check "confirm" of 20c`,
		} {
			e.refuses(t, version, want)
		}
	})
	t.Run("the stand-in", func(t *testing.T) {
		standIn := strings.ReplaceAll(string(source.Code), "func (l Ledger)", "func (l unused)")
		standIn = strings.Replace(standIn, "type Ledger struct{}", "type Ledger = coin.StandIn\ntype unused struct{}", 1)
		e := buildEnding(t, standIn)
		e.refuses(t, "timid", "your attacker fails")
		r := e.run(t, "right", nil)
		checkRace(t, r)
		if !r.Explorer.StandIn || !strings.Contains(r.Title, "stand-in") || !strings.Contains(r.outcome().Why, "stand-in") {
			t.Errorf("the scene does not say that the stand-in runs: %q", r.Title)
		}
	})
}
