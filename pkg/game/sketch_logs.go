package game

import (
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/paxos"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// logsPicture draws the servers' logs. A crashed server keeps the log that it had. Of
// protocols other than Raft and Paxos, it shows what the servers have delivered.
func logsPicture(w *sim.World, nodes []sim.Node) (string, func() ([]byte, error)) {
	logs, legend := make([]chart.Log, len(nodes)), "The entries that each server has delivered"
	for id, node := range nodes {
		switch r := logOf(node).(type) {
		case *raft.Replica:
			logs[id], legend = raftLog(r), "Logs. Small number: term. Dashed: not committed."
		case *paxos.Replica:
			logs[id], legend = paxosLog(r), "Logs. Small number: ballot. Dashed: not decided."
		default:
			logs[id] = deliveredLog(w, sim.ID(id))
		}
	}
	return fmt.Sprint(logs), func() ([]byte, error) { return drawLogs(logs, legend).svg() }
}

func raftLog(r *raft.Replica) chart.Log {
	snapshot, _ := r.Terms()
	l := chart.Log{First: int(snapshot) + 1, Committed: int(r.CommitIndex())}
	for _, e := range r.Entries() {
		l.Entries = append(l.Entries, chart.LogEntry{Term: int(e.Term), Command: Say(e.Command)})
	}
	return l
}

func paxosLog(r *paxos.Replica) chart.Log {
	l := chart.Log{First: int(r.Delivered()) + 1, Committed: int(r.Delivered())}
	for i, slot := range r.Slots() {
		if i == 0 {
			l.First = int(slot.Index)
		}
		entry := chart.LogEntry{Term: int(slot.Ballot.Number)}
		if slot.Chosen || slot.Ballot != (paxos.Ballot{}) {
			entry.Command = Say(slot.Command)
		}
		l.Entries = append(l.Entries, entry)
	}
	return l
}

func deliveredLog(w *sim.World, id sim.ID) chart.Log {
	l := chart.Log{First: 1}
	for _, out := range w.Outputs() {
		if d, ok := out.Value.(consensus.Delivered); ok && out.Node == id && d.Entry.Index > 0 {
			for l.Committed = max(l.Committed, int(d.Entry.Index)); len(l.Entries) < l.Committed; {
				l.Entries = append(l.Entries, chart.LogEntry{})
			}
			l.Entries[d.Entry.Index-1].Command = Say(d.Entry.Command)
		}
	}
	return l
}

// entryAt returns the entry at an index. Its Command is empty if there is none.
func entryAt(l chart.Log, index int) chart.LogEntry {
	if i := index - l.First; i >= 0 && i < len(l.Entries) {
		return l.Entries[i]
	}
	return chart.LogEntry{}
}

// termColour returns the colour that the viewer's stage gives a term (components/cluster/terms.js).
func termColour(term int) string {
	names := []string{"blue", "orange", "purple", "teal", "pink", "gold"}
	style, _ := palette.Named(names[max(term-1, 0)%len(names)])
	return style.Hex()
}

// drawLogs draws the last indices of the logs, one row for each server.
func drawLogs(logs []chart.Log, legend string) *sketch {
	const columns, left, top, width, row = 6, 34, 22, 54, 38
	last := columns
	for _, l := range logs {
		last = max(last, l.First+len(l.Entries)-1)
	}
	s := newSketch(top+row*len(logs)+22, legend)
	s.text(sketchWidth/2, top+row*len(logs)+9, 13, softColour, legend, 80)
	for column := range columns {
		index, x := last-columns+1+column, left+column*width
		s.text(x+width/2-1, top-10, 13, softColour, fmt.Sprint(index), 8)
		for id, l := range logs {
			y, e := top+row*id, entryAt(l, index)
			if column == 0 {
				s.text(left/2, y+row/2-2, 14, inkColour, fmt.Sprint("n", id), 4)
			}
			if index < l.First {
				s.text(x+width/2-1, y+row/2-2, 13, softColour, "snapshot", 8)
			}
			if e.Command == "" {
				continue
			}
			committed := index <= l.Committed
			colour, tip := termColour(e.Term), fmt.Sprintf("n%d, index %d: %s", id, index, e.Command)
			if committed && slices.ContainsFunc(logs, func(other chart.Log) bool {
				theirs := entryAt(other, index).Command
				return index <= other.Committed && theirs != "" && theirs != e.Command
			}) {
				red, _ := palette.Named("red")
				colour, tip = red.Hex(), tip+". Another server has committed a different entry."
				fmt.Fprintf(s, `<rect x="%d" y="%d" width="%d" height="%d" fill="none" stroke="%s" stroke-width="3"/>`, x, y, width-3, row-4, colour)
			}
			s.box(x, y, width-3, row-4, colour, committed, tip)
			if e.Term > 0 {
				s.text(x+11, y+9, 13, colour, fmt.Sprint(e.Term), 3)
			}
			s.text(x+width/2, y+row/2+4, 13, inkColour, e.Command, 6)
		}
	}
	return s
}
