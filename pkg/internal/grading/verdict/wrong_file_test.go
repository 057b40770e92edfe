package verdict

import (
	"strings"
	"testing"
)

const (
	backup = `{"faultline_work": 1, "progress": {}, "files": [{"path": "exercises/03a-exactly-once.ipynb", "content": {}}]}`
	script = "type Client struct{}\n\n%%\nnb.Card(exactlyonce.Check(\"retry\", new(Client)))\n"
)

func TestABackupOrScriptIsExplainedUnderAnyName(t *testing.T) {
	for text, kind := range map[string]string{backup: "Save all my work", "\ufeff" + backup: "Save all my work", script: "a script"} {
		for _, name := range []string{"faultline-work.json", "03a-exactly-once.ipynb", "03a.go", "homework"} {
			dir := lay(t, map[string]string{"ann/" + name: text})
			zip := lay(t, map[string]string{"ann/all.zip": zipped(t, name, text)})
			for _, path := range []string{dir, dir + "/ann", dir + "/ann/" + name, zip} {
				list, err := Class{Exercises: known}.Collect(t.Context(), []string{path})
				if err != nil || len(list) != 1 {
					t.Fatalf("%s: %v, %v", path, list, err)
				}
				if _, err := list[0].Read(); err == nil || !strings.Contains(err.Error(), kind) || !strings.Contains(err.Error(), "File → Download") {
					t.Errorf("%s with %s: %v", path, kind, err)
				}
			}
		}
	}
}

func TestABackupIsIgnoredOnlyBesideANotebook(t *testing.T) {
	dir := lay(t, map[string]string{
		"ann/03a.ipynb": "{}", "ann/work.json": backup,
		"ben/week1/03a.ipynb": "{}", "ben/week2/work.json": backup, "ben/week2/notes.json": `{"work": 1}`,
	})
	got := collected(t, dir, Class{Exercises: known}, dir)
	if strings.Count(got, "\n") != 3 || !strings.Contains(got, "ben | ben/week2/work.json | ben/week2/work.json: it is the backup") {
		t.Error(got)
	}
}
