//go:build !windows

package cli

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
)

const smallSweep = "run retransmit --sweep table=none,disk --sweep loss=0.3,0.1,0.2 --set delay=7ms --runs 5 --seed 4"

// sameOutputs compares every output of a merge with that of a single run.
func (o office) sameOutputs(single, merge string) {
	o.Helper()
	for _, format := range []string{"", "--json", "--csv", "--each --json", "--each --csv"} {
		want, _ := o.run(0, single+" --plot @/single.svg "+format)
		got, _ := o.run(0, merge+" --plot @/merged.svg "+format)
		if got != want || o.read(o.path("single.svg")) != o.read(o.path("merged.svg")) {
			o.Errorf("%s %s, or its chart, differs: got\n%s\nwant\n%s", merge, format, got, want)
		}
	}
}

func (o office) refuses(command string, parts ...string) {
	o.Helper()
	out, said := o.run(2, command)
	if o.has(said, parts...); out != "" {
		o.Errorf("%s wrote %s", command, out)
	}
}

func TestShardsOfASweepMerge(t *testing.T) {
	for _, c := range []struct {
		command string
		shards  int
	}{
		{smallSweep, 4},
		{smallSweep, 7}, // more shards than runs at a point
		{"run retransmit --runs 2", 3},
		{"run retransmit --runs 3 --sweep loss=0.1", 2},
		{"run retransmit --runs 3 --sweep loss=0.1,0.2,0.1", 2},
	} {
		o, from := office{t, t.TempDir()}, ""
		for i := c.shards; i > 0; i-- {
			o.run(0, fmt.Sprintf("%s --each --json --shard %d/%d --out @/%[2]d.jsonl", c.command, i, c.shards))
			from += fmt.Sprintf(" @/%d.jsonl", i)
		}
		o.sameOutputs(c.command, "run --from"+from)
	}
}

func TestMergeNamesWhatIsWrongWithShards(t *testing.T) {
	o := office{t, t.TempDir()}
	part := func(flags string) string {
		out, _ := o.run(0, smallSweep+" --each --json "+flags)
		return out
	}
	o.write("parts/1.jsonl", part("--shard 1/4"))
	o.write("parts/4.jsonl", part("--shard 4/4"))
	o.refuses("run --from @/parts", "shards 2 to 3 of 4 are missing")
	o.write("parts/2.jsonl", part("--shard 2/4"))
	o.refuses("run --from @/parts", "shard 3/4 is missing")
	third := part("--shard 3/4")
	o.write("parts/3.jsonl", third[:len(third)-9])
	o.refuses("run --from @/parts", "line 7: the last line is truncated", "shard 3/4 has only 6 of its 7 runs")
	o.write("parts/3.jsonl", part("--shard 3/4 --runs 4"))
	o.refuses("run --from @/parts", "3.jsonl belongs to another job than", "--runs 4 instead of 5")
	o.write("parts/3.jsonl", strings.Replace(third, `"code":"`, `"code":"0`, 1))
	o.refuses("run --from @/parts", "3.jsonl, line 1: this was made by another version")

	o.write("parts/3.jsonl", third)
	o.write("parts/again.jsonl", "\ufeff"+strings.ReplaceAll(third, "\n", "\r\n"))
	o.sameOutputs(smallSweep, "run --from @/parts")
	_, said := o.run(0, "run --from @/parts")
	o.has(said, "again.jsonl repeats 7 runs, which count once")
	o.write("parts/again.jsonl", strings.Replace(third, `"sends":`, `"sends":9`, 1))
	o.refuses("run --from @/parts", "again.jsonl, line 1", "seed 6 appears twice with different results")
}

func TestMergeNamesUnequalParts(t *testing.T) {
	o := office{t, t.TempDir()}
	const sweep = "run retransmit --each --json --runs 10 --sweep loss=0.1,0.2"
	o.run(0, sweep+",0.3 --seed 1 --out @/a")
	o.run(0, sweep+" --seed 11 --out @/b")
	o.run(0, sweep+",0.3 --seed 21 --out @/c")
	out, said := o.run(0, "run --from @/a --from @/b --from @/c")
	o.has(out+said, "20 to 30 runs at each of 3 points", "loss=0.3 ack_loss=0.3 has 20 runs instead of 30, and lacks the seeds 11 to 20")
	out, said = o.run(0, "run --from @/a --from @/c")
	o.has(out+said, "20 runs at each of 3 points, seeds 1 to 10, 21 to 30", "a part may be missing")

	o.run(0, smallSweep+" --each --json --runs 2 --seed 7 --out @/a")
	o.run(0, smallSweep+" --each --json --runs 3 --out @/b")
	o.sameOutputs(smallSweep, "run --from @/a --from @/b")
}

