package coin_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"os"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/coin/ledger"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestAddressesBelongToTheirKeys(t *testing.T) {
	for _, a := range []coin.Address{coin.Ann, coin.Ben, coin.Eve, coin.Shop, coin.Mallory} {
		if derived := coin.AddressOf(coin.Key(a.String())); derived != a {
			t.Errorf("the key of %v has the address %s", a, string(derived))
		}
	}
}

// The expected values were computed from the manual's description, with OpenSSL and Python.
func TestTheManualsExample(t *testing.T) {
	p := script.Pay("Ann", coin.Shop, 10, 1, 0)
	b := coin.Block{Header: coin.Header{Previous: coin.Genesis, Difficulty: 12}, Miner: coin.Ben, Reward: 51, Payments: []coin.Payment{p}}
	b = script.Search(script.Rooted(b), 12, 64)
	const want = "3d236920fdab2bfc f991e51f09aa26a5 558 0002b05378d60404"
	if got := fmt.Sprintln(p.Hash(), b.Root, b.Nonce, b.Hash()); got != want+"\n" {
		t.Errorf("the hashes and the nonce are %s", got)
	}
	manual, err := os.ReadFile("../../../docs/reference/formats.md")
	for value := range strings.FieldsSeq(want) {
		if !bytes.Contains(manual, []byte(value)) {
			t.Errorf("the manual lacks %s (%v)", value, err)
		}
	}
}

func TestMessagesAreEncodedAsTheManualSays(t *testing.T) {
	type length int
	p, payment := coin.Payment{From: "a", To: "b", Amount: 300, Fee: -1, Sequence: 2, Signature: "s"}, []any{"a", "b", 300, -1, 2, "s"}
	h, header := coin.Header{Previous: "p", Root: "r", Difficulty: 3, Nonce: math.MaxInt}, []any{"p", "r", 3, math.MaxInt}
	var encode func(data []byte, fields ...any) []byte
	encode = func(data []byte, fields ...any) []byte {
		for _, field := range fields {
			switch f := field.(type) {
			case int:
				data = binary.AppendVarint(data, int64(f))
			case length:
				data = binary.AppendUvarint(data, uint64(f))
			case string:
				data = append(encode(data, length(len(f))), f...)
			case byte:
				data = append(data, f)
			case []any:
				data = encode(data, f...)
			}
		}
		return data
	}
	report := coin.Report{Headers: []coin.Header{h}, Proofs: []coin.Proof{{Payment: p, Block: "h", Path: []coin.Step{{Sibling: "x", Left: true}}}}}
	for name, c := range map[string]struct{ message, fields any }{
		"coin.Payment": {p, payment},
		"coin.Block":   {coin.Block{Header: h, Miner: "m", Reward: 50, Payments: []coin.Payment{p}}, []any{header, "m", 50, length(1), payment}},
		"coin.Want":    {coin.Want{Block: "h"}, "h"},
		"coin.Watch":   {coin.Watch{Address: "a"}, "a"},
		"coin.Report":  {report, []any{length(1), header, length(1), payment, "h", length(1), "x", byte(1)}},
	} {
		got, data, err := sim.Encode(c.message)
		if want := encode(nil, c.fields); got != name || err != nil || !bytes.Equal(data, want) {
			t.Errorf("%s is encoded as %s %x (%v), want %x", name, got, data, err, want)
		}
	}
}

func TestTheStandInEarnsNothingAsALedger(t *testing.T) {
	for _, r := range ledger.Check(func(c ledger.Call) ledger.Reply { return c.On(coin.StandIn{}) }).Results {
		if r.Passed {
			t.Errorf("it passes %s", r.Name)
		}
	}
}

// A student without a ledger can still launch a wallet, which verifies the stand-in's proofs.
func TestTheStandInsProofsLeadToItsRoot(t *testing.T) {
	var leaves []coin.Hash
	for size := range 6 {
		leaves = append(leaves, coin.Hash(fmt.Sprint(size)))
		for i, hash := range leaves {
			for _, step := range (coin.StandIn{}).Prove(leaves, i) {
				if step.Left {
					hash = coin.Join(step.Sibling, hash)
				} else {
					hash = coin.Join(hash, step.Sibling)
				}
			}
			if hash != (coin.StandIn{}).Root(leaves) {
				t.Errorf("the path of leaf %d of %d does not lead to the root", i, len(leaves))
			}
		}
	}
}
