package game

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/internal/library/protocols"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/zoo"
)

// Setup describes the protocol that a game is played against.
type Setup struct {
	// Name is the name of a protocol or a mutant: raft, raft/votes-twice.
	Name string
	// Story describes the mutant's mistake. It is empty for a correct protocol.
	Story string
	// Property is the property that the player tries to break.
	Property string
	Service  trial.Service
}

// Protocol is the protocol's name.
func (s Setup) Protocol() string {
	name, _, _ := strings.Cut(s.Name, "/")
	return name
}

func (s Setup) processes() (servers, clients int) {
	if s.Service.Once != nil {
		return len(s.Service.Once.Proposed), 0
	}
	return s.Service.Servers + s.Service.Others, s.Service.Clients
}

// restarts says whether the protocol tolerates servers that restart.
func (s Setup) restarts() bool {
	return s.Service.Once == nil && (s.Service.Weather == trial.Weather{} || s.Service.Weather.Crashes > 0)
}

// protocolTitle returns the protocol's name as it is written in a sentence.
func (s Setup) protocolTitle() string {
	return cmp.Or(protocols.Find(s.Protocol()).Title, s.Protocol())
}

// builtIn reports whether the protocol is one of Faultline's.
func (s Setup) builtIn() bool { return protocols.Find(s.Protocol()).Name != "" }

// Own holds the protocols that a program has passed to cli.MainWith, while that runs.
var Own []Setup

// setups are all that can be played: each protocol before its mutants.
func setups() []Setup {
	var list []Setup
	for _, s := range Own {
		s.Service = small(s.Service)
		list = append(list, s)
	}
	for _, m := range zoo.All() {
		if unplayable(m) != "" {
			continue
		}
		if !slices.ContainsFunc(list, func(s Setup) bool { return s.Name == m.Protocol }) {
			right := m.Right
			if p := protocols.Find(m.Protocol); p.Family == protocols.Byzantine || p.Family == protocols.ProofOfStake {
				// Its mutants need a Byzantine server, but the protocol itself is played without one.
				newLog := func(app consensus.ReadApplication) consensus.Log { return p.NewLog(protocols.Settings{}, app) }
				right.Faulty, right.New = nil, func(sim.ID) sim.Node { return consensus.NewServer(&consensus.Store{}, false, newLog) }
			}
			list = append(list, Setup{Name: m.Protocol, Property: m.Property, Service: small(right)})
		}
		list = append(list, Setup{m.FullName(), m.Story, m.Property, small(m.Service)})
	}
	return list
}

// small has few clients, so that the messages under way can be read.
func small(s trial.Service) trial.Service {
	s.Clients, s.Operations = 2, 4
	return s
}

// unplayable says why a mutant cannot be played; empty: it can.
func unplayable(m zoo.Mutant) string {
	if trial.Awaited(m.Property) {
		return "it breaks " + m.Property + ", and a game cannot show that something will never happen"
	}
	if why := protocols.Find(m.Protocol).Unplayable; why != "" {
		return why
	}
	return beyond[m.FullName()]
}

// beyond are mutants that a player cannot beat, and why.
var beyond = map[string]string{
	"paxos/ballot-reused":          "it needs a server to pause, or to crash in the middle of a step, and the game has neither move",
	"raft/one-step-membership":     "it needs a membership change, and the game has no such move",
	"raft/changes-too-early":       "it needs a membership change, and the game has no such move",
	"raft/members-not-reverted":    "it needs a membership change, and the game has no such move",
	"raft/snapshot-of-new-members": "it needs a membership change, and the game has no such move",
	"raft/lease-under-drift":       "it needs clocks that drift, and the game has no such move",
	"raft/lease-from-answer":       "it needs many clients, and the game has only two",
}

// Names lists all that can be played.
func Names() (names []string) {
	for _, s := range setups() {
		names = append(names, s.Name)
	}
	return names
}

// Protocols lists the correct protocols that can be played.
func Protocols() []string {
	return slices.DeleteFunc(Names(), func(name string) bool { return strings.Contains(name, "/") })
}

// Find is the setup of that name. A mutant's may be without its protocol.
func Find(name string) (Setup, error) {
	list := setups()
	if i := slices.IndexFunc(list, func(s Setup) bool { return s.Name == name }); i >= 0 {
		return list[i], nil
	}
	mutants := zoo.All()
	if i := slices.IndexFunc(mutants, func(m zoo.Mutant) bool { return m.Protocol == name }); i >= 0 {
		return Setup{}, fmt.Errorf("%s cannot be played: %s", name, unplayable(mutants[i]))
	}
	m, err := zoo.Find(name)
	switch {
	case errors.As(err, new(*wording.Choice)):
		return Setup{}, err
	case err != nil:
		return Setup{}, fmt.Errorf("there is no protocol %q: choose from %s, or a mutant that `go run . zoo` lists", name, strings.Join(Protocols(), ", "))
	case unplayable(m) != "":
		return Setup{}, fmt.Errorf("%s cannot be played: %s; `go run . zoo %s` tells its story", m.FullName(), unplayable(m), m.FullName())
	}
	return Find(m.FullName())
}
