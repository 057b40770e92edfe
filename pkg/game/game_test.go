package game

import (
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/zoo"
)

func begun(t testing.TB, name string, seed uint64) *Game {
	t.Helper()
	s, err := Find(name)
	if err != nil {
		t.Fatal(err)
	}
	g, err := Begin(s, seed)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

// reckless plays like somebody who wants to break things: it loses, repeats,
// crashes and cuts as it likes.
func reckless(g *Game, r *sim.Rand, moves int) {
	for g.now.broken == nil && moves > 0 {
		moves--
		flying, id := g.flying(), sim.ID(r.IntN(len(g.now.servers)))
		flying = flying[max(len(flying)-15, 0):]
		switch x := r.IntN(100); {
		case x < 3:
			_ = g.Crash(id) // whoever is down already stays so
		case x < 8:
			_ = g.Restart(id)
		case x < 9:
			_ = g.Cut(sim.Group{id})
		case x < 12:
			_ = g.Heal()
		case x < 16:
			_ = g.Deliver(1 + r.IntN(len(g.now.messages)))
		case x < 26 || len(flying) == 0:
			_ = g.Wait()
		case x < 32:
			_ = g.Drop(flying[r.IntN(len(flying))])
		default:
			_ = g.Deliver(flying[r.IntN(len(flying))])
		}
	}
}

// TestRightProtocolsCannotBeBeaten by a player who beats a mutant.
func TestRightProtocolsCannotBeBeaten(t *testing.T) {
	play := func(name string, seed uint64) string {
		g := begun(t, name, seed)
		reckless(g, sim.NewRand(seed), 90)
		return g.Broken()
	}
	for _, name := range Protocols() {
		for seed := range uint64(5) {
			if broken := play(name, seed); broken != "" {
				t.Errorf("%s, seed %d: %s", name, seed, broken)
			}
		}
	}
	beaten := 0
	for seed := range uint64(5) {
		if play("broadcast/leaves-gaps", seed) != "" {
			beaten++
		}
	}
	if beaten == 0 {
		t.Error("the player is too weak: a mutant kept its promises")
	}
}

// TestEverySetupIsExplained: it can be begun, and says what there is to do.
func TestEverySetupIsExplained(t *testing.T) {
	for _, name := range Names() {
		s, err := Find(name)
		if err != nil {
			t.Fatal(err)
		}
		if s.protocolTitle() == "" || s.Service.Once == nil && goals[s.Property] == "" {
			t.Errorf("%s: %s", name, s.Intro())
		}
		if g, err := Begin(s, 1); err != nil || g.Broken() != "" {
			t.Errorf("%s: %v %s", name, err, g.Broken())
		}
	}
}

func TestWhatCannotBePlayedSaysWhy(t *testing.T) {
	for name, want := range map[string]string{
		"nakamoto":                 "nakamoto cannot be played: its guarantees are probabilistic",
		"gap-left":                 "paxos/gap-left cannot be played: it breaks termination",
		"raft/one-step-membership": "the game has no such move; `go run . zoo raft/one-step-membership` tells its story",
		"chord":                    "there is no protocol \"chord\": choose from paxos, raft, ",
		"no-lease":                 "choose from primary-backup/no-lease, chain/no-lease",
	} {
		if _, err := Find(name); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v; want %s", name, err, want)
		}
	}
}

// wantSame replays a saved run after its way through a file.
func wantSame(t *testing.T, s Saved, err error) Replayed {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	data, err := s.Encode()
	if err != nil {
		t.Fatal(err)
	}
	again, err := Decode(data)
	if err != nil {
		t.Fatalf("%v\n%s", err, data)
	}
	r, err := again.Replay()
	if err != nil || !r.Same {
		t.Errorf("%s: %v, the same: %v", s.Run, err, r.Same)
	}
	return r
}

func TestASavedGameIsTheSameRun(t *testing.T) {
	for _, name := range []string{"raft", "pbft/quorum-of-2f", "chain", "ben-or"} {
		g := begun(t, name, 1)
		reckless(g, sim.NewRand(7), 100)
		saved, err := g.Save()
		r := wantSame(t, saved, err)
		if len(r.Trace.Events) != len(g.Trace().Events) || r.Checksum != saved.Marks[len(saved.Marks)-1].Checksum {
			t.Errorf("%s: %d events were %d", name, len(r.Trace.Events), len(g.Trace().Events))
		}
	}
}

