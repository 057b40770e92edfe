package reader

import (
	"fmt"
	"go/scanner"
	"go/token"
	"go/types"
	"html"
	"strings"
)

// highlight returns Go source as HTML, with a class for each kind of token. Text
// that is not Go, such as a kernel's commands, is kept as it is.
func highlight(source string) string {
	source = strings.ReplaceAll(source, "\r", "") // the scanner drops these from literals
	file := token.NewFileSet().AddFile("", -1, len(source))
	var s scanner.Scanner
	s.Init(file, []byte(source), nil, scanner.ScanComments)
	var b strings.Builder
	written := 0
	for position, kind, literal := s.Scan(); kind != token.EOF; position, kind, literal = s.Scan() {
		if class, start := tokenClass(kind, literal), file.Offset(position); class != "" {
			fmt.Fprintf(&b, `%s<span class="%s">%s</span>`, html.EscapeString(source[written:start]), class, html.EscapeString(literal))
			written = start + len(literal)
		}
	}
	return b.String() + html.EscapeString(source[written:])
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
