package definition

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Revision is one form in which a corrected declaration has been handed out. Students copy
// corrections into notebooks whose metadata stays as it was, so only these show what they copied.
type Revision struct{ Name, Tag string }

// Revisions returns both forms of each declaration that differs from the blank notebook of an earlier hand-out.
func (d *Definition) Revisions(blank *notebook.Notebook) (revisions []Revision) {
	f := newFitting(d, blank)
	then, now := f.own.tags(), f.today.tags()
	for _, name := range f.names() {
		for _, tag := range []string{then[name], now[name]} {
			if tag != "" && then[name] != now[name] {
				revisions = append(revisions, Revision{name, tag})
			}
		}
	}
	return revisions
}

// isRevision reports whether the notebook has a declaration exactly as some hand-out had it.
func (f *fitting) isRevision(name string) bool {
	own := f.own.declared[name]
	return own != nil && slices.Contains(f.History, Revision{name, parse(own).tag()})
}

// mayHaveCopied reports whether the notebook's declaration may come from another hand-out than its own.
func (f *fitting) mayHaveCopied(name string) bool {
	own, today := f.own.declared[name], f.today.declared[name]
	if own == nil || !slices.ContainsFunc(f.History, func(r Revision) bool { return r.Name == name }) {
		return false
	}
	if today != nil && (parse(today).isUnfinished() || parse(today).structType() != nil) {
		return !parse(own).includes(parse(today))
	}
	return f.isRevision(name)
}
