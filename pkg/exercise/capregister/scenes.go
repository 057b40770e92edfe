package capregister

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// players holds the servers in random order, and the start time of a scene. A scene
// is a short script that exposes a certain mistake: it says which servers write and
// read when, and which links are slow meanwhile.
type players struct {
	*play.Stage
	id    []sim.ID
	start time.Duration
}

const (
	writer = iota
	ann
	ben
	cleo
	dan
)

const (
	length = 1500 * ms // of a scene
	quick  = 10 * ms   // the usual delay of a link
	slow   = 500 * ms  // the delay of one that no majority need wait for
)

var everybody = sim.Group{0, 1, 2, 3, 4}

func delay(d time.Duration) sim.Link { return sim.Link{Latency: sim.Constant(d)} }

// perform lets one scene follow another, and says when they are over.
func perform(s *play.Stage, scenes ...func(players)) (end time.Duration) {
	s.Config.Link = delay(quick)
	for _, scene := range scenes {
		p := players{s, shuffled(s), end}
		scene(p)
		p.calm(length - 100*ms)
		end += length
	}
	return end
}

func (p players) put(who int, at time.Duration) { ask(p.Stage, p.id[who], p.start+at, true) }
func (p players) get(who int, at time.Duration) { ask(p.Stage, p.id[who], p.start+at, false) }

// link changes the links from one player to others.
func (p players) link(at time.Duration, from int, link sim.Link, to ...int) {
	var others sim.Group
	for _, who := range to {
		others = append(others, p.id[who])
	}
	p.AddFaults(sim.SetLink(p.start+at, sim.Group{p.id[from]}, others, link))
}

// calm makes every link quick.
func (p players) calm(at time.Duration) {
	p.AddFaults(sim.SetLink(p.start+at, everybody, everybody, delay(quick)))
}

// missed: what is written reaches Dan late, and he reads before it does.
func missed(p players) {
	p.link(0, writer, delay(slow), dan)
	p.put(writer, 0)
	p.get(dan, 300*ms)
}

// unfinished: a write has reached Ann, and is slow to reach the others. Ann reads
// it; then Cleo reads, and is slow to reach the writer and Ann.
func unfinished(p players) {
	p.put(writer, 0)
	p.link(15*ms, writer, delay(slow), ben, cleo, dan)
	p.link(15*ms, cleo, delay(slow), writer, ann)
	p.get(ann, 60*ms)
	p.get(cleo, 160*ms)
}

// few: a write reaches Ann at once, and the others much later. Before that Cleo
// reads, and reaches Dan first.
func few(p players) {
	p.link(0, writer, delay(slow), ben, cleo, dan)
	p.put(writer, 0)
	p.link(0, cleo, delay(slow), writer, ann, ben)
	p.get(cleo, 200*ms)
}

// overtaken: two writes overlap at one server, and the second one reaches half
// of the others first.
func overtaken(p players) {
	p.put(writer, 0)
	p.put(writer, 6*ms)
	p.link(23*ms, writer, delay(ms), cleo, dan)
	p.compare()
}

// together: two servers write at the same time, and each is heard first by
// another half.
func together(p players) {
	p.link(0, writer, delay(2*ms), ann)
	p.link(0, ben, delay(2*ms), cleo, dan)
	p.link(0, ben, delay(50*ms), writer, ann)
	p.put(writer, 0)
	p.put(ben, 0)
	p.compare()
}

// compare reads here and there and here again, one after the other.
func (p players) compare() {
	for i, who := range []int{ann, cleo, ann, dan, ann} {
		p.get(who, time.Duration(200+100*i)*ms)
	}
}

// behind: Dan misses two writes; then he writes, and others read.
func behind(p players) {
	p.link(0, writer, delay(slow), dan)
	p.put(writer, 0)
	p.put(writer, 100*ms)
	p.put(dan, 200*ms)
	p.get(ann, 300*ms)
	p.get(dan, 400*ms)
}

// stale: what is written reaches Ann and Ben long after Dan's newer value. Then Ann
// reads, and is slow to reach Dan.
func stale(p players) {
	p.put(writer, 0)
	p.link(15*ms, writer, delay(slow), ann, ben)
	p.put(dan, 100*ms)
	p.link(115*ms, dan, delay(slow), writer, cleo)
	p.link(530*ms, ann, delay(slow), dan)
	p.get(ann, 540*ms)
}

// half: Dan and Cleo miss two writes. Then Dan writes. He hears of them first from
// Ann, and last from Cleo that there were none.
func half(p players) {
	p.link(0, writer, delay(slow), cleo, dan)
	p.put(writer, 0)
	p.put(writer, 100*ms)
	p.link(0, dan, delay(slow), writer, ben)
	p.link(0, dan, delay(2*ms), ann)
	p.put(dan, 200*ms)
	p.get(ann, 300*ms)
}

// setback: while Ann waits for the copies of the writer and of Ben, a newer value
// reaches her and Dan. Then Ben reads, and is slow to reach the writer and Dan.
func setback(p players) {
	p.put(writer, 0)
	p.link(95*ms, writer, delay(slow), ben, cleo)
	p.link(95*ms, ann, delay(slow), cleo, dan)
	p.link(95*ms, ann, delay(50*ms), ben)
	p.get(ann, 100*ms)
	p.put(writer, 110*ms)
	p.link(290*ms, ben, delay(slow), writer, dan)
	p.get(ben, 300*ms)
}

// echo: a write reaches only Ann, whose answers come twice; the messages to the
// others are lost, and have to be sent again. Cleo then reads, and reaches only
// Dan, whose answers come twice as well.
func echo(p players) {
	lost, twice := delay(quick), delay(quick)
	lost.Loss, twice.Duplicate = 1, 1
	p.link(0, writer, lost, ben, cleo, dan)
	p.link(0, ann, twice, writer)
	p.link(0, cleo, lost, writer, ann, ben)
	p.link(0, dan, twice, cleo)
	p.put(writer, 0)
	p.get(cleo, 300*ms)
	p.calm(500 * ms)
}
