package program

import (
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/command/spelling"
)

var unknown = regexp.MustCompile(`^undefined: (?:\w+\.)?(\w+)$|has no field or method (\w+)\)$`)

// misspelt finds, for a name that Go does not know, the one that was meant: it
// fits in that place, and differs by a slip of the hand.
func (b *Book) misspelt(r Run, p Problem) string {
	m := unknown.FindStringSubmatch(p.Message)
	if m == nil || p.Cell != r.Number || p.Line == 0 || p.Column == 0 {
		return ""
	}
	name := m[1] + m[2]
	at := lineStart(r.Source, p.Line-1) + p.Column - 1
	if at > len(r.Source) || !strings.HasPrefix(r.Source[at:], name) {
		return ""
	}
	// fitsAfter reports whether the selector is known if the name is replaced by "owner.selector".
	fitsAfter := func(owner, selector string) bool {
		from := at + len(owner) + 1
		rest := strings.TrimPrefix(r.Source[at+len(name):], "."+selector)
		return slices.Contains(b.fitting(r.ID, r.Source[:at]+owner+"."+selector+rest, from, from+len(selector)), selector)
	}
	if p.Message == "undefined: "+name && token.IsExported(name) {
		for _, owner := range b.qualifiers(r.Source) {
			if fitsAfter(owner, name) {
				return owner + "." + name
			}
		}
	}
	selector := submatch(`^\.([A-Z]\w*)`, r.Source[at+len(name):])
	best, least := "", 2*(2+len(name)/6)
	for _, known := range b.fitting(r.ID, r.Source, at, at+len(name)) {
		slips := 2 * spelling.Distance(name, known)
		if known[0] != name[0] { // seldom mistyped
			slips++
		}
		if slips > 2 && types.Universe.Lookup(known) != nil { // "receiver" is no slip for "recover"
			continue
		}
		if len(name) > 2 && slips < least && (selector == nil || fitsAfter(known, selector[1])) {
			best, least = known, slips
		}
	}
	return best
}

var qualified = regexp.MustCompile(`\b([a-z]\w*)\.[A-Z]`)

// qualifiers returns the first few names that the cells use as packages, beginning with those of a source.
func (b *Book) qualifiers(source string) (names []string) {
	for _, p := range b.pages {
		source += "\n" + p.source
	}
	for _, m := range qualified.FindAllStringSubmatch(source, -1) {
		if len(names) < 6 && !slices.Contains(names, m[1]) {
			names = append(names, m[1])
		}
	}
	return names
}
