package handout

import (
	"reflect"
	"strings"
	"testing"
	"testing/fstest"

	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
)

func TestWhatAClassGets(t *testing.T) {
	const code = "`[a](gone.md)`\n```go\nf[int](x)\n# no heading\n```\n"
	clone := fstest.MapFS{}
	for name, text := range map[string]string{
		ManualIndex: "[teach](teach/a.md) [start](learn/start.md)",
		"docs/learn/start.md": code + "# Start\n[`b[0]`](a%20b.md#x) [the\nanswers](../teach/a.md#x) [given](../../exercises/1.ipynb) " +
			"[withheld](../../exercises/2.ipynb) [web](https://go.dev) [here](#start) ![shown](../pictures/a.png) ![again](../pictures/a.png) ![gone](x.png)",
		"docs/learn/a b.md":        "no title",
		"docs/reference/c.md":      "# C",
		"docs/teach/a.md":          "![a result](../pictures/result.png)",
		"docs/internals/a.md":      "",
		"docs/pictures/a.png":      "picture",
		"docs/pictures/result.png": "",
	} {
		clone[name] = &fstest.MapFile{Data: []byte(text)}
	}
	has := func(path string) bool { return path == "exercises/1.ipynb" }
	files, err := Manual(clone, has)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	handOut := fstest.MapFS{}
	for _, f := range files {
		names = append(names, f.Path)
		handOut[f.Path] = &fstest.MapFile{Data: f.Data}
	}
	if got, want := strings.Join(names, ", "), ManualIndex+", docs/learn/start.md, docs/learn/a b.md, docs/reference/c.md, docs/pictures/a.png"; got != want {
		t.Fatalf("a class gets %s, want %s", got, want)
	}
	if want := "\n\n- [Start](learn/start.md)\n- [a b](learn/a%20b.md)\n\n## Reference\n\n- [C](reference/c.md)\n"; !strings.HasSuffix(string(files[0].Data), want) {
		t.Errorf("the index is\n%s", files[0].Data)
	}
	want := code + "# Start\n[`b[0]`](a%20b.md#x) the\nanswers [given](../../exercises/1.ipynb) " +
		"withheld [web](https://go.dev) [here](#start) ![shown](../pictures/a.png) ![again](../pictures/a.png) gone"
	if got := string(files[1].Data); got != want {
		t.Errorf("the page is\n%s\nwant\n%s", got, want)
	}
	// An installed program builds its site from such a hand-out.
	if again, err := Manual(handOut, has); err != nil || !reflect.DeepEqual(again, files) {
		t.Errorf("selecting from a hand-out gives %q, %v", again, err)
	}
	if none, err := Manual(fstest.MapFS{}, has); none != nil || err != nil {
		t.Errorf("a clone without a manual gives %q, %v", none, err)
	}
}
