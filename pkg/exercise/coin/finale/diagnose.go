package finale

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/fullnode"
	"github.com/faultline-go/faultline/pkg/exercise/coin/ledger"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/sim"
)

// With correct code, the lots decide how a race ends. A race that ends differently is not shown,
// and the project's checks find the mistake. They are too slow to run for every move of a slider.

// verify runs the race off stage, and returns an error unless it ends as its lots require.
func (r *race) verify() error {
	w, err := sim.New(r.config(), r.newProcess)
	if err != nil {
		return err
	}
	if err := w.Run(r.duration()).Err; err != nil {
		return err
	}
	m, _ := momentOf(w)
	paid := m.miner.state[coin.Shop].Balance == price
	switch {
	case len(m.public)+len(m.branch) != len(r.finders):
		return errors.New("a miner's block is missing")
	case m.shop.delivered != (len(m.public) >= r.confirmations):
		return errors.New("the shop has the wrong number of confirmations")
	case m.eve.published != r.winnable || m.overtaken() != r.winnable:
		return errors.New("the branch with the most work has not won at the right time")
	case paid != (len(m.public) > 0 && !r.winnable) || paid != (m.shop.confirmations > 0):
		return errors.New("the shop's balance or confirmations do not fit the chain")
	case !m.balancesAddUp():
		return errors.New("the balances do not fit the chain's payments and rewards")
	}
	return nil
}

func (m moment) balancesAddUp() bool {
	want := coin.Opening()
	for _, b := range slices.Concat(m.public, m.branch) {
		if m.inChain(b) {
			want, _ = coin.StandIn{}.Apply(want, b.Block)
		}
	}
	for address, account := range want {
		if m.miner.state[address].Balance != account.Balance {
			return false
		}
	}
	return true
}

// part is some of the student's code, with those of its checks that the race depends on.
type part struct {
	name   string
	judge  func(name string) check.Report
	checks []string
}

// diagnose returns the first failed check as an error. Each part is checked after those that it uses.
func diagnose(node, client, attacker sim.Node, symptom error) error {
	in20b := func(name string) check.Report { return fullnode.Check(node, name) }
	in20c := func(name string) check.Report { return wallet.Check(client, attacker, name) }
	parts := []part{{"your wallet", in20c, []string{"pay", "confirm"}}}
	ledgers := []coin.Ledger{ledgerOf(node), ledgerOf(attacker)}
	if i := slices.IndexFunc(ledgers, func(l coin.Ledger) bool { return l != nil && !isStandIn(l) }); i >= 0 {
		serve := func(c ledger.Call) ledger.Reply { return c.On(ledgers[i]) }
		in20a := func(name string) check.Report { return ledger.Check(serve, name) }
		parts = append(parts, part{"your ledger", in20a, []string{"payments", "root", "proofs", "mine", "blocks"}})
	}
	parts = append(parts,
		part{"your attacker", in20c, []string{"secret", "race"}},
		part{"your node", in20b, []string{"pool", "blocks", "mine", "reorganise", "serve"}},
		part{"your wallet", in20c, []string{"reorganise"}},
	)
	for _, p := range parts {
		for _, name := range p.checks {
			if report := p.judge(name); !report.Passed() {
				r := report.Results[0]
				happened := strings.TrimSuffix(cmp.Or(r.Happened, r.Message), ".")
				return fmt.Errorf("%s fails the check %q of %s. %s", p.name, name, report.Exercise, happened)
			}
		}
	}
	return fmt.Errorf("%w. Run all checks of 20a, 20b and 20c, and give Node and Attacker the same type of ledger", symptom)
}

// ledgerOf returns a new ledger of the type that a node has as a field, or nil if it has none.
func ledgerOf(node sim.Node) coin.Ledger {
	t := reflect.Indirect(reflect.ValueOf(node)).Type()
	if t.Kind() != reflect.Struct {
		return nil
	}
	for _, field := range reflect.VisibleFields(t) {
		value := reflect.Zero(field.Type)
		if field.Type.Kind() == reflect.Pointer {
			value = reflect.New(field.Type.Elem())
		}
		if l, ok := value.Interface().(coin.Ledger); ok {
			return l
		}
	}
	return nil
}

// isStandIn goes by behaviour, because a ledger may embed the stand-in and replace its methods.
func isStandIn(l coin.Ledger) bool {
	unsigned, toMallory := standInProbes()
	teller := newSolo(exercise.NodeFunc(func(env sim.Env, _ sim.ID, payment any) {
		_, accepted := l.Pay(coin.Opening(), payment.(coin.Payment))
		env.Output(accepted)
	}))
	return slices.Equal(tell[bool](teller, unsigned, toMallory), []bool{true, false})
}
