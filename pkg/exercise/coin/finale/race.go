// Package finale ends the project. [Race] shows the student's attacker in a race against the
// student's own miners and wallets, and [Challenge] scores a strategy for the attacker.
package finale

import (
	"fmt"
	"html"
	"reflect"
	"sync"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Race shows a scene in which Eve tries a double spend. Its arguments give the types to run,
// as in Race(new(Node), new(Wallet), new(Attacker)). Three miners run the node, and Ann and
// the shop run the wallet. The scene has its own controls, a block explorer, and a button
// that saves it as a page. If a mistake in the code spoils the race, Race names the check that fails instead.
func Race(node, wallet, attacker sim.Node) {
	c := code{node: makerOf(node), wallet: makerOf(wallet), attacker: makerOf(attacker)}
	r, err := newRace(c, settings{
		percent:       nb.Slider("Eve's hash rate (%)", 10, 60, usual.percent),
		confirmations: nb.Slider("confirmations", 1, 6, usual.confirmations),
		seed:          nb.Die(die, usual.seed),
	})
	if err != nil {
		say("The race cannot start yet", diagnose(node, wallet, attacker, err))
		return
	}
	nb.Scene(r.config(), r.newProcess, r.staging())
}

// say shows why there is no result. Unfinished code is normal in an exercise, so the cell does not fail.
func say(headline string, reason error) {
	nb.Output{
		"text/html":  fmt.Sprintf("<p><b>%s:</b> %s.</p>", headline, html.EscapeString(reason.Error())),
		"text/plain": fmt.Sprintf("%s: %v.", headline, reason),
	}.Show()
}

// code makes new instances of the student's types.
type code struct{ node, wallet, attacker func() sim.Node }

func makerOf(example sim.Node) func() sim.Node {
	return func() sim.Node {
		if t := reflect.TypeOf(example); t.Kind() == reflect.Pointer {
			return exercise.Live(reflect.New(t.Elem()).Interface().(sim.Node))
		}
		return exercise.Live(example)
	}
}

// settings are the values of the controls.
type settings struct {
	percent       int // Eve's share of the hash rate
	confirmations int // at which the shop hands over the bike
	seed          uint64
}

var usual = settings{percent: 40, confirmations: 2, seed: 148}

// The processes. The miners come first, and Eve is one of their peers.
const (
	miners        = 3
	eve    sim.ID = miners
	ann           = eve + 1
	shop          = eve + 2
)

var names = []string{"Tokyo", "Seoul", "Berlin", "Eve", "Ann", "shop"}

const (
	price      = 90
	difficulty = 12
	// A race is stopped when Eve is hopeless blocks behind after the delivery, or after longest blocks.
	hopeless = 4
	longest  = 30
	// Blocks are far enough apart for every process to learn of one before the next is found.
	// An attacker may therefore rely on an honest chain without forks, as in its checks.
	firstBlock = 1500 * time.Millisecond
	interval   = 2 * time.Second
	latency    = 100 * time.Millisecond
)

// payments returns Eve's two payments. They are signed once, because that is slow in a browser.
var payments = sync.OnceValues(func() (purchase, refund coin.Payment) {
	return script.Pay("Eve", coin.Shop, price, 1, 0), script.Pay("Eve", coin.Eve, price, 1, 0)
})

var addresses = sync.OnceValue(func() (all []coin.Address) {
	for _, name := range names[:miners] {
		all = append(all, script.Address(name))
	}
	return append(all, coin.Eve)
})

func attack() wallet.Attack {
	_, refund := payments()
	return wallet.Attack{Fork: coin.Genesis, Refund: refund}
}

// order makes a process search until it has a block.
func order(id sim.ID) coin.Mine {
	return coin.Mine{Miner: addresses()[id], Difficulty: difficulty, Attempts: 256 << difficulty}
}

// drawLots decides who finds each block until the race is over, and reports whether a correct
// attacker wins. In that case an honest miner finds one more block, on the branch that it prefers.
func (s settings) drawLots() (ids []sim.ID, winnable bool) {
	lots := sim.NewRand(s.seed)
	ids = []sim.ID{eve} // as in lesson 13, she has one block before she pays
	for public, secret := 0, 1; ; {
		isEve, honest := lots.IntN(100) < s.percent, sim.ID(lots.IntN(miners))
		switch delivered := public >= s.confirmations; {
		case delivered && secret > public:
			return append(ids, honest), true
		case delivered && public-secret >= hopeless, len(ids) == longest:
			return ids, false
		case isEve:
			ids, secret = append(ids, eve), secret+1
		default:
			ids, public = append(ids, honest), public+1
		}
	}
}

// race is one run of the student's code.
type race struct {
	code
	settings
	finders  []sim.ID
	winnable bool
	standIn  bool         // whether the nodes run coin.StandIn
	branch   []coin.Block // all that the attacker is going to mine
}

func newRace(c code, s settings) (r *race, err error) {
	r = &race{code: c, settings: s, standIn: c.runsStandIn()}
	r.finders, r.winnable = s.drawLots()
	blocks := 0
	for _, id := range r.finders {
		if id == eve {
			blocks++
		}
	}
	if r.branch, err = c.secretBranch(blocks); err != nil {
		return nil, err
	}
	return r, r.verify()
}

func (r *race) config() sim.Config {
	c := sim.Config{Nodes: miners + 1, Clients: 2, Names: names, Seed: r.seed, Link: sim.Link{Latency: sim.Constant(latency)}}
	c.Requests = []sim.Request{
		{When: sim.When{At: 2 * latency}, To: eve, Message: attack()},
		{When: sim.When{At: 7 * latency}, To: ann, Message: coin.Pay{To: coin.Ben, Amount: 10, Fee: 1}},
	}
	for i, id := range r.finders {
		c.Requests = append(c.Requests, sim.Request{When: sim.When{At: firstBlock + time.Duration(i)*interval}, To: id, Message: order(id)})
	}
	return c
}

// duration leaves the wallets time to learn of the last block.
func (r *race) duration() time.Duration {
	return firstBlock + time.Duration(len(r.finders))*interval - latency
}

func (r *race) newProcess(id sim.ID) sim.Node {
	switch id {
	case eve:
		return &thief{Node: r.attacker(), branch: func() []coin.Block { return r.branch }}
	case ann:
		return &customer{Node: r.wallet()}
	case shop:
		return &customer{Node: r.wallet(), awaited: r.confirmations}
	}
	return &miner{Node: r.node(), explore: r.explore}
}
