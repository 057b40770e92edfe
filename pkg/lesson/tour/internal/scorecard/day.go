package scorecard

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	aliceArrives = time.Second
	carolArrives = time.Minute
	// Patience is how long Carol waits for a bike.
	Patience       = 2 * time.Hour
	alicesPatience = 3 * time.Hour
	// settling is how long miners go on after the trouble and the last sale, so that forks end.
	settling = 90 * time.Minute
	// secrecy is how long the conspirators vote alone on Alice's secret ledger.
	secrecy = time.Minute
	aliases = 100
	// gossipInterval is how long a validator is stuck before it asks for the votes that it has missed.
	gossipInterval = 5 * time.Minute
)

// day is one run of one trick. Alice tries the trick once, and Carol wants a bike from each shop.
type day struct {
	Design
	Trick
	number    int  // from 1
	isWatched bool // the computers output their branches
}

var (
	aliceToBob     = payment(alicesCoin, bobsAccount)
	aliceToDave    = payment(alicesCoin, davesAccount)
	aliceToHerself = payment(alicesCoin, alicesAccount)
)

func request(at time.Duration, to sim.ID, message any) sim.Request {
	return sim.Request{When: sim.When{At: at}, To: to, Message: message}
}

func offerOf(payments ...nakamoto.Payment) offer { return offer{Payments: payments} }

// run simulates the day, and judges it.
func (d day) run() (Day, error) {
	started := map[sim.ID]bool{}
	w, err := sim.New(d.config(), func(id sim.ID) sim.Node {
		isRestart := started[id]
		started[id] = true
		return d.node(id, isRestart)
	})
	if err != nil {
		return Day{}, err
	}
	if err := d.play(w); err != nil {
		return Day{}, fmt.Errorf("in the trick %q: %w", d.Name, err)
	}
	return judge(d.Design, w.Outputs()), nil
}

func (d day) play(w *sim.World) error {
	if d.Plan == Repeat {
		if stop := w.RunWithin(aliceArrives+alicesPatience, onOutput(aliceHasABike)); stop.Err != nil {
			return stop.Err
		}
		if aliceHasABike(w) {
			if err := w.Request(tokyo, customer{aliceToBob, alicesPatience}); err != nil {
				return err
			}
		}
	}
	// Every customer arrives, and everybody has had the time to see a secret vote.
	if stop := w.Run(2 * carolArrives); stop.Err != nil {
		return stop.Err
	}
	if stop := w.RunWithin(alicesPatience, onOutput(shopsAreEmpty)); stop.Err != nil {
		return stop.Err
	}
	rest := max(d.Lasts-w.Now(), 0) + settling
	if d.Mining {
		return w.Run(rest).Err
	}
	return w.RunWithin(rest, onOutput(decisionsAreKnown)).Err
}

// onOutput checks a condition only when there are new outputs, instead of after every event.
func onOutput(isMet func(*sim.World) bool) func(*sim.World) bool {
	seen := -1
	return func(w *sim.World) bool {
		before := seen
		seen = len(w.Outputs())
		return seen != before && isMet(w)
	}
}

// count returns how many of the tills' reports meet a condition.
func count(w *sim.World, meets func(report) bool) (n int) {
	for _, out := range w.Outputs() {
		if r, ok := out.Value.(report); ok && meets(r) {
			n++
		}
	}
	return n
}

func isAlicesSale(r report) bool { return r.kind == Sold && r.payment.From == alicesCoin }

func aliceHasABike(w *sim.World) bool { return count(w, isAlicesSale) > 0 }

func shopsAreEmpty(w *sim.World) bool {
	arrived := count(w, func(r report) bool { return r.kind == Arrived })
	gone := count(w, func(r report) bool { return r.kind == Sold || r.kind == Refused || r.kind == Left })
	return arrived == gone
}

// decisionsAreKnown reports whether more voting cannot change the score: Alice has no bike,
// or both shops know where her coin went.
func decisionsAreKnown(w *sim.World) bool {
	return !aliceHasABike(w) || count(w, func(r report) bool { return r.kind == Recorded }) >= 2
}

func (d day) config() sim.Config {
	index := slices.IndexFunc(tricks, func(t Trick) bool { return t.Name == d.Name })
	c := sim.Config{
		Nodes:    Computers,
		Seed:     uint64(d.number*len(tricks) + index), // no two tricks share their luck
		Link:     sim.Link{Latency: sim.Uniform(15*time.Millisecond, 25*time.Millisecond)},
		Requests: d.requests(),
		Faults:   d.faults(),
	}
	far := sim.Link{Latency: sim.Uniform(80*time.Millisecond, 120*time.Millisecond)}
	for _, a := range d.west() {
		for _, b := range d.east() {
			c.Links = append(c.Links, sim.LinkRule{From: a, To: b, Link: far})
			c.Links = append(c.Links, sim.LinkRule{From: b, To: a, Link: far})
		}
	}
	if d.Plan == Names {
		c.Nodes += aliases
		if d.Mining {
			c.Graph = aliasesBehindOslo()
		}
	}
	return c
}

// aliasesBehindOslo links the seven computers to each other, and each alias only to Oslo.
func aliasesBehindOslo() sim.Graph {
	g := sim.Graph{Kind: sim.Given}
	for a := range sim.ID(Computers + aliases) {
		for b := range min(a, Computers) {
			if a < Computers || b == Oslo {
				g.Edges = append(g.Edges, [2]sim.ID{a, b})
			}
		}
	}
	return g
}

func (d day) requests() (requests []sim.Request) {
	switch {
	case d.Plan == Upgrade:
		for _, id := range d.west() {
			requests = append(requests, request(aliceArrives/2, id, bulk{}))
		}
	case d.Plan == SecretChain && !d.Mining:
		for _, id := range conspirators {
			requests = append(requests, request(aliceArrives/2, id, offerOf(aliceToHerself)))
		}
	case d.Plan == Names && !d.Mining:
		for id := sim.ID(Computers); id < Computers+aliases; id++ {
			requests = append(requests, request(aliceArrives, id, offerOf(aliceToBob, aliceToDave)))
		}
	}
	requests = append(requests, request(aliceArrives, tokyo, customer{aliceToBob, alicesPatience}))
	if d.Plan != Repeat && d.Plan != SecretChain {
		requests = append(requests, request(aliceArrives, paris, customer{aliceToDave, alicesPatience}))
	}
	return append(requests,
		request(carolArrives, tokyo, customer{payment(carolsFirstCoin, bobsAccount), Patience}),
		request(carolArrives, paris, customer{payment(carolsSecondCoin, davesAccount), Patience}),
	)
}

func (d day) faults() (faults []sim.Fault) {
	for _, id := range d.Crashed {
		faults = append(faults, sim.Crash(aliceArrives/2, id))
	}
	switch {
	case d.Cuts:
		faults = append(faults, sim.Partition(0, d.west(), d.east()), sim.Heal(d.Lasts))
	case d.Plan == SecretChain && !d.Mining:
		others := sim.Group{tokyo, seoul, berlin, paris, lagos}
		faults = append(faults, sim.Partition(0, conspirators, others), sim.Heal(secrecy-time.Second))
	case d.Plan == SecretChain: // her head start of one block, which Oslo mines once it knows of the payment
		faults = append(faults, sim.Fire(2*aliceArrives, Oslo, "found"))
	case d.Plan == Upgrade && d.Mining: // a vote is final, so going back would not undo it
		for _, id := range d.west() {
			faults = append(faults, sim.Crash(d.Lasts, id), sim.Restart(d.Lasts+time.Second, id))
		}
	}
	return faults
}