func TestASavedMutantIsTheSameRun(t *testing.T) {
	for _, name := range []string{"raft/vote-not-persisted", "nakamoto/end-delivered", "flood/tells-own", "chain/no-lease"} {
		m, err := zoo.Find(name)
		if err != nil {
			t.Fatal(err)
		}
		saved, err := SaveMutant(m)
		caught := false
		for _, v := range wantSame(t, saved, err).Verdicts {
			caught = caught || v.Property == m.Property && !v.Passed()
		}
		if !caught {
			t.Errorf("%s keeps its promises when it is replayed", name)
		}
	}
}

// TestAnEditedRunIsAnother: without the crash in which a server forgot its
// vote, nobody is elected twice, and the replay says from where it differs.
func TestAnEditedRunIsAnother(t *testing.T) {
	talk := begin(t, "raft/vote-not-persisted", os.Stderr)
	talk.Out = &strings.Builder{}
	for _, move := range strings.Fields("wait 3 5 crash-n0 restart-n0 wait 8 10 wait wait 15 16 11 17 22 19 24") {
		talk.Do(strings.ReplaceAll(move, "-", " "))
	}
	saved, err := talk.Game.Save()
	if r := wantSame(t, saved, err); r.Verdicts[0].Passed() {
		t.Error("the game was not won")
	}
	crash := saved.Schedule.Faults[0].At
	saved.Schedule.Faults = nil
	r, err := saved.Replay()
	if err != nil || r.Same || r.Parted >= crash || !r.Verdicts[0].Passed() {
		t.Errorf("%v, the same: %v until %v, %v", err, r.Same, r.Parted, r.Verdicts[0])
	}
}

func TestABadFileSaysWhatIsWrong(t *testing.T) {
	saved, err := begin(t, "raft", os.Stderr).Game.Save()
	if err != nil {
		t.Fatal(err)
	}
	good, err := saved.Encode()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ old, new, want string }{
		{`"Run": "play raft"`, `"Run": "play chord"`, `there is no protocol "chord"`},
		{`"Run": "play raft"`, `"Run": "raft"`, `Run is "raft": name what to run, such as "play raft"`},
		{`"Run": "play raft"`, `"Run": 7`, `Run is a number: give a string`},
		{`"Run": "play raft",`, `"Run": "play raft",,`, `line 2 is not valid JSON`},
		{`"Run"`, `"Ran"`, `unknown field "Ran": the only fields are Run, Marks and Schedule`},
		{`"Nodes": 3`, `"Nodes": 0`, `Nodes is 0`},
		{`"Nodes": 3`, `"Noodles": 3`, `Noodles: there is no such field`},
		{`"At": "`, `"At": "x`, `Marks[0].At is "x`},
		{`"Checksum": "`, `"Checksum": "x`, `Marks[0].Checksum is "x`},
	} {
		s, err := Decode([]byte(strings.Replace(string(good), c.old, c.new, 1)))
		if err == nil {
			_, err = s.Replay()
		}
		if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: %v\nwant %s", c.new, err, c.want)
		}
	}
	for text, want := range map[string]string{"{}": "Schedule is missing", "": "the file is empty", "{": "the file ends too early", `{"Run": "play raft", "Schedule": {"Schedule": 1, "Nodes": 3}}`: "Marks is empty"} {
		if _, err := Decode([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}

// careless delivers each request as the first entry of its log, and tells nobody.
type careless struct{}

func (careless) Start(sim.Env)         {}
func (careless) Timer(sim.Env, string) {}
func (careless) Receive(env sim.Env, from sim.ID, message any) {
	r := message.(consensus.Request)
	env.Output(consensus.Delivered{Entry: consensus.Entry{Index: 1, Command: consensus.Proposal{Client: from, Op: r.Op, Command: r.Command}}})
}

// TestASearchBecomesAGame: the run by which a search has broken a protocol can be
// played on.
func TestASearchBecomesAGame(t *testing.T) {
	s := Setup{Name: "careless", Service: trial.Service{Servers: 2, Clients: 2, Operations: 1, New: func(sim.ID) sim.Node { return careless{} }}}
	v, err := explore.States(t.Context(), sim.Config{Nodes: 2, Clients: 2}, s.Service.Node, explore.Space{Timers: 2, Holds: func(s explore.State) error {
		var first [2]any
		for _, o := range s.Outputs() {
			if d, ok := o.Value.(consensus.Delivered); ok && first[o.Node] == nil {
				first[o.Node] = d.Entry
			}
		}
		if first[0] != nil && first[1] != nil && first[0] != first[1] {
			return errors.New("two entries are first")
		}
		return nil
	}})
	if err != nil || v.Outcome != explore.Broken {
		t.Fatal(v, err)
	}
	g, err := Open(s, v.Schedule)
	if err != nil || g.now.broken == nil {
		t.Fatalf("%v, %+v", err, g.now)
	}
	if err := g.Deliver(1); err != nil {
		t.Error(err)
	}
}
