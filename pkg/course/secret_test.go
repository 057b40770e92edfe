package course

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// TestSecret: whatever the secret, a solution earns everything, and a submission
// that has learnt the public answers by heart fails the questions. The sample has
// one exercise with questions and one without. The exercises take the secrets in turn,
// because validate --full tries each solution with many seeds like a secret's.
func TestSecret(t *testing.T) {
	sample.Slow(t)
	const root = "../.."
	words := []string{"amber", "willow", "a b", "Ölberg", "4711", strings.Repeat("long", 99)}
	g, err := verdict.Open(t.Context(), root, Exercises)
	if err != nil {
		t.Fatal(err)
	}
	judged := func(t *testing.T, path, secret string) []verdict.Check {
		t.Helper()
		g.Secret = secret
		reports, err := g.Grade(t.Context(), []collect.Submission{{Path: path}})
		if err != nil || reports[0].Error != "" {
			t.Fatalf("%v %s", err, reports[0].Error)
		}
		return reports[0].Checks
	}
	asking := slices.DeleteFunc(withCode(), func(e *exercise.Exercise) bool { return !e.Asks() })
	others := slices.DeleteFunc(withCode(), (*exercise.Exercise).Asks)
	for i, e := range slices.Concat(sample.One(t, asking), sample.One(t, others)) {
		t.Run(e.Name, func(t *testing.T) {
			word := words[i%len(words)]
			for _, c := range judged(t, filepath.Join(root, release.Solutions, e.Name+release.NotebookFile), word) {
				if !c.Passed {
					t.Errorf("secret %q: the solution fails %s: %s", word, c.Name, c.Message)
				}
			}
			if !e.Asks() {
				return
			}
			path := learnt(t, root, e)
			public, hidden := judged(t, path, ""), judged(t, path, words[0])
			for i, c := range e.Checks {
				if c.Record == nil || c.Name == "tie" { // which has four inputs in all
					continue
				}
				if !public[i].Passed || hidden[i].Passed {
					t.Errorf("%s: with the public answers it passes the public check: %v (%s), and that of a secret: %v", c.Name, public[i].Passed, public[i].Message, hidden[i].Passed)
				}
			}
		})
	}
}

// learnt is a notebook whose functions look their answers up in a copy of the
// exercise's answers.json, and whose nodes do nothing.
func learnt(t *testing.T, root string, e *exercise.Exercise) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(root, "pkg", "exercise", filepath.Base(e.Package), "answers.json"))
	if err != nil {
		t.Fatal(err)
	}
	var answers map[string]exercise.Recorded
	if err := json.Unmarshal(data, &answers); err != nil {
		t.Fatal(err)
	}
	table := map[string]string{}
	for _, c := range e.Checks {
		if c.Record == nil {
			continue
		}
		var asked []string
		spy := exercise.Codes{}
		for _, f := range e.Functions {
			spy[f.Name] = func(in []byte) ([]byte, error) {
				asked = append(asked, f.Name+string(in))
				return []byte("null"), nil
			}
		}
		c.Record(map[string]exercise.Submission{"": {Codes: spy}})
		for i, right := range answers[c.Name].Right {
			table[asked[i]] = string(right)
		}
	}
	code := fmt.Sprintf("var table = %#v\n\n", table) + `func look(name string, in, out any) {
	key, _ := json.Marshal(in)
	_ = json.Unmarshal([]byte(table[name+string(key)]), out)
}
`
	for _, f := range e.Functions {
		in, out, _ := strings.Cut(strings.TrimPrefix(f.Signature, "func("), ") ")
		code += fmt.Sprintf("\nfunc %s(in %s) (out %s) {\n\tlook(%q, in, &out)\n\treturn out\n}\n", f.Name, in, out, f.Name)
	}
	for _, role := range e.Roles {
		code += fmt.Sprintf("\ntype %s struct{ %s.Idle }\n", role, filepath.Base(e.Package))
	}
	n := &notebook.Notebook{FormatMinor: 5, Cells: []*notebook.Cell{{Type: notebook.Code, ID: "learnt", Source: code}}}
	path := filepath.Join(t.TempDir(), e.Name+release.NotebookFile)
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	return path
}
