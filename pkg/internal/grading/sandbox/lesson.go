package sandbox

import (
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
)

// Package lesson imports charts and protocols, which a guest neither needs nor may have. A guest
// imports guestLesson instead, which exists only in the overlay, and has only the helpers for nodes.
const (
	lessonPackage = "github.com/faultline-go/faultline/pkg/lesson"
	guestLesson   = guestPackage + "/lesson"
)

// lessonOverlay returns the entry of an overlay that creates guestLesson.
func (w *Workshop) lessonOverlay() map[string]string {
	return map[string]string{
		filepath.Join(w.root, "pkg/lab/linked/guest/lesson/node.go"): filepath.Join(w.root, "pkg/lesson/node.go"),
	}
}

// withGuestLesson redirects a submission's imports of package lesson.
func withGuestLesson(code []byte) []byte {
	file, err := parser.ParseFile(token.NewFileSet(), "", code, parser.ImportsOnly)
	if err != nil {
		return code // the compiler will report it
	}
	for _, spec := range slices.Backward(file.Imports) {
		if importOf(spec).Path == lessonPackage {
			before, after := code[:spec.Path.Pos()-file.FileStart], code[spec.Path.End()-file.FileStart:]
			code = slices.Concat(before, []byte(strconv.Quote(guestLesson)), after)
		}
	}
	return code
}
