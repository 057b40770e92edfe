package reader

// part is a heading on the root page with its lessons.
type part struct {
	Title   string
	Lessons []entry
}

// outline lists the course's lessons by name, in the parts of the module. A description has to
// make sense to somebody who has read nothing else, because links to the page show it too.
var outline = []struct {
	title   string
	lessons [][2]string
}{
	{"What is a distributed system?", [][2]string{
		{"00-start-here", "Run your first node, and learn to read the diagrams, in ten minutes."},
		{"01-what-is-a-distributed-system", "See how many computers look like one, until one of them fails."},
	}},
	{"Four challenges", [][2]string{
		{"02-partial-failures", "A silent computer may be dead, slow or cut off. Choose a timeout, and count its mistakes."},
		{"03-unreliable-networks", "Messages get lost, delayed and duplicated. Find out what a missing answer proves."},
		{"04-no-global-clock", "Watch clocks drift apart, and find out how well they can be synchronised."},
		{"04.2-logical-clocks", "Put events in order without knowing the time."},
		{"05-byzantine-failures", "Compare computers that crash, that drop messages and that lie."},
	}},
	{"The CAP theorem", [][2]string{
		{"06-cap", "Cut the link between two servers, and choose between answering and being right."},
	}},
	{"Consensus", [][2]string{
		{"07-two-generals", "Try to make two generals attack together when any messenger may be captured."},
		{"08-byzantine-generals", "See why one traitor defeats three generals, but not four."},
		{"09-paxos", "Let competing servers agree on one value, although some of them crash."},
		{"10-raft", "Elect a leader, copy its log, and crash it."},
		{"11-pbft", "Keep four servers in agreement when one of them lies, even if it is the leader."},
		{"12-tendermint", "Let validators take turns to propose blocks that are final immediately."},
		{"13-nakamoto", "Mine blocks as Bitcoin does, and find out how many confirmations are enough."},
		{"13.2-inside-a-block", "Try to forge a block, and check real Bitcoin data with hashes and Merkle proofs."},
		{"13.3-stake-and-finality", "Replace mining with deposits, and punish validators that vote twice."},
		{"14-consensus-compared", "Measure the speed and the cost of six consensus algorithms on one network."},
	}},
	{"Replication", [][2]string{
		{"15-replication", "Keep copies of data on several servers without losing a confirmed write."},
	}},
	{"Timing models", [][2]string{
		{"16-timing-models", "Delay messages so that a protocol never decides, and then try two ways out."},
	}},
	{"Four concepts to remember", [][2]string{
		{"17-eventual-consistency", "Spread updates by gossip, and merge copies that have changed independently."},
		{"17.2-total-order", "Sell ten seats at three desks, which needs one order for all requests."},
	}},
	{"Closing questions", [][2]string{
		{"18-questions-to-consider", "Answer four questions about blockchains with experiments."},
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

// parts groups all lessons but the tour, which the root page offers separately.
func (w *writer) parts() (parts []part) {
	all := make([]part, len(outline)+1)
	further := part{Title: "Further reading"}
	for _, l := range w.lessons {
		switch {
		case l.isFurther():
			further.Lessons = append(further.Lessons, entry{Title: l.Title, Address: w.address(l.path)})
		case l.path != tourPath:
			all[l.part].Lessons = append(all[l.part].Lessons, entry{l.Title, l.Description, w.address(l.path)})
		}
	}
	for i, p := range all {
		if p.Title = "More lessons"; i < len(outline) {
			p.Title = outline[i].title
		}
		if len(p.Lessons) > 0 {
			parts = append(parts, p)
		}
	}
	if len(further.Lessons) > 0 {
		parts = append(parts, further)
	}
	return parts
}
