package totalorder

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// goOn continues a run that went well, in a way that depends on the seed. With
// fifo, the letters of each link keep their order.
func goOn(s *play.Stage, fifo bool) *play.Problem {
	switch s.Config.Seed % 12 {
	case 2, 4, 6, 8:
		return rounds(s, fifo)
	case 9:
		if !fifo {
			return slowTexts(s)
		}
	case 10:
		if p := holdBack(s, fifo, 24, "stuck"); p != nil || fifo {
			return p
		}
		return holdBack(s, fifo, largecase.Size, "many texts")
	case 11:
		return clockJumps(s)
	case 0:
		return stream(s, fifo)
	}
	return nil
}

// rounds are short conversations, each with new delays. Each ends in silence,
// because later letters would release a text that is stuck.
func rounds(s *play.Stage, fifo bool) *play.Problem {
	for range 8 {
		for i := range sim.ID(processes * processes) {
			setDelay(s, i/processes, i%processes, 2*ms<<s.Rand.IntN(7), fifo)
		}
		for range 2 + s.Rand.IntN(4) {
			say(s, s.Now(), anyProcess(s))
			s.Run(s.Between(0, ms<<s.Rand.IntN(6)))
		}
		if !awaitDelivery(s) {
			return findProblem(s, "stuck")
		}
	}
	return findProblem(s, "stuck")
}

// holdBack delays one letter for seconds, while its sender and its receiver go on
// speaking. The sender broadcasts so many texts, and a missing one has the given symptom.
func holdBack(s *play.Stage, fifo bool, texts int, symptom string) *play.Problem {
	from := anyProcess(s)
	to := (from + 1) % processes
	setDelay(s, from, to, 6*time.Second, fifo)
	for i := range texts {
		say(s, s.Now(), from)
		s.Run(ms)
		setDelay(s, from, to, 10*ms, fifo)
		if i%(texts/3) == 1 {
			say(s, s.Now(), to)
		}
	}
	awaitDelivery(s)
	return findProblem(s, symptom)
}

// clockJumps has b speak when it has heard the answers to a text of a, and a has
// not. So a's clock must jump, or its last answer is too early to settle b's text.
func clockJumps(s *play.Stage) *play.Problem {
	for a := range sim.ID(processes) {
		b := processes - 1 - a
		s.SetLinks(sim.Link{Latency: sim.Constant(5 * ms), FIFO: true})
		setDelay(s, a, b, 200*ms, true)
		for other := range sim.ID(processes) {
			if other != b {
				setDelay(s, other, a, 200*ms, true)
			}
		}
		say(s, s.Now(), a)
		s.Run(30 * ms)
		say(s, s.Now(), b)
		if !awaitDelivery(s) {
			break
		}
	}
	return findProblem(s, "behind")
}

// stream has a process speak until it has delivered its first text, and so often that a
// timer never fires if each text sets it again.
func stream(s *play.Stage, fifo bool) *play.Problem {
	s.SetLinks(sim.Link{Latency: sim.Constant(100 * ms), FIFO: fifo})
	id := anyProcess(s)
	first := sayNow(s, id)
	for range 450 {
		s.Run(4 * ms)
		if deliveryOf(s, id, first).text != "" {
			awaitDelivery(s)
			return findProblem(s, "stuck")
		}
		say(s, s.Now(), id)
	}
	return play.Wrong(first.At+speaking, "starved", "%s did not deliver its text %q for %v while more texts followed, although a message takes only 100 ms.",
		s.Config.Names[id], first.Message.(Say).Text, s.Now()-first.At).Blame(id, play.LastStep)
}

func setDelay(s *play.Stage, from, to sim.ID, most time.Duration, fifo bool) {
	if from != to {
		s.Apply(sim.SetLink(0, sim.Group{from}, sim.Group{to}, sim.Link{Latency: sim.Uniform(most/2, most), FIFO: fifo}))
	}
}

func awaitDelivery(s *play.Stage) bool {
	return s.Within(10*time.Second, func() bool { return len(s.Outputs()) >= processes*len(s.Config.Requests) })
}
