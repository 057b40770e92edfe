package synod

import (
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// startAcceptor makes any one acceptor the student's, and returns a first number. In one run
// of four, that does not fit into 32 bits.
func startAcceptor(s *play.Stage) (n uint64) {
	s.Student = sim.ID(s.Config.Seed % Acceptors)
	s.Talk("Acceptor", &play.Cast{})
	if s.Config.Seed%4 == 3 {
		n = 1 << 40
	}
	return n + 5 + s.Rand.Uint64N(50)
}

// ask sends the acceptor these requests, one after the other. Ann has the odd numbers.
func ask(s *play.Stage, requests ...any) {
	for _, m := range requests {
		s.Ask(ben-sim.ID(numberOf(m)%2), m)
	}
}

// acceptAhead has the acceptor accept a number above its promise. It may insist on a Prepare first.
func acceptAhead(s *play.Stage, m Accept) {
	if s.Ask(ben-sim.ID(m.N%2), m) != (Accepted{m.N}) {
		ask(s, Prepare{m.N}, m)
	}
}

func promise(s *play.Stage) *play.Problem {
	t := startAcceptor(s)
	high := t + 5 + s.Rand.Uint64N(20)
	ask(s, Prepare{t}, Prepare{high}, Prepare{t + 2}, Prepare{high - 1})
	ask(s, Prepare{high + 4}, Prepare{high + 2}, Prepare{high + 4}, Prepare{high + 5})
	return nil
}

// accept has the acceptor accept three values, and then the last one under a new number.
func accept(s *play.Stage) *play.Problem {
	t := startAcceptor(s)
	u := t + 4 + s.Rand.Uint64N(5)
	v := u + 10 + s.Rand.Uint64N(5)
	first, second, third := colours(s)
	ask(s, Prepare{t}, Accept{t, first}, Prepare{u}, Accept{t + 1, first})
	ask(s, Accept{u, second}, Prepare{u + 3})
	acceptAhead(s, Accept{v, third})
	ask(s, Prepare{v - 2}, Accept{u + 3, second}, Prepare{v + 7}, Accept{v, third})
	ask(s, Prepare{v + 9}, Accept{v + 9, third}, Accept{v + 9, third}, Prepare{v + 9}, Prepare{v + 10})
	return nil
}

// memory crashes the acceptor after it has promised or accepted, or while it does. In the
// last crash, its disk keeps all writes up to that point.
func memory(s *play.Stage) *play.Problem {
	t, seed := startAcceptor(s), s.Config.Seed
	first, second, _ := colours(s)
	var request any = Prepare{t}
	if seed%4 >= 2 {
		request = Accept{t, first}
		ask(s, Prepare{t - 2*(seed%3%2)}) // to accept t is to promise it
	}
	if seed%2 == 1 {
		s.Apply(sim.CrashAfter(0, s.Student, 1+int(seed/4%3)))
	}
	ask(s, request)
	s.Reboot(s.Student)
	ask(s, Accept{t - 1, second}, Prepare{t - 1}, Prepare{t + 3}, Accept{t + 1, second}, Accept{t + 3, first})
	s.Reboot(s.Student)
	ask(s, Prepare{t + 5})
	s.Reboot(s.Student)
	ask(s, Prepare{t + 4}, Prepare{t + 6})
	effects := 1 + int(seed%6)
	s.Apply(sim.Fault{Kind: sim.FaultCrash, Node: s.Student, Effects: effects, Kept: &effects})
	ask(s, Accept{t + 6, second})
	s.Reboot(s.Student)
	ask(s, Prepare{t + 7})
	return nil
}
