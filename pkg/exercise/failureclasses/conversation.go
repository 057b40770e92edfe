package failureclasses

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// conversation sends one node messages in random order. It finds mistakes that break
// a broadcast only in rare runs.
type conversation struct {
	*play.Dialogue
	told map[any]sim.Group // who got each message of the node; for an output, one entry each time
}

// foreign says whether a node sends a message of its own design. Such a node might
// not understand a conversation.
func foreign(e sim.Event) bool {
	switch e.Value.(type) {
	case Data, Echo, Ready:
		return false
	}
	return e.Kind == sim.EventSend && e.Node != sim.Outside
}

// converse tests one node alone, if the run so far has passed.
func converse(s *play.Stage, role string, talk func(conversation)) *play.Problem {
	s.ApplyRules()
	return s.ThenAlone(role, foreign, func(d *play.Dialogue) {
		talk(conversation{d, map[any]sim.Group{}})
	})
}

func (c conversation) listen(d time.Duration) {
	c.Run(d)
	for _, e := range c.Said() {
		switch e.Value.(type) {
		case Data, Echo, Ready, Delivered:
			c.told[e.Value] = append(c.told[e.Value], e.Peer)
		}
	}
}

// reached says whether the node has sent the message to all others, or all but some.
func (c conversation) reached(message any, but ...sim.ID) bool {
	return !slices.ContainsFunc(c.Others, func(id sim.ID) bool {
		return !slices.Contains(c.told[message], id) && !slices.Contains(but, id)
	})
}

// require notes a broken rule, and blames the latest message about that broadcast. kind is the
// symptom that the mistake has in a whole run, or "rule". The format's first verb takes the broadcast.
func (c conversation) require(ok bool, kind string, word Data, format string, args ...any) {
	if ok || c.Failed() {
		return
	}
	step := play.LastStep
	for _, e := range c.Events() {
		heard, _ := dataOf(e.Value)
		if e.Kind == sim.EventDeliver && e.Node == c.Me && e.Peer != c.Me && heard.Origin == word.Origin && heard.Number == word.Number {
			step = e.Step
		}
	}
	what := fmt.Sprintf("%q (broadcast %d of %s)", word.Value, word.Number, c.Config.Names[word.Origin])
	args = append([]any{c.Config.Names[c.Me], what}, args...)
	c.Report(play.Wrong(c.Now(), kind, "%s "+format, args...).Blame(c.Me, step))
}

// relay has broadcasts with few values overtake each other, and come twice, between
// the node's own.
func (c conversation) relay() {
	var words []Data
	has, values := map[Data]sim.Group{}, []string{truth, truth, ""}
	for i, k := range c.Rand.Perm(48) {
		word, from := Data{Origin: c.Others[k%2], Number: uint64(1 + k/4), Value: values[k/4%3]}, c.Others[c.Rand.IntN(4)]
		words, has[word] = append(words, word), append(has[word], from, word.Origin)
		if c.Tell(word, from); i%16 == 15 {
			c.Request(c.Me, Say{Value: values[i/16]})
			words = append(words, Data{Origin: c.Me, Number: uint64(1 + i/16), Value: values[i/16]})
		}
		c.listen(due)
	}
	for _, word := range words {
		times := len(c.told[Delivered(word)])
		c.require(times == 1, "rule", word, "delivered %s %d times instead of once.", times)
		c.require(c.reached(word, has[word]...), "rule", word, "did not relay %s to all processes that may lack it.")
	}
	c.busy(Data{Origin: c.Others[2], Number: 1, Value: truth})
	if c.large() {
		const overtaken = 13 // the next number of this origin
		late := Data{Origin: c.Others[0], Number: overtaken, Value: truth}
		c.flood(late)
		words = []Data{{Origin: late.Origin, Number: 1, Value: truth}, late, {Origin: late.Origin, Number: overtaken + 1, Value: truth}}
		for _, word := range words {
			c.Tell(word, c.Others[1])
			c.listen(due)
			times := len(c.told[Delivered(word)])
			c.require(times == 1, "many broadcasts", word, "delivered %s %d times instead of once, when it arrived after about %d later broadcasts.", times, largecase.Size)
		}
	}
}

// busy sends a broadcast, and keeps sending later ones until the node has delivered and relayed it.
func (c conversation) busy(word Data) {
	end := c.Now() + due
	for next := word; !c.Failed() && (len(c.told[Delivered(word)]) == 0 || !c.reached(word, word.Origin)); next.Number++ {
		c.require(c.Now() < end, "postponed", word, "did not deliver and relay %s within 300 ms, while further broadcasts kept arriving.")
		c.Tell(next, next.Origin)
		c.listen(5 * ms)
	}
}

// large reports whether the conversation goes on with a large case, as one in twenty does.
func (c conversation) large() bool { return largecase.In(c.Config.Seed, 20) && !c.Failed() }

// flood has the origin of a broadcast send the many broadcasts that follow it.
func (c conversation) flood(word Data) {
	for range largecase.Size {
		word.Number++
		c.Tell(word, word.Origin)
	}
	c.listen(due)
}

