//go:build !windows

package cli

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/zoo"
)

func TestShardsOfASearchMerge(t *testing.T) {
	defer func(runs int) { batchRuns = runs }(batchRuns)
	batchRuns = 2
	o := office{t, t.TempDir()}
	for _, c := range []struct {
		search, want string
		code         int
	}{
		{"zoo raft/votes-twice --search 3", "3 runs, none failed", 1},
		{"zoo raft/votes-twice --search 14", "runs failed, the first with", 0},
	} {
		want, _ := o.run(c.code, c.search)
		for i := range 3 {
			t.Setenv("JOB_COMPLETION_INDEX", fmt.Sprint(i))
			o.run(0, fmt.Sprintf("%s --shard auto/3 --out @/%d.json", c.search, i))
		}
		if got, _ := o.run(c.code, c.search+" --merge @/2.json @/0.json @/1.json"); got != want {
			t.Errorf("%s: merged\n%s\nwant\n%s", c.search, got, want)
		}
		o.has(want, c.want, "batches of 2")
		o.refuses(c.search+" --merge @/2.json @/0.json", "shard 2/3 is missing")
		o.refuses("zoo half-quorum --search 9 --merge @", "0.json (shard 1/3) was made with a different mutant, and a different number of runs")
	}
	o.refuses("zoo skips-check --shard 1/2", "give --search too")
}

// TestASearchOfOneBatchIsTheLibrarys checks that batches do not change a short search.
func TestASearchOfOneBatchIsTheLibrarys(t *testing.T) {
	m, err := zoo.Find("skips-check")
	if err != nil {
		t.Fatal(err)
	}
	found, err := m.Search(t.Context(), explore.Options{Runs: 200, Aim: true})
	if got := mustCall(t, "zoo", "skips-check", "--search", "200"); err != nil || got != found.String()+"\n" {
		t.Errorf("got\n%s\nwant\n%v, %v", got, found, err)
	}
}

// takeFolder returns the files below a folder by path, and removes the folder.
func (o office) takeFolder(name string) map[string]string {
	files := map[string]string{}
	err := filepath.WalkDir(o.path(name), func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[path] = o.read(path)
		}
		return err
	})
	if err != nil || os.RemoveAll(o.path(name)) != nil {
		o.Fatal(err)
	}
	return files
}

func TestShardsOfAClassMerge(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	const command = "grade @/in --course @/course.yaml"
	course := "roster: class.csv\nsecret: " + quizSecret + "\nexercises:\n  00b: {points: 30}\n  04b: {points: 50}\nteams:\n  red: {members: [cem, di], exercises: [04b]}\n"
	o.write("course.yaml", course)
	o.write("class.csv", "id,name\nann,Ann Ax\nben,Ben Bo\ncem,Cem Cu\ndi,Di Du\neve,Eve Ek\n")
	o.run(0, "quiz --students @/out --course @/course.yaml")
	right := o.read(filepath.Join(clone, "solutions/04b-lamport-clock.ipynb"))
	flawed := strings.Replace(right, "env.Disk().Sync()", "", 1)
	solvedQuiz := o.solvedQuiz(quiz.Student{ID: "ann", Name: "Ann Ax"})
	for name, text := range map[string]string{"ann/04b": flawed, "ben/04b": flawed, "cem/04b": right, "eve/04b": "{", "ann/quiz": solvedQuiz, "ben/quiz": solvedQuiz} {
		o.write("in/"+name+".ipynb", text)
	}
	const shards = 4 // one for each different file, so the similar ones are in different shards
	for i := 1; i <= shards; i++ {
		out, _ := o.run(0, fmt.Sprintf("%s --shard %d/%d", command, i, shards))
		o.write(fmt.Sprintf("parts/%d.json", i), out)
	}
	o.write("parts/again.json", o.read(o.path("parts/2.json")))

	for _, format := range []string{"--csv", "--json", "", "--table --feedback @/pages"} {
		want, wantSaid := o.run(1, command+" "+format)
		var wantPages map[string]string
		if strings.Contains(format, "pages") {
			wantPages = o.takeFolder("pages")
			o.has(want, "ann,Ann Ax,29,40,69")
			o.has(wantPages[o.path("pages/class.html")], "Ann Ax and team red")
			o.has(wantPages[o.path("pages/students/Ann-Ax.html")], "<svg")
		}
		got, said := o.run(1, command+" --merge @/parts "+format)
		if got != want || said != o.path("parts/again.json")+" repeats shard 2/4, which counts once\n"+wantSaid {
			t.Errorf("%s: merged\n%s%s\nwant\n%s%s", format, got, said, want, wantSaid)
		}
		if wantPages != nil && !maps.Equal(o.takeFolder("pages"), wantPages) {
			t.Error("the merged feedback differs from that of one machine")
		}
	}

	const merge = command + " --csv --merge @/parts"
	o.refuses(command+" --csv --merge @/parts/1.json @/parts/4.json", "shards 2 to 3 of 4 are missing")
	o.refuses(merge+" --secret another", "1.json (shard 1/4) was made with a different secret", "4.json (shard 4/4)")
	o.refuses(merge+" --exercise 04b", "a different --exercise")
	second := o.read(o.path("parts/2.json"))
	for _, c := range []struct{ file, text, restored, want string }{
		{"course.yaml", course + "late: {percent_per_day: 5}\n", course, "a different course file"},
		{"in/cem/04b.ipynb", flawed, right, "a different set of submissions (new or changed since: " + o.path("in/cem/04b.ipynb")},
		{"parts/again.json", strings.Replace(second, `program":"`, `program":"0`, 1), second, "again.json (shard 2/4) was made with a different version"},
		{"parts/again.json", strings.Replace(second, `"2/4"`, `"2/5"`, 1), second, "again.json is shard 2/5, but"},
		{"parts/again.json", strings.Replace(second, `"results":{`, `"results":{ `, 1), second, "are both shard 2/4, but have different results"},
		{"parts/again.json", second[:len(second)/2], second, "again.json is truncated"},
	} {
		o.write(c.file, c.text)
		o.refuses(merge, c.want)
		o.write(c.file, c.restored)
	}
	o.takeFolder("in/ben")
	o.refuses(merge, "now missing: "+o.path("in/ben/04b.ipynb"))
	o.refuses(command+" --shard 1/2 --csv", "when you merge")
	o.refuses(command+" --shard 1/2 --out @/no/1.json", "writable folder")
	if strings.Contains(second, quizSecret) {
		t.Error("a shard's file has the secret")
	}
}
