package verdict

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"sync"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// solutions are those of the exercises, which students do not get. Each is
// compiled once, when it is first needed.
type solutions struct {
	dir   string
	mu    sync.Mutex
	known map[string][]byte
}

func (s *solutions) compiled(ctx context.Context, w *sandbox.Workshop, e *exercise.Exercise) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if wasm := s.known[e.Name]; wasm != nil {
		return wasm, nil
	}
	wasm, err := s.build(ctx, w, e)
	if err != nil {
		return nil, fmt.Errorf("--secret needs the solution of %s to answer new questions, but it cannot be used (%v): grade in a clone of this version, which `git clone https://github.com/faultline-go/faultline` fetches", e.Name, err)
	}
	if s.known == nil {
		s.known = map[string][]byte{}
	}
	s.known[e.Name] = wasm
	return wasm, nil
}

func (s *solutions) path(e *exercise.Exercise) string {
	return filepath.Join(s.dir, e.Name+release.NotebookFile)
}

func (s *solutions) source(e *exercise.Exercise) (sandbox.Source, error) {
	n, err := notebook.Read(s.path(e))
	if err != nil {
		return sandbox.Source{}, err
	}
	return Extract(n, e)
}

func (s *solutions) build(ctx context.Context, w *sandbox.Workshop, e *exercise.Exercise) ([]byte, error) {
	source, err := s.source(e)
	if err != nil {
		return nil, err
	}
	return w.Build(ctx, source)
}

var lineDirective = regexp.MustCompile(`(?m)^//line ` + program.CellPrefix + `.*\n`)

// code returns what is compiled of a solution, without the numbers of its cells and lines.
// It returns "" for a solution that cannot be used.
func (s *solutions) code(e *exercise.Exercise) string {
	source, err := s.source(e)
	if err != nil {
		return ""
	}
	return lineDirective.ReplaceAllString(string(source.Code), "")
}
