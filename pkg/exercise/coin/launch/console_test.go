package launch

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestCommands(t *testing.T) {
	for line, want := range map[string]string{
		"pay eve SHOP 5":                   "0 {Eve shop 5}",
		"pay n1 Ben 5 AT n2":               "2 {n1 Ben 5}",
		"pay Ann Ben 5":                    "3 {Ann Ben 5}",
		"balance ann n0":                   "0 {[Ann n0]}1 {[Ann n0]}2 {[Ann n0]}",
		"pay Ann Ben 5 at 1":               `leave out "at"`,
		"pay Eve Bob 5":                    `nobody is called "Bob": choose from Ann, Ben, Eve, shop, n0, n1, n2`,
		"balance n3":                       `nobody is called "n3"`,
		"pay Eve Ben 1.5":                  "not an amount",
		"pay Eve Ben -5":                   "not an amount",
		"pay Eve Ben 99999999999999999999": "too large",
		"pay Ann 10 shop":                  "the amount comes after the receiver",
		"pay Eve Ben 5 at 3":               "from 0 to 2",
		"chain 30":                         "0 {30}1 {30}2 {30}",
		"chain 0":                          "as in: chain 30",
		"chain shop":                       "as in: chain 30",
		"pay Eve 5":                        "as in: pay Ann shop 10",
	} {
		words := strings.Fields(line)
		requests, err := new(miner).Commands().Parse(words[0], words[1:], 3, 2)
		got := ""
		for _, r := range requests {
			got += fmt.Sprint(int(r.To), " ", r.Message)
		}
		if err == nil && got != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the result is %q (%v), want %q", line, got, err, want)
		}
	}
}

func TestChainsAreMerged(t *testing.T) {
	block := func(height int, miner string, payments ...coin.Payment) Mined {
		header := coin.Header{Root: coin.Hash(miner), Nonce: height}
		return Mined{coin.Block{Header: header, Miner: addressOf(miner), Payments: payments}, height}
	}
	purchase := coin.Payment{From: coin.Eve, To: coin.Shop, Amount: 90}
	cutOff, shared, left, right := block(1, "n0"), block(2, "n1"), block(3, "n0"), block(3, "n2", purchase)
	got := showChains([]any{
		listing{0, []Mined{shared, left}}, listing{1, []Mined{cutOff, shared}}, listing{2, []Mined{shared, right}}, reply{},
	})
	want := fmt.Sprintf(`  block  hash              miner  payments
In the chain of n0, n1, n2:
      2  %s  n1
In the chain of n0 only:
      3  %s  n0
In the chain of n2 only:
      3  %s  n2     Eve pays shop 90
n0 has 3 blocks, n1 has 2 blocks, n2 has 3 blocks.
`, shared.Block.Hash(), left.Block.Hash(), right.Block.Hash())
	if got != want {
		t.Errorf("the table is\n%s\nwant\n%s", got, want)
	}
	if got := showChains([]any{listing{By: 1}}); got != "n1 has 0 blocks.\n" {
		t.Errorf("an empty chain gives %q", got)
	}
	if got := showChains([]any{reply{"a balance"}}); got != "" {
		t.Errorf("the replies to another command give %q", got)
	}
}

func TestUnfinishedCodeIsExplained(t *testing.T) {
	pay := Pay{From: "Ann", To: "shop", Amount: 10}
	config := sim.Config{Nodes: 2, Clients: 1, Requests: []sim.Request{{To: 0, Message: pay}, {To: 1, Message: MineNow{}}, {To: 2, Message: pay}}}
	w, err := sim.New(config, func(id sim.ID) sim.Node { return Real(id, 2, exercise.Idle{}) })
	if err != nil {
		t.Fatal(err)
	}
	w.Run(time.Second)
	for id, want := range []string{"finish 20b", "finish steps 2 and 3 of 20b", "finish step 1 of 20c"} {
		if got := exercise.Latest[reply](w, sim.ID(id)).Text; !strings.Contains(got, want) {
			t.Errorf("n%d replied %q, want %q", id, got, want)
		}
	}
}

func TestAStubIsMentionedOnce(t *testing.T) {
	stub := exercise.NodeFunc(func(sim.Env, sim.ID, any) { panic(exercise.NotImplemented) })
	w, err := sim.New(sim.Config{Nodes: 1, Record: sim.Everything, Requests: []sim.Request{{Message: MineNow{}}, {Message: MineNow{}}}}, func(id sim.ID) sim.Node { return Real(id, 1, stub) })
	if err != nil {
		t.Fatal(err)
	}
	w.Run(time.Second)
	notes := 0
	for _, e := range w.Trace().Events {
		if strings.Contains(e.Text, exercise.NotImplemented) {
			notes++
		}
	}
	if notes != 1 {
		t.Errorf("the stub is mentioned %d times", notes)
	}
}
