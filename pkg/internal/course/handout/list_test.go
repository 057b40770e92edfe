package handout

import (
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const clone = "../../../.."

// cleaned returns a notebook of the clone without metadata, markers, and the cells that contain a text.
func cleaned(t *testing.T, name, without string) string {
	t.Helper()
	n := readNotebook(os.DirFS(clone), name)
	n.Metadata = nil
	n.Cells = slices.DeleteFunc(n.Cells, func(c *notebook.Cell) bool { return without != "" && strings.Contains(c.Source, without) })
	for _, c := range n.Cells {
		c.Metadata, c.Source = nil, strings.ReplaceAll(c.Source, "SOLUTION", "")
	}
	data, err := n.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func TestWhatStudentsGet(t *testing.T) {
	const ledger = "solutions/20a-ledger.ipynb"
	solved, err := os.ReadFile(clone + "/" + ledger)
	if err != nil {
		t.Fatal(err)
	}
	pictures := files{"notebooks/ring.svg": "a", "notebooks/img/a b.PNG": "b", "figures/c.jpg": "c", "notebooks/d.gif": "d", "exercises/e.png": "e"}
	lessons := files{
		"notebooks/22-week-3.ipynb": text(`![](ring.svg) ![b][b] <img width=9 src='../figures/c.jpg'> <!-- <img src=unused.png> --> ` +
			"`![](unused.png)`" + ` ![](gone.png) ![](../../far.png) ![](../solutions/key.png) ![](fake.svg) [x](roster.csv)\n\n[b]: img/a%20b.PNG`),
		"notebooks/further/23-CAP.ipynb": text("[large](../d.gif#top)"),
	}
	others := files{
		"notebooks/my-answers.ipynb": string(solved), "notebooks/further/24-more.ipynb": string(solved), "notebooks/fake.svg": string(solved),
		"notebooks/old/25-x.ipynb": string(solved), "exercises/20a-ledger.ipynb": string(solved), "exercises/mine.ipynb": string(solved),
		"notebooks/26-pasted.ipynb":       cleaned(t, ledger, "nb.Card"),
		"notebooks/27-own-answer.ipynb":   cleaned(t, layout.Blank+"/20a-ledger.ipynb", ""),
		"notebooks/28-quiz.ipynb":         cleaned(t, "solutions/00a-quiz.ipynb", ""),
		"notebooks/22-week-3-Copy1.ipynb": text("![](unused.png)"), "notebooks/22-week-3 (1).ipynb": text(""), "notebooks/Untitled.ipynb": text(""),
		"notebooks/unused.png": "", "notebooks/roster.csv": "", "solutions/key.png": "",
	}
	list, err := Select(clone, pictures.writeTo(t, lessons.writeTo(t, others.writeTo(t, t.TempDir()))))
	if err != nil {
		t.Fatal(err)
	}
	list.AddExercise("exercises/02b-ring.ipynb", []byte(text("![](e.png)")))
	others["notebooks/gone.png"], others["../far.png"] = "", ""
	same := func(got []string, want files) {
		t.Helper()
		if names := slices.Sorted(maps.Keys(want)); !slices.Equal(got, names) {
			t.Errorf("got %q\nwant %q", got, names)
		}
	}
	same(list.Lessons, lessons)
	same(slices.Sorted(maps.Keys(list.Pictures)), pictures)
	same(slices.Sorted(maps.Keys(list.LeftOut)), others)
}

func TestPicturesInASrcset(t *testing.T) {
	const page = `<picture><source srcset='a.png, b,c.png 2x,https://example.org/a.png 3x'><img alt='> src=e.png' SRCSET=d.png src=a.png></picture>`
	list, err := Select(clone, files{
		"notebooks/22-x.ipynb": text(page),
		"notebooks/a.png":      "a", "notebooks/b,c.png": "b", "notebooks/d.png": "d", "notebooks/e.png": "e",
	}.writeTo(t, t.TempDir()))
	if err != nil || len(list.Pictures) != 3 || len(list.LeftOut) != 1 {
		t.Fatalf("got %+v, %v", list, err)
	}
	const want = `<picture><source srcset="@YQ==, @Yg== 2x,https://example.org/a.png 3x"><img alt='> src=e.png' SRCSET="@ZA==" src="@YQ=="></picture>`
	if got := Embed(page, "notebooks", list.Pictures); got != strings.ReplaceAll(want, "@", "data:image/png;base64,") {
		t.Errorf("got %s", got)
	}
}

func TestCarriedCodeIsWork(t *testing.T) {
	for cells, want := range map[string]bool{"": false, `"my ledger"`: true} {
		part := strings.Replace(text(""), `{},"source"`, `{"faultline_carried":{"cells":[`+cells+`]}},"source"`, 1)
		root := files{"exercises/b.ipynb": part}.writeTo(t, t.TempDir())
		if got := HasWork(root, "exercises/b.ipynb", []byte(text(""))); got != want {
			t.Errorf("with the cells [%s], got %v", cells, got)
		}
	}
}

func TestWorkIsFoundWithoutMetadata(t *testing.T) {
	for source, want := range map[string]bool{"a stub": false, "my answer": true} {
		root := files{"exercises/b.ipynb": text(source)}.writeTo(t, t.TempDir())
		if got := HasWork(root, "exercises/b.ipynb", []byte(text("a stub"))); got != want {
			t.Errorf("with %q, got %v", source, got)
		}
	}
}

func TestStudentsGetAllOfOurLessons(t *testing.T) {
	list, err := Select(clone, committed.Course())
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range layout.LessonsIn(os.DirFS(committed.Course())) {
		if lessonName.MatchString(path.Base(name)) && !copyName.MatchString(name) && !slices.Contains(list.Lessons, name) {
			t.Errorf("%s is left out, because %s", name, list.LeftOut[name])
		}
	}
}

func TestAPackageCannotEmbedASolvedNotebook(t *testing.T) {
	root := files{"pkg/own/own.go": "//go:embed data\n", "pkg/own/data/a.json": cleaned(t, "solutions/20a-ledger.ipynb", "")}.writeTo(t, t.TempDir())
	if list, err := ForFolder(root, root); err != nil || list.LeftOut["pkg/own/data/a.json"] == "" {
		t.Errorf("got %+v, %v", list, err)
	}
}

func TestAnUpdateKeepsCarriedCode(t *testing.T) {
	const name = "exercises/b.ipynb"
	part := func(source, cells string) files {
		return files{name: strings.Replace(text(source), `{},"source"`, `{"faultline_carried":{"from":"a.ipynb","cells":[`+cells+`]}},"source"`, 1)}
	}
	for _, c := range []struct {
		latest files
		want   string
	}{{part("second", ""), "second"}, {files{name: text("no place for it")}, "first"}, {files{}, "first"}} {
		dir := part("first", `"my ledger"`).writeTo(t, part("first", "").sealed(t))
		_, err := Take(c.latest.sealed(t), dir)
		got, _ := os.ReadFile(dir + "/" + name)
		if err != nil || !strings.Contains(string(got), "my ledger") || !strings.Contains(string(got), c.want) {
			t.Errorf("the update to %q gives %s, %v", c.latest, got, err)
		}
	}
}
