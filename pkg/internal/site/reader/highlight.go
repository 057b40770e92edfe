package reader

import (
	"fmt"
	"go/scanner"
	"go/token"
	"go/types"
	"html"
	"regexp"
	"strings"
)

// highlight returns Go source as HTML, with a class for each kind of token and with lines that
// can wrap. Text that is not Go, such as a kernel's commands, is kept as it is.
func highlight(source string) string {
	source = strings.ReplaceAll(source, "\r", "") // the scanner drops these from literals
	file := token.NewFileSet().AddFile("", -1, len(source))
	var s scanner.Scanner
	s.Init(file, []byte(source), nil, scanner.ScanComments)
	var b strings.Builder
	written := 0
	for position, kind, literal := s.Scan(); kind != token.EOF; position, kind, literal = s.Scan() {
		if class, start := tokenClass(kind, literal), file.Offset(position); class != "" {
			b.WriteString(html.EscapeString(source[written:start]))
			b.WriteString(linePattern.ReplaceAllString(html.EscapeString(literal), `$1<span class="`+class+`">$2</span>`))
			written = start + len(literal)
		}
	}
	return replace(linePattern, b.String()+html.EscapeString(source[written:]), wrappable)
}

// linePattern matches a line that is not blank, as its indentation and the rest.
var linePattern = regexp.MustCompile(`([ \t]*)(\S.*)`)

// wrappable puts a line's text into a box that wraps beside its indentation. The indentation and
// the line break stay outside the box, so that copying gives the source. cell.js does the same.
func wrappable(line []string) string {
	indentation, text := line[1], line[2]
	if indentation == "" {
		return `<span class="line">` + text + "</span>"
	}
	tabs := strings.Count(indentation, "\t")
	return fmt.Sprintf(`%s<span class="line" style="--tabs:%d;--spaces:%d">%s</span>`, indentation, tabs, len(indentation)-tabs, text)
}

func tokenClass(kind token.Token, literal string) string {
	switch {
	case kind.IsKeyword():
		return "keyword"
	case kind == token.COMMENT:
		return "comment"
	case kind == token.STRING || kind == token.CHAR:
		return "string"
	case kind == token.IDENT && types.Universe.Lookup(literal) != nil:
		return "builtin"
	case kind != token.IDENT && kind.IsLiteral():
		return "number"
	}
	return ""
}
