package failureclasses

import (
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

// require notes a broken rule. kind is the symptom that the mistake has in a whole run,
// or "rule".
func (c conversation) require(ok bool, kind, format string, args ...any) {
	if !ok {
		c.Fail(c.Now(), kind, "%s "+format, append([]any{c.Config.Names[c.Me]}, args...)...)
	}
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
		c.require(times == 1, "rule", "has delivered %s %d times instead of once.", sim.Show(word), times)
		c.require(c.reached(word, has[word]...), "rule", "has not forwarded %s to all nodes that may not have it.", sim.Show(word))
	}
	if c.large() {
		const overtaken = 13 // the next number of this origin
		late := Data{Origin: c.Others[0], Number: overtaken, Value: truth}
		c.flood(late)
		words = []Data{{Origin: late.Origin, Number: 1, Value: truth}, late, {Origin: late.Origin, Number: overtaken + 1, Value: truth}}
		for _, word := range words {
			c.Tell(word, c.Others[1])
			c.listen(due)
			times := len(c.told[Delivered(word)])
			c.require(times == 1, "many broadcasts", "has delivered %s %d times instead of once. It last arrived after about %d later broadcasts.", sim.Show(word), times, largecase.Size)
		}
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
	c.require(times == 1, "many instances", "has delivered %s %d times instead of once. Its Ready messages arrived again after %d later broadcasts.", sim.Show(word), times, largecase.Size)
	c.require(len(c.told[Echo(word)]) == 0 || len(c.told[Echo(other)]) == 0, "many instances", "has echoed both %s and, after %d later broadcasts, %s.", sim.Show(word), largecase.Size, sim.Show(other))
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
	voted, votes := map[ballot]bool{}, map[any]int{}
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
		c.Tell(message, b.from)
		c.listen(10 * ms)
		other := word
		other.Value = values[1-slices.Index(values, word.Value)]
		c.supports(word, other, votes)
		c.supports(other, word, votes)
	}
	if c.large() {
		c.replay(Data{Origin: origin, Number: 3, Value: truth})
	}
}

// supports compares what the node has said for a word with the votes that it has
// heard. A node that is ready may echo that value, as in Bracha's paper, and one
// that has delivered need not echo.
func (c conversation) supports(word, other Data, votes map[any]int) {
	f, show := len(c.Others)/3, sim.Show(word)
	own := func(message any) int { return min(1, len(c.told[message])) }
	echoes, readies := votes[Echo(word)]+own(Echo(word)), votes[Ready(word)]
	ready, times := echoes > 2*f || readies > f, len(c.told[Delivered(word)])
	c.require(own(Echo(word)) == 0 || own(Echo(other)) == 0 && (votes[word] > 0 || ready), "rule", "has echoed %s, but must echo only one value: the first that the origin sent.", show)
	c.require(votes[word] == 0 || c.reached(Echo(word)) || times+own(Delivered(other))+own(Echo(other)) > 0, "rule", "has not echoed %s to all other nodes.", show)
	const after = " %s after %d valid echoes and %d valid readies; f is %d."
	c.require(ready || own(Ready(word)) == 0, "rule", "is ready for"+after, show, echoes, readies, f)
	kind := "some"
	if times > 0 {
		kind = "unconfirmed"
	} else if readies <= f {
		kind = "rule"
	}
	c.require(!ready || c.reached(Ready(word)), kind, "has not sent every other node a Ready for"+after, show, echoes, readies, f)
	readies += own(Ready(word))
	c.require(times == 0 || readies > 2*f, "few", "has delivered"+after, show, echoes, readies, f)
	c.require(times == 1 || readies <= 2*f, "rule", "has output Delivered %d times for"+after, times, show, echoes, readies, f)
}
