package totalorder

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// goOn continues a run in a way that depends on the seed. With fifo, the letters of each link
// keep their order. No scene goes on while a text is stuck, because later letters would release it.
func goOn(s *play.Stage, fifo bool) {
	if !isDelivered(s) {
		return
	}
	switch s.Config.Seed % 12 {
	case 2, 4, 6, 8:
		rounds(s, fifo)
	case 9:
		if !fifo {
			slowTexts(s)
		}
	case 10:
		if holdBack(s, fifo, 24) && !fifo {
			holdBack(s, fifo, largecase.Size)
		}
	case 11:
		clockJumps(s)
	case 0:
		stream(s, fifo)
	}
}

// rounds are short conversations, each with new delays. Each ends in silence.
func rounds(s *play.Stage, fifo bool) {
	for range 8 {
		for i := range sim.ID(processes * processes) {
			setDelay(s, i/processes, i%processes, 2*ms<<s.Rand.IntN(7), fifo)
		}
		for range 2 + s.Rand.IntN(4) {
			say(s, s.Now(), s.AnyServer())
			s.Run(s.Between(0, ms<<s.Rand.IntN(6)))
		}
		if !awaitDelivery(s) {
			return
		}
	}
}

// holdBack delays one letter for seconds, while its sender broadcasts so many texts, and its
// receiver a few. It reports whether all were delivered.
func holdBack(s *play.Stage, fifo bool, texts int) bool {
	from := s.AnyServer()
	to := (from + 1 + sim.ID(s.Rand.IntN(processes-1))) % processes
	setDelay(s, from, to, 6*time.Second, fifo)
	for i := range texts {
		say(s, s.Now(), from)
		s.Run(ms)
		setDelay(s, from, to, 10*ms, fifo)
		if i%(texts/3) == 1 {
			say(s, s.Now(), to)
		}
	}
	return awaitDelivery(s)
}

// slowTexts plays the run that opens the exercise on every link, because any process could be
// a sequencer. While a text is slow on that link, its sender speaks again, and so does a third process.
func slowTexts(s *play.Stage) {
	fast := sim.Link{Latency: sim.Constant(5 * ms)}
	for from := range sim.ID(processes) {
		for step := range sim.ID(processes - 1) {
			s.SetLinks(fast)
			s.Run(100 * ms) // older letters arrive, so the third process has no gap to wait for
			setDelay(s, from, (from+1+step)%processes, 100*ms, false)
			say(s, s.Now(), from)
			s.Run(15 * ms)
			s.SetLinks(fast)
			say(s, s.Now(), from)
			say(s, s.Now(), (from+1+(step+1)%(processes-1))%processes)
			if !awaitDelivery(s) {
				return
			}
		}
	}
}

// clockJumps has b speak when it has heard the answers to a text of a, and a has
// not. So a's clock must jump, or its last answer is too early to settle b's text.
func clockJumps(s *play.Stage) {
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
			return
		}
	}
}

// stream has a process speak until it has delivered its first text, and so often that a
// timer never fires if each text sets it again.
func stream(s *play.Stage, fifo bool) {
	s.SetLinks(sim.Link{Latency: sim.Constant(100 * ms), FIFO: fifo})
	id, began := s.AnyServer(), s.Now()
	first := say(s, began, id)
	for range 450 {
		s.Run(4 * ms)
		if deliveryOf(s, id, first).Value != nil {
			awaitDelivery(s)
			return
		}
		say(s, s.Now(), id)
	}
	s.Report(play.Wrong(began+speaking, "starved", "%s did not deliver its text %q for %v while more texts followed, although a message takes only 100 ms.",
		s.Config.Names[id], first, s.Now()-began).Blame(id, play.LastStep))
}

func setDelay(s *play.Stage, from, to sim.ID, most time.Duration, fifo bool) {
	if from != to {
		s.Apply(sim.SetLink(0, sim.Group{from}, sim.Group{to}, sim.Link{Latency: sim.Uniform(most/2, most), FIFO: fifo}))
	}
}

// isDelivered reports whether there are enough outputs for all texts. The rule surplus finds wrong ones.
func isDelivered(s *play.Stage) bool { return len(s.Outputs()) >= processes*len(s.Config.Requests) }

func awaitDelivery(s *play.Stage) bool {
	return s.Within(10*time.Second, func() bool { return isDelivered(s) })
}
