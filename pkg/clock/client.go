package clock

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Client asks a server for the time, in rounds: it makes some exchanges one
// after the other, believes the one with the least delay, and corrects its
// clock by that one's offset. With one exchange a round that is Cristian's
// client (1989); with several it has NTP's minimum-delay filter (RFC 5905).
// It outputs an [Estimate] for each round. A round in which no answer came
// ends without one.
type Client struct {
	// Server is whom it asks.
	Server sim.ID
	// Samples is how many exchanges a round has. Zero: 1.
	Samples int
	// Rounds is how many rounds there are. Zero: no end.
	Rounds int
	// Gap is the pause between the exchanges of a round, and Every that
	// between rounds. Zero: none.
	Gap, Every time.Duration
	// Timeout is how long it waits for an answer before it gives that exchange up.
	// With zero, it never gives up. It asks again after a second, or later on a slow
	// network, and then at growing intervals, and takes the first answer that comes.
	Timeout time.Duration
	// Slew is the most by which it makes its clock faster or slower to correct
	// it. Zero: it steps the clock, even backwards.
	Slew sim.Rate
	// Watch leaves the clock as it is: the client only estimates.
	Watch bool

	round, made int
	filter      Filter
	asked       []time.Duration // T1 of each question of the exchange that waits for an answer
	slowest     time.Duration   // the longest round trip so far
}

// Estimate is what a Client makes of a round: the exchange that it believes,
// how many it had, and what its clock showed at the end of the round, before
// it was corrected.
type Estimate struct {
	Exchange
	Samples int
	Clock   time.Duration
}

// Start begins the first round.
func (c *Client) Start(env sim.Env) {
	c.filter.Size = max(1, c.Samples)
	c.ask(env)
}

// ask begins an exchange.
func (c *Client) ask(env sim.Env) {
	c.made++
	c.send(env)
}

func (c *Client) send(env sim.Env) {
	c.asked = append(c.asked, env.Now())
	env.Send(c.Server, Ask{env.Now()})
	if c.Timeout > 0 {
		env.SetTimer("timeout", c.Timeout)
		return
	}
	const longestBackoff = 6 // 64 s, which is NTP's usual shortest polling interval
	backoff := time.Second << min(len(c.asked)-1, longestBackoff)
	env.SetTimer("timeout", max(backoff, 4*c.slowest))
}

// Receive takes the answer to a question that waits for one.
func (c *Client) Receive(env sim.Env, from sim.ID, message any) {
	tell, ok := message.(Tell)
	if !ok || from != c.Server || !slices.Contains(c.asked, tell.T1) {
		return
	}
	c.slowest = max(c.slowest, env.Now()-tell.T1)
	c.filter.Add(Exchange{tell.T1, tell.T2, tell.T3, env.Now()}, env.Elapsed())
	env.CancelTimer("timeout")
	c.proceed(env)
}

// Timer begins an exchange after a pause, gives one up, or repeats its question.
func (c *Client) Timer(env sim.Env, name string) {
	switch {
	case name != "timeout":
		c.ask(env)
	case c.Timeout > 0:
		c.proceed(env)
	default:
		c.send(env)
	}
}

// proceed goes on to the next exchange, or the next round.
func (c *Client) proceed(env sim.Env) {
	c.asked = nil
	pause := c.Gap
	if c.made >= c.Samples {
		c.conclude(env)
		if c.round++; c.Rounds > 0 && c.round >= c.Rounds {
			return
		}
		c.made, pause = 0, c.Every
	}
	if pause > 0 {
		env.SetTimer("ask", pause)
		return
	}
	c.ask(env)
}

func (c *Client) conclude(env sim.Env) {
	best, ok := c.filter.Best()
	if !ok {
		return
	}
	env.Output(Estimate{best.Exchange, c.filter.Len(), env.Now()})
	if !c.Watch {
		Set(env, best.Offset(), c.Slew)
	}
	c.filter.Clear()
}

// Set corrects the node's clock: at once if rate is 0, else by running it at
// most that much faster or slower, so that it never jumps and never goes
// backwards.
func Set(env sim.Env, by time.Duration, rate sim.Rate) {
	env.Adjust(by, SlewFor(by, rate))
}

// SlewFor is how long a correction takes at a rate, rounded up; 0 at rate 0.
// The correction is below two hours at 1 PPM, and a month at 500 PPM.
func SlewFor(by time.Duration, rate sim.Rate) time.Duration {
	if rate <= 0 {
		return 0
	}
	return share(by.Abs(), billion, int64(rate))
}
