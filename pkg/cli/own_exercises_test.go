//go:build !windows

package cli

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func TestABuiltProgramSaysHowToGetANewExercise(t *testing.T) {
	o := office{t, t.TempDir()}
	o.has(nextSteps(o.dir, "03b-dedup", true), "Next: cd ", "go run . release && go run . validate 03b-dedup\n", " build -o ")
	o.lacks(nextSteps(o.dir, "03b-dedup", false), " build -o ")
	if err := needCurrentProgram(clone); err != nil {
		t.Error(err)
	}
	o.write(exerciseList, `import "`+setup.Module+`/pkg/exercise/dedup"`)
	if err := needCurrentProgram(o.dir); err == nil || !strings.Contains(err.Error(), " build -o ") {
		t.Errorf("got %v", err)
	}
}

func TestAHandOutGainsAnExerciseDuringTheTerm(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	_, said := o.run(0, "release --students @/class --only 00c --course none")
	o.lacks(said, "left out")
	if err := os.CopyFS(o.path("mine"), os.DirFS(o.path("class"))); err != nil {
		t.Fatal(err)
	}
	solved := o.read(clone + "/solutions/00c-warm-up.ipynb")
	o.write("mine/exercises/00c-warm-up.ipynb", solved)
	for _, want := range []string{"was updated", "is up to date"} {
		out, _ := o.run(0, "release --students @/class --only 00c,03a --course none")
		o.has(out, want)
	}
	script := exec.Command("sh", "../class/update.sh")
	script.Dir = o.path("mine")
	if out, err := script.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	o.has(o.read(o.path("mine/README.md")), "03a-exactly-once.ipynb")
	o.has(o.read(o.path("mine/exercises/03a-exactly-once.ipynb")), "exactlyonce.Check")
	if o.read(o.path("mine/exercises/00c-warm-up.ipynb")) != solved {
		t.Error("the update has changed the student's work")
	}
}

func TestClassPageNamesWorkThatWasLeftInTheHandOut(t *testing.T) {
	o := sampleClass(t)
	o.run(0, "class @")
	o.lacks(o.read(o.path("out/class.html")), "added or changed")
	o.write("out/handout/exercises/00c-warm-up.ipynb", o.read(clone+"/solutions/00c-warm-up.ipynb"))
	o.write("out/handout/roster.csv", "name")
	o.run(0, "class @")
	o.has(o.read(o.path("out/class.html")), "exercises/00c-warm-up.ipynb, roster.csv")
}
