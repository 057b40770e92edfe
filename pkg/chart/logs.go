package chart

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// Log is the replicated log of one replica.
type Log struct {
	// Name is the replica's name, and Role is its current role, such as leader.
	Name, Role string
	// First is the index of the first entry. Zero means 1.
	First   int
	Entries []LogEntry
	// Committed is the last index that the replica knows to be committed, and Applied is the
	// last that it has applied. Zero means none.
	Committed, Applied int
}

// LogEntry is one entry of a log.
type LogEntry struct {
	// Term is the term or ballot in which the entry was created, and Command is its content.
	Term    int
	Command string
	// Overwritten marks an entry that has been replaced, or is being replaced.
	Overwritten bool
}

func (l Log) first() int { return max(l.First, 1) }

func (l Log) last() int { return l.first() + len(l.Entries) - 1 }

func (l Log) at(index int) (LogEntry, bool) {
	i := index - l.first()
	if i < 0 || i >= len(l.Entries) {
		return LogEntry{}, false
	}
	return l.Entries[i], true
}

const mostReplicas = 15

// Logs draws the logs of several replicas, aligned by index. Each entry shows its term and
// its command. A bar underlines the entries that the replica knows to be committed, and a
// triangle marks the last one that it has applied.
//
// An entry is hatched if another replica has committed a different one at that index. If
// both are committed, agreement is violated, and the entry is framed and crossed. If space
// is short, indices at which all logs agree and are committed are collapsed. Only Title,
// Note and Width of spec are used.
func Logs(spec Spec, logs ...Log) *Picture {
	t := &logTable{spec: spec, logs: logs}
	if err := t.check(); err != nil {
		return failed("logs: %w", err)
	}
	t.judge()
	t.columns()
	if t.folded != "" {
		t.spec.Note = clean(spec.Note + " " + t.folded)
	}
	s := sheet{spec: t.spec, legend: t.legend(), height: t.wanted(), body: t.draw}
	picture := s.picture(t.describe())
	return picture.redrawnBy(spec, func(s Spec) *Picture { return Logs(s, logs...) })
}

func (t *logTable) check() error {
	if err := cmp.Or(t.spec.check(), t.spec.X.checkLabelOnly("X", "the entries")); err != nil {
		return err
	}
	if n := len(t.logs); n == 0 || n > mostReplicas {
		return fmt.Errorf("there are %d logs: give 1 to %d", n, mostReplicas)
	}
	entries := 0
	for i, l := range t.logs {
		entries += len(l.Entries)
		name := named(l.Name, i)
		switch {
		case l.First < 0 || int64(l.First) > 1<<40:
			return fmt.Errorf("log %s begins at index %d: give 1 or more", name, l.First)
		case l.Committed < 0 || l.Applied < 0:
			return fmt.Errorf("log %s has committed %d and applied %d: give 0 or more", name, l.Committed, l.Applied)
		case l.Applied > l.Committed:
			return fmt.Errorf("log %s has applied entry %d but committed only %d: an entry must be committed before it is applied", name, l.Applied, l.Committed)
		case l.Committed > l.last():
			return fmt.Errorf("log %s has committed entry %d but ends at %d", name, l.Committed, l.last())
		}
	}
	if entries == 0 {
		return fmt.Errorf("no log has an entry: give at least one")
	}
	return nil
}

// verdict is what is to be said about an entry.
type verdict uint8

const (
	plainEntry verdict = iota
	conflict           // differs from what another replica has committed
	disagree           // and is committed itself
)

// judge compares every entry with those that others have committed.
func (t *logTable) judge() {
	t.low, t.high = t.logs[0].first(), 0
	for _, l := range t.logs {
		t.low, t.high = min(t.low, l.first()), max(t.high, l.last())
	}
	t.verdicts = make([]map[int]verdict, len(t.logs))
	for i, l := range t.logs {
		t.verdicts[i] = map[int]verdict{}
		for k := range l.Entries {
			index := l.first() + k
			switch {
			case !t.contradicted(i, index):
			case index <= l.Committed:
				t.verdicts[i][index] = disagree
				t.broken++
			default:
				t.verdicts[i][index] = conflict
				t.conflicts++
			}
		}
	}
}

// contradicted tells whether another replica has committed something else.
func (t *logTable) contradicted(replica, index int) bool {
	own, _ := t.logs[replica].at(index)
	for i, l := range t.logs {
		if other, is := l.at(index); i != replica && is && index <= l.Committed && (other.Term != own.Term || other.Command != own.Command) {
			return true
		}
	}
	return false
}

// uniform tells whether all logs have committed the same entry at an index.
func (t *logTable) uniform(index int) bool {
	for i, l := range t.logs {
		e, is := l.at(index)
		if !is && index >= l.first() || index > l.Committed || e.Overwritten || t.verdicts[i][index] != plainEntry {
			return false
		}
	}
	return true
}

func (t *logTable) describe() string {
	var parts []string
	for i, l := range t.logs {
		name := called(l.Name, "log", i)
		if l.Role != "" {
			name += " (" + clean(l.Role) + ")"
		}
		parts = append(parts, name+" "+t.entriesText(i))
	}
	text := fmt.Sprintf("Logs of %s, entries %d to %d: %s.", wording.Count(len(t.logs), "replica"), t.low, t.high, strings.Join(parts, "; "))
	if t.conflicts > 0 {
		text += fmt.Sprintf(" %s will have to be overwritten.", wording.Count(t.conflicts, "conflicting entry"))
	}
	if t.broken > 0 {
		text += fmt.Sprintf(" Committed entries that contradict another replica: %d.", t.broken)
	}
	return headline(t.spec) + text
}

// entriesText lists the last entries of a log, for the description.
func (t *logTable) entriesText(replica int) string {
	const most = 4
	l := t.logs[replica]
	var entries []string
	for index := max(l.first(), l.last()-most+1); index <= l.last(); index++ {
		e, _ := l.at(index)
		entries = append(entries, clean(fmt.Sprintf("entry %d %s (term %d%s)", index, e.Command, e.Term, t.remark(replica, index))))
	}
	switch {
	case len(entries) == 0:
		return "shows no entry"
	case len(entries) < len(l.Entries):
		return fmt.Sprintf("has committed %d, and ends with %s", l.Committed, strings.Join(entries, ", "))
	}
	return "has " + strings.Join(entries, ", ")
}

// remark is what is to be said about an entry after its command.
func (t *logTable) remark(replica, index int) string {
	l := t.logs[replica]
	e, _ := l.at(index)
	text := ""
	if index <= l.Committed {
		text += ", committed"
	}
	if index <= l.Applied {
		text += ", applied"
	}
	if e.Overwritten {
		text += ", overwritten"
	}
	switch t.verdicts[replica][index] {
	case conflict:
		text += ", conflicts with a committed entry"
	case disagree:
		text += ", contradicts what another replica has committed"
	}
	return text
}

func (l Log) title(i int) string {
	name := called(l.Name, "log", i)
	if l.Role != "" {
		name += " (" + clean(l.Role) + ")"
	}
	return name
}
