package collect

import (
	"fmt"
	"strings"
	"testing"
)

const (
	allWork  = `{"faultline_work": 1, "progress": {}, "files": [{"path": "exercises/03a-exactly-once.ipynb", "content": ` + blank + `}]}`
	exported = "type Client struct{}\n\n%%\nnb.Card(exactlyonce.Check(\"retry\", new(Client)))\n"
)

func TestABackupIsReadAndAScriptIsExplainedUnderAnyName(t *testing.T) {
	for text, problem := range map[string]string{allWork: "<nil>", "\ufeff" + allWork: "<nil>", exported: "a script"} {
		for _, name := range []string{"faultline-work.json", "03a-exactly-once.ipynb", "03a.go", "homework"} {
			dir := lay(t, map[string]string{"ann/" + name: text})
			zip := lay(t, map[string]string{"ann/all.zip": zipped(t, name, text)})
			for _, path := range []string{dir, dir + "/ann", dir + "/ann/" + name, zip} {
				list, err := Paths(t.Context(), []string{path}, known, nil)
				if err != nil || len(list) != 1 {
					t.Fatalf("%s: %v, %v", path, list, err)
				}
				if _, err := list[0].Read(); !strings.Contains(fmt.Sprint(err), problem) {
					t.Errorf("%s with %s: %v", path, problem, err)
				}
			}
		}
	}
}