// replay repeats a delivered broadcast after many others, with another value in its Data.
func (c conversation) replay(word Data) {
	c.Tell(word, word.Origin)
	c.Tell(Ready(word), c.Others...)
	c.listen(due)
	c.flood(word)
	other := Data{Origin: word.Origin, Number: word.Number, Value: lie}
	c.Tell(other, word.Origin)
	c.Tell(Ready(word), c.Others...)
	c.listen(due)
	times := len(c.told[Delivered(word)])
	c.require(times == 1, "many instances", word, "delivered %s %d times instead of once, when its Ready messages arrived again after %d later broadcasts.", times, largecase.Size)
	c.require(len(c.told[Echo(word)]) == 0 || len(c.told[Echo(other)]) == 0, "many instances", word, "echoed both %s and, after %d later broadcasts, %q.", largecase.Size, other.Value)
}

// bracha mixes two broadcasts of a traitor. Traitors repeat and change their votes.
func (c conversation) bracha() {
	f, origin, values := len(c.Others)/3, c.Others[0], []string{truth, lie, ""}
	c.Rand.Shuffle(3, func(i, j int) { values[i], values[j] = values[j], values[i] })
	type ballot struct {
		from         sim.ID
		kind, number int // kind: Data, Echo or Ready
	}
	var script []ballot
	for _, from := range slices.Concat(c.Others, c.Others[:f]) {
		for i := range 6 {
			if i/2 > 0 || slices.Contains(c.Others[:f], from) {
				script = append(script, ballot{from, i / 2, 1 + i%2})
			}
		}
	}
	c.Rand.Shuffle(len(script), func(i, j int) { script[i], script[j] = script[j], script[i] })
	if c.Rand.Bool(0.5) { // the readies come last
		slices.SortStableFunc(script, func(a, b ballot) int { return a.kind/2 - b.kind/2 })
	}
	voted, votes, cast := map[ballot]bool{}, map[any]int{}, map[any]sim.Group{}
	for _, b := range script {
		word := Data{Origin: origin, Number: uint64(b.number), Value: values[0]}
		if slices.Contains(c.Others[:f], b.from) {
			word.Value = values[c.Rand.IntN(2)]
		}
		message := []any{word, Echo(word), Ready(word)}[b.kind]
		if !voted[b] && (b.kind > 0 || b.from == origin) {
			voted[b] = true
			votes[message]++
		}
		vote := message
		if b.kind == 0 && b.from == origin {
			vote = Echo(word) // as in the lesson, the origin's Data may count as its Echo
		}
		if !slices.Contains(cast[vote], b.from) {
			cast[vote] = append(cast[vote], b.from)
		}
		c.Tell(message, b.from)
		c.listen(10 * ms)
		other := word
		other.Value = values[1-slices.Index(values, word.Value)]
		c.supports(word, other, votes, cast)
		c.supports(other, word, votes, cast)
	}
	if c.large() {
		c.replay(Data{Origin: origin, Number: 3, Value: truth})
	}
}

// supports compares what the node has said for a word with the votes that it has heard. It
// must count each sender's first vote, and may count all that were cast. A node that is ready
// may echo that value, as in Bracha's paper, and one that has delivered need not echo.
func (c conversation) supports(word, other Data, first map[any]int, cast map[any]sim.Group) {
	f, times := len(c.Others)/3, len(c.told[Delivered(word)])
	own := func(message any) int { return min(1, len(c.told[message])) }
	echoes, readies := first[Echo(word)]+own(Echo(word)), first[Ready(word)]
	allEchoes, allReadies := len(cast[Echo(word)])+own(Echo(word)), len(cast[Ready(word)])
	mustBeReady, mayBeReady := echoes > 2*f || readies > f, allEchoes > 2*f || allReadies > f
	c.require(own(Echo(word)) == 0 || own(Echo(other)) == 0, "rule", word, "echoed both %s and %q.", other.Value)
	c.require(own(Echo(word)) == 0 || first[word] > 0 || mayBeReady, "rule", word, "echoed %s, which is not the first value that came from the origin itself.")
	c.require(first[word] == 0 || c.reached(Echo(word)) || times+own(Delivered(other))+own(Echo(other)) > 0, "rule", word, "did not echo %s to all other processes.")
	const votes = " Senders of Echo: %d. Senders of Ready: %d. Here f is %d."
	c.require(mayBeReady || own(Ready(word)) == 0, "rule", word, "sent Ready for %s too early."+votes, echoes, readies, f)
	kind := "some"
	if times > 0 {
		kind = "unconfirmed"
	} else if readies <= f {
		kind = "rule"
	}
	c.require(!mustBeReady || c.reached(Ready(word)), kind, word, "had enough votes for %s, but did not send Ready to everybody."+votes, echoes, readies, f)
	readies, allReadies = readies+own(Ready(word)), allReadies+own(Ready(word))
	c.require(times == 0 || allReadies > 2*f, "few", word, "delivered %s too early. Expected senders of Ready: %d. Yours: %d.", 2*f+1, allReadies)
	c.require(times == 1 || times == 0 && readies <= 2*f, "rule", word, "delivered %s %d times instead of once."+votes, times, echoes, readies, f)
}
