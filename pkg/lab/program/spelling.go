package program

import (
	"fmt"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/spelling"
)

var unknown = regexp.MustCompile(`^undefined: (?:\w+\.)?(\w+)$|has no field or method (\w+)\)$`)

// spellingCure returns the fix for a name that is misspelt, or that is a package's and stands alone.
func (b *Book) spellingCure(r Run, p Problem) string {
	var parts []string
	name, undefined := strings.CutPrefix(p.Message, "undefined: ")
	if undefined && token.IsIdentifier(name) && slices.Contains(b.Packages.Names(), name) && standsAlone(name, p) {
		parts = append(parts, fmt.Sprintf("`%s` is a package: type `%[1]s.` and press Tab to see its names", name))
	}
	// A package's name cannot stand alone, unless a cell uses it for a variable.
	meant := b.misspelt(r, p)
	isPackage := slices.Contains(b.Packages.Names(), meant) && submatch(`\b`+meant+`\b[^.]`, b.withAllCells(r.Source)) == nil
	if meant != "" && !(isPackage && standsAlone(name, p)) {
		parts = append(parts, "did you mean `"+meant+"`?")
	}
	return strings.Join(parts, "; or ")
}

// standsAlone reports whether a problem points to a name that no dot follows.
func standsAlone(name string, p Problem) bool {
	if p.Column < 1 || p.Column > len(p.Source) {
		return false
	}
	rest, found := strings.CutPrefix(p.Source[p.Column-1:], name)
	return found && !strings.HasPrefix(rest, ".")
}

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
		if known == name {
			continue
		}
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

// withAllCells returns a source, followed by that of each page.
func (b *Book) withAllCells(source string) string {
	for _, p := range slices.Concat(b.pages, b.below) {
		source += "\n" + p.source
	}
	return source
}

var qualified = regexp.MustCompile(`\b([a-z]\w*)\.[A-Z]`)

// qualifiers returns the first few names that the cells use as packages, beginning with those of a source.
func (b *Book) qualifiers(source string) (names []string) {
	source = b.withAllCells(source)
	for _, m := range qualified.FindAllStringSubmatch(source, -1) {
		isPackage := len(b.Packages.Named(m[1])) > 0 || strings.Contains(source, "/"+m[1]+`"`)
		if len(names) < 6 && isPackage && !slices.Contains(names, m[1]) {
			names = append(names, m[1])
		}
	}
	return names
}
