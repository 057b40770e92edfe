package validate

import (
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
)

// mark divides what a submission prints from its verdict.
const mark = "\n\x00verdict\n"

// folderOf is the folder and the package of an entry in a native program.
func folderOf(number int) string { return fmt.Sprintf("v%d", number) }

// offer hands the submission in its package to the program.
func offer(folder string, s sandbox.Source) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, `package %s

import faultlineExercise "github.com/faultline-go/faultline/pkg/exercise"

func FaultlineSubmission() faultlineExercise.Submission {
	s := faultlineExercise.Submission{Nodes: faultlineExercise.Nodes{}, Codes: faultlineExercise.Codes{}}
`, folder)
	for _, role := range s.Roles {
		fmt.Fprintf(&b, "\ts.Nodes[%q] = faultlineExercise.Fresh(&%s{})\n", role, role)
	}
	for _, f := range s.Functions {
		fmt.Fprintf(&b, "\ts.Codes[%q] = faultlineExercise.CodeOf(%q, %s)\n", f.Name, f.Name, f.Name)
	}
	b.WriteString("\treturn s\n}\n")
	return []byte(b.String())
}

// program judges one of the submissions in its folders. Its arguments are the
// number, the least number of runs of each check, the first seed, and the checks unless
// all are meant. From exercise.Hidden on, the solution answers the questions. Or they are
// those that mutant.Verb says. Without arguments it prints the answers of all.
func program(dir, task string, numbers []int) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, "package main\n\nimport (\n\t\"encoding/json\"\n\t\"os\"\n\t\"runtime/debug\"\n\t\"strconv\"\n\n\t\"github.com/faultline-go/faultline/pkg/check\"\n\t\"github.com/faultline-go/faultline/pkg/exercise\"\n\t%q\n\ttask %q\n\n", mutantPackage, task)
	for _, n := range numbers {
		fmt.Fprintf(&b, "\t%q\n", "github.com/faultline-go/faultline/.faultline/validate/"+dir+"/"+folderOf(n))
	}
	b.WriteString(")\n\nvar offers = map[string]func() exercise.Submission{\n")
	for _, n := range numbers {
		fmt.Fprintf(&b, "\t\"%d\": %s.FaultlineSubmission,\n", n, folderOf(n))
	}
	fmt.Fprintf(&b, `}

type verdict struct {
	check.Result
	Symptom string %[1]s
}

func record() {
	all := map[string]exercise.Submission{}
	for number, offer := range offers {
		all[number] = offer()
	}
	all[""] = offers["0"]() // the solution
	answers := map[string]exercise.Recorded{}
	for _, c := range task.Exercise.Checks {
		if c.Record != nil {
			answers[c.Name] = c.Record(all)
		}
	}
	say(answers)
}

func say(result any) {
	os.Stdout.WriteString(%[2]q)
	_ = json.NewEncoder(os.Stdout).Encode(result)
}

func main() {
	debug.SetGCPercent(400) // the process is short-lived
	if len(os.Args) == 1 {
		record()
		return
	}
	if os.Args[1] == mutant.Verb {
		say(mutant.Judge(task.Exercise, offers[os.Args[3]](), os.Args[5:]))
		return
	}
	runs, _ := strconv.Atoi(os.Args[2])
	first, _ := strconv.ParseUint(os.Args[3], 10, 64)
	s := offers[os.Args[1]]()
	if first >= exercise.Hidden {
		s.Solution = offers["0"]().Codes
	}
	for i, c := range task.Exercise.Checks {
		task.Exercise.Checks[i].Runs = max(c.Runs, runs)
	}
	report := task.Exercise.Try(s, exercise.Options{First: first, Only: os.Args[4:]})
	list := make([]verdict, len(report.Results))
	for i, r := range report.Results {
		list[i] = verdict{r, r.Symptom}
	}
	say(list)
}
`, "`json:\"symptom\"`", mark)
	return []byte(b.String())
}
