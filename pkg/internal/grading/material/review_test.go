package material

import (
	"os"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestMisnamedMarkersAreRefused(t *testing.T) {
	problem := func(old, line string) error {
		return Read(classWith(t, ring, old, line+"\n"+old), nil).Own[0].Problem
	}
	for _, line := range []string{
		"BEGIN ANSWER", "<!-- begin model answer -->", "**End of answer**", "Solution starts here",
		"=== BEGIN MARK SCHEME ===", "BEGIN LÖSUNG", "begin soluton", "BEGIN_ANSWER 15 END_ANSWER", "<answer>15</answer>",
	} {
		mistake{name: line, path: ring, place: "cell 7, line 4 "}.expect(t, problem("Fifteen", line))
		mistake{name: line, path: ring, place: "cell 3, line 5 "}.expect(t, problem("n.me = m", "// "+line))
	}
	for _, line := range []string{"BEGIN TRANSACTION;", "Begin the answer with a number.", "## Answer", "start(answer)", "Start: answer,"} {
		must(t, problem("Fifteen", line))
	}
}

func TestNotesNameTheClassesFilesAndDeadLinks(t *testing.T) {
	base, dir := t.TempDir(), classWith(t, ring, "21-rings.ipynb)", "21-rings.ipynb) ![](../lessons/ring.svg)")
	const links = "[a](01-ours.ipynb#top) [b](../exercises/02b-ring-election.ipynb) [c](../exercises/02b-rnig.ipynb)"
	for _, path := range []string{base + "/notebooks/01-ours.ipynb", dir + "/lessons/21-rings.ipynb", dir + "/lessons/locks.ipynb"} {
		save(t, &notebook.Notebook{Cells: []*notebook.Cell{{Type: notebook.Markdown, Source: links}}}, path)
	}
	must(t, os.WriteFile(dir+"/lessons/ring.svg", []byte("<svg/>"), 0o644))
	course, notes, err := Read(dir, nil).Stage(base, t.TempDir())
	must(t, err)
	if len(notes) != 2 || !strings.Contains(notes[0], "lessons/locks.ipynb") || !strings.Contains(notes[1], "02b-rnig") {
		t.Errorf("the notes are %q", notes)
	}
	if exists(course, "notebooks/locks.ipynb") || !exists(course, "notebooks/ring.svg") {
		t.Error("the course must have the exercise's picture, but not the misnamed lesson")
	}
}