var codeField = regexp.MustCompile(`,"code":"\w+"`)

// runs reads a finished file without the field that names the program's version.
func (o office) runs(name string) string { return codeField.ReplaceAllString(o.read(o.path(name)), "") }

func TestResume(t *testing.T) {
	o := office{t, t.TempDir()}
	const command = smallSweep + " --each --json --out @/runs --resume"
	whole, _ := o.run(0, smallSweep+" --each --json")
	for _, kept := range []int{0, 30} { // from no file, and from the finished one
		_, said := o.run(0, command)
		if o.runs("runs") != whole || kept > 0 && !strings.Contains(said, "30 runs are kept, and 0 remain") {
			t.Errorf("%s\n%s", said, o.read(o.path("runs")))
		}
	}
	o.refuses(command+" --set timeout=9", "it has runs that this command does not make")
	o.refuses(command+" --seed 5", "and the seeds 4;")

	other := codeField.ReplaceAllString(o.read(o.path("runs")), `,"code":"other"`)
	o.write("runs", other)
	o.refuses(command+" --runs 6", "another version of the program (code other")
	if o.read(o.path("runs")) != other {
		t.Error("a refusal changed the finished file")
	}
	o.write("runs", whole) // as an earlier release wrote it
	_, said := o.run(0, command+" --runs 6")
	o.has(said, "does not say which version", "30 runs are kept, and 6 remain")

	planned, _ := o.run(0, smallSweep+" --each --json --shard 1/1")
	lines := strings.SplitAfter(strings.Replace(planned, `"shard":"1/1",`, "", 1), "\n")
	killed := strings.Join(lines[:12], "") + lines[12][:40]
	o.write("runs", killed)
	out, said := o.run(0, "run --from @/runs")
	o.has(out+said, "2 to 5 runs at each of 3 points", "line 13: the last line is truncated, and was skipped", "it has 12 of 30 runs")
	o.refuses(command+" --runs 6", "it was made with --runs 5 instead of 6")
	o.refuses(command+" --set timeout=9", "instead of 9")
	o.refuses(command+" --shard 1/2", "shards of 1 instead of 2")
	o.refuses("run cristian --each --json --out @/runs --resume", "a run of retransmit among runs of cristian")
	if o.read(o.path("runs")) != killed {
		t.Error("a refusal changed the file")
	}
	_, said = o.run(0, command)
	if o.has(said, "truncated", "12 runs are kept, and 18 remain"); o.runs("runs") != whole {
		t.Errorf("resuming gave\n%s", o.read(o.path("runs")))
	}

	o.write("runs", "my thesis")
	o.refuses(command, "line 1: this is not a run")
	o.run(2, "run cristian --set least=60 --each --json --out @/runs")
	if left, _ := os.ReadDir(o.dir); len(left) != 1 || o.read(o.path("runs")) != "my thesis" {
		t.Errorf("a job without one finished run left %v", left)
	}
	o.run(0, smallSweep+" --each --json --out @/runs --shard 1/2")
	o.refuses(command+" --shard 2/2", "it holds shard 1/2 instead of 2/2")
	o.refuses("run retransmit --resume --each --json", "--out FILE")
	o.refuses("run retransmit --shard 1/2", "give --each --json")
	o.refuses("run retransmit --each --json --shard=", "write I/N")
}

func TestOutFollowsASymbolicLink(t *testing.T) {
	o := office{t, t.TempDir()}
	o.write("scratch/runs", "earlier")
	if err := os.Symlink(o.path("scratch/runs"), o.path("link")); err != nil {
		t.Fatal(err)
	}
	for _, format := range []string{"--each --json", "--csv"} {
		want, _ := o.run(0, "run retransmit --runs 2 "+format)
		o.run(0, "run retransmit --runs 2 --out @/link "+format)
		if _, err := os.Readlink(o.path("link")); err != nil || o.runs("scratch/runs") != want {
			t.Errorf("%s: the link or its target is wrong: %v", format, err)
		}
	}
}
