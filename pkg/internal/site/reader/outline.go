package reader

import (
	"maps"
	"path"
	"slices"
	"strings"
)

// entry is a lesson on the root page, or a group of exercises that has no lesson.
type entry struct {
	Title, Description string
	Address, Further   string // of the lesson and its further reading, or ""
	Exercises          []exerciseLink
	IsOnShortPath      bool
}

// part is a heading on the root page with its lessons.
type part struct {
	Title   string
	Lessons []entry
}

// lastPart is the title of the part that ends the course. Only reference follows it.
const lastPart = "To finish"

// outline lists the course's lessons by name, in the parts that Start here has. A description has to
// make sense to somebody who has read nothing else, because links to the page show it too.
var outline = []struct {
	title   string
	lessons [][2]string
}{
	{"The idea", [][2]string{
		{"00-start-here", "Run your first node, and learn to read the diagrams."},
		{"01-what-is-a-distributed-system", "See how many computers look like one, until one of them fails."},
	}},
	{"Four challenges", [][2]string{
		{"02-partial-failures", "A silent computer may be dead, slow or cut off. Choose a timeout, and count its mistakes."},
		{"03-unreliable-networks", "Messages get lost, delayed and duplicated. Find out what a missing answer proves."},
		{"04-no-global-clock", "Watch clocks drift apart, and find out how well they can be synchronised."},
		{"04.2-logical-clocks", "Put events in order without knowing the time."},
		{"05-byzantine-failures", "Compare computers that crash, that drop messages and that lie."},
	}},
	{"Limits", [][2]string{
		{"06-cap", "Cut the link between two servers, and choose between answering and being right."},
		{"07-two-generals", "Try to make two generals attack together when any messenger may be captured."},
		{"08-byzantine-generals", "See why one traitor defeats three generals, but not four."},
	}},
	{"Consensus", [][2]string{
		{"09-paxos", "Let competing servers agree on one value, although some of them crash."},
		{"10-raft", "Elect a leader, copy its log, and crash it."},
		{"11-pbft", "Keep four servers in agreement when one of them lies, even if it is the leader."},
		{"12-tendermint", "Let validators take turns to propose blocks that are final immediately."},
		{"13-nakamoto", "Mine blocks as Bitcoin does, and find out how many confirmations are enough."},
		{"13.2-inside-a-block", "Try to forge a block, and check real Bitcoin data with hashes and Merkle proofs."},
		{"13.3-stake-and-finality", "Replace mining with deposits, and punish validators that vote twice."},
		{"14-consensus-compared", "Measure the speed and the cost of five consensus algorithms on one network."},
	}},
	{"Replicas and time", [][2]string{
		{"15-replication", "Keep copies of data on several servers without losing a confirmed write."},
		{"16-timing-models", "Delay messages so that a protocol never decides, and then try two ways out."},
		{"17-eventual-consistency", "Spread updates by gossip, and merge copies that have changed independently."},
		{"17.2-total-order", "Sell three seats at three desks, which needs one order for all requests."},
	}},
	{lastPart, [][2]string{
		{"18-questions-to-consider", "Answer four questions about blockchains, and decide how long a shop should wait."},
	}},
	{"Reference", [][2]string{
		{"19-can-you-trust-this", "See how the simulator is tested against published results and known bugs."},
		{"89-three-charts", "Measure clock drift, message loss and consensus latency, and draw them with go-echarts and gonum/plot."},
		{"90-gallery", "Find each kind of chart, with the few lines of Go that draw it."},
		{"91-glossary", "Look up the terms of the course, each in a sentence or two."},
		{"92-go-primer", "Look up the Go that the course uses, and what a node can do."},
	}},
}

// placeOf returns the index of a lesson's part, and its description. A notebook
// that an instructor has added has no description, and comes after all parts.
func placeOf(name string) (index int, description string) {
	for i, p := range outline {
		for _, l := range p.lessons {
			if name == l[0] {
				return i, l[1]
			}
		}
	}
	return len(outline), ""
}

// number returns the start of a lesson's name, such as "13.2". Its further reading has the same.
func (l *lesson) number() string {
	number, _, _ := strings.Cut(path.Base(l.path), "-")
	return number
}

// furtherReading returns for each lesson the first notebook of further reading that has its number.
func (w *writer) furtherReading() map[*lesson]*lesson {
	further := map[*lesson]*lesson{}
	for _, f := range w.lessons {
		i := slices.IndexFunc(w.lessons, func(l *lesson) bool {
			return !l.isFurther() && l.path != tourPath && l.number() == f.number() && further[l] == nil
		})
		if f.isFurther() && i >= 0 {
			further[w.lessons[i]] = f
		}
	}
	return further
}

// parts groups all lessons but the tour, which the root page offers separately. Each has its
// exercises and its further reading. Those that belong to no lesson get entries of their own.
func (w *writer) parts(exercises []exerciseLink) []part {
	var parts []part
	for _, p := range outline {
		parts = append(parts, part{Title: p.title})
	}
	parts = append(parts, part{Title: "More lessons"})
	left := map[string][]exerciseLink{} // by lesson
	for _, e := range exercises {
		left[e.lesson] = append(left[e.lesson], e)
	}
	further := w.furtherReading()
	attached := slices.Collect(maps.Values(further))
	for _, l := range w.lessons {
		if l.path == tourPath || slices.Contains(attached, l) {
			continue
		}
		e := entry{Title: l.Title, Description: l.Description, Address: w.address(l.path), Exercises: left[l.number()]}
		e.IsOnShortPath = slices.Contains(w.paths.Short.Steps, l.path)
		delete(left, l.number())
		if f := further[l]; f != nil {
			e.Further = w.address(f.path)
		}
		parts[l.part].Lessons = append(parts[l.part].Lessons, e)
	}
	project := entry{Title: "The project", Description: "Build a blockchain of your own.", Exercises: left["project"]}
	delete(left, "project")
	others := entry{Title: "Other exercises"}
	for _, lesson := range slices.Sorted(maps.Keys(left)) {
		others.Exercises = append(others.Exercises, left[lesson]...)
	}
	last := &parts[slices.IndexFunc(parts, func(p part) bool { return p.Title == lastPart })]
	for _, e := range []entry{project, others} {
		if len(e.Exercises) > 0 {
			last.Lessons = append(last.Lessons, e)
		}
	}
	return slices.DeleteFunc(parts, func(p part) bool { return len(p.Lessons) == 0 })
}
