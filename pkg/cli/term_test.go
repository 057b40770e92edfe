//go:build !windows

package cli

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// office is an instructor's folder.
type office struct {
	*testing.T
	dir string
}

func (o office) path(name string) string { return filepath.Join(o.dir, name) }

func (o office) write(name, text string) {
	o.Helper()
	if err := os.MkdirAll(filepath.Dir(o.path(name)), 0o755); err != nil {
		o.Fatal(err)
	}
	if err := os.WriteFile(o.path(name), []byte(text), 0o644); err != nil {
		o.Fatal(err)
	}
}

func (o office) read(path string) string {
	o.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		o.Fatal(err)
	}
	return string(data)
}

func (o office) has(text string, parts ...string) {
	o.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			o.Errorf("%q is missing from:\n%.3000s", part, text[max(0, strings.Index(text, "<section>")):])
		}
	}
}

// run runs a command in which @ stands for the folder, and $CLONE for the clone. Both may contain spaces.
func (o office) run(code int, command string) (stdout, stderr string) {
	o.Helper()
	args := strings.Fields(command)
	for i := range args {
		args[i] = strings.NewReplacer("@", o.dir, "$CLONE", clone).Replace(args[i])
	}
	var out, said bytes.Buffer
	if got := Main(args, &out, &said); got != code {
		o.Fatalf("%s: exit %d\n%s%s", command, got, &out, &said)
	}
	return out.String(), said.String()
}

const termSecret = "heliotrope-42"

const termCourse = `version: %s
timezone: America/New_York
roster: class.csv
by_hand: by-hand.csv
secret: ` + termSecret + `
late:
  percent_per_day: 10
exercises:
  04b:
    points: 50
    deadline: 2026-11-03 23:59
    worksheet: week1.csv
  04c:
    deadline: 2026-11-17
extensions:
  - student: s3
    exercise: 04b
    days: 3
teams:
  red: [s4, s5]
`

// TestTerm follows a class from the handout to the final table. The first exercise is
// handed in through Moodle, and the second one in git.
func TestTerm(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	pinned, err := coursefile.RunningProgram(clone).Line()
	if err != nil {
		t.Fatal(err)
	}
	o.write("course.yaml", fmt.Sprintf(termCourse, pinned))
	o.write("class.csv", "ID;Name;E-Mail\ns1;Ann Ax;ann@example.org\ns2;Ben Bo;ben@example.org\ns3;Cem Cu;cem@example.org\ns4;Di Du;di@example.org\ns5;=Eve Ek;eve@example.org\n")
	const course = " --course @/course.yaml"

	o.run(0, "release --students @/handout"+course)
	o.checkHandout()

	right := o.read(filepath.Join(clone, "solutions/04b-lamport-clock.ipynb"))
	flawed := strings.Replace(right, "env.Disk().Sync()", "", 1) // earns 40 of 50
	for folder, text := range map[string]string{"Ann Ax_11": flawed, "Ben Bo_12": right, "Cem Cu_13": right, "Di Du_14": right} {
		o.write("in/04b/week1/"+folder+"_assignsubmission_file/04b-lamport-clock.ipynb", text)
	}
	o.write("in/04b/week1/Ann Ax_11_assignsubmission_file/04c-vector-clock.ipynb", o.read(o.path("handout/exercises/04c-vector-clock.ipynb")))
	const onTime, late = `"Tuesday, November 3, 2026, 11:30 PM"`, `"Thursday, November 5, 2026, 9:15 PM"`
	o.write("week1.csv", "Identifier,Full name,Email address,Grade,Maximum grade,Last modified (submission)\n"+
		"Participant 11,Ann Ax,ann@example.org,,10.00,"+onTime+"\nParticipant 12,Ben Bo,ben@example.org,,10.00,"+late+"\nParticipant 13,Cem Cu,cem@example.org,,10.00,"+late+
		"\nParticipant 14,Di Du,di@example.org,,10.00,"+onTime+"\nParticipant 15,=Eve Ek,eve@example.org,,10.00,-\n")
	o.run(0, "class @")
	o.has(o.read(o.path("out/upload/moodle-04b.csv")), "ann@example.org,8", "ben@example.org,8", "cem@example.org,10", "di@example.org,10", "'=Eve Ek,eve@example.org,10")
	o.has(o.read(o.path("out/students/Ben-Bo.html")), "40 of 50 points,", "handed in on 2026-11-05 21:15 EST", "the deadline was 2026-11-03 23:59 EST", "for 2 days is 10 points")
	o.has(o.read(o.path("out/class.html")), "100 %: Ben Bo and the published solution", "100 %: team red and the published solution")
	archive, err := zip.OpenReader(o.path("out/upload/moodle-feedback-04b.zip"))
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	page, _ := fs.ReadFile(archive, "=Eve Ek_15_assignsubmission_file_/feedback.html")
	o.has(string(page), "all 50 points", "Handed in by the team red.")
	o.keepsSecret(os.DirFS(o.path("out/students")))

	// Ann appeals. Her notebook is graded alone with the same runs, and she gets points by hand.
	var card bytes.Buffer
	Main([]string{"grade", o.path("in/04b/week1/Ann Ax_11_assignsubmission_file/04b-lamport-clock.ipynb"), "--course", o.path("course.yaml")}, &card, io.Discard)
	if o.has(card.String(), "40 of 50 points.", "--secret WORD"); strings.Contains(card.String(), "nothing was handed in") {
		t.Error(&card)
	}
	o.write("by-hand.csv", strings.Replace(o.read(o.path("by-hand.csv")), "Ann Ax,04b-lamport-clock,,,", "Ann Ax,04b-lamport-clock,,2.5,Well argued.", 1))

	// Ben's commit is on time in New York but not in UTC. Two weeks later he starts over. Cem is a day late.
	solved, blank := o.read(filepath.Join(clone, "solutions/04c-vector-clock.ipynb")), o.read(o.path("handout/exercises/04c-vector-clock.ipynb"))
	o.commit("ben", solved, "2026-11-18T04:00:00Z")
	o.commit("ben", blank, "2026-12-01T12:00:00Z")
	o.commit("cem", blank, "2026-11-10T12:00:00Z")
	o.commit("cem", solved, "2026-11-18T12:00:00Z")
	o.commit("red", solved, "2026-11-17T12:00:00Z")

	o.run(0, "class @")
	o.has(o.read(o.path("out/grades.csv")), "ann@example.org,42.5,,42.5\n", "ben@example.org,40,100,140\n", "cem@example.org,50,90,140\n", "di@example.org,50,100,150\n", "eve@example.org,50,100,150\n")

	otherRules := strings.NewReplacer("percent_per_day: 10", "percent_per_day: 20", "2026-11-17", "2026-11-30")
	o.write("course.yaml", otherRules.Replace(fmt.Sprintf(termCourse, pinned)))
	o.run(0, "class @")
	o.has(o.read(o.path("out/grades.csv")), "ben@example.org,30,100,130\n", "cem@example.org,50,100,150\n")
}

func (o office) commit(student, notebook, when string) {
	o.write("in/repositories/"+student+"/04c-vector-clock.ipynb", notebook)
	for _, command := range []string{"init -q", "add -A", "-c user.name=a -c user.email=a@example.org -c gc.auto=0 commit -qm work"} {
		git := exec.Command("git", strings.Fields(command)...)
		git.Dir, git.Env = o.path("in/repositories/"+student), append(os.Environ(), "GIT_COMMITTER_DATE="+when)
		if out, err := git.CombinedOutput(); err != nil {
			o.Fatalf("git %s: %v\n%s", command, err, out)
		}
	}
}

func (o office) checkHandout() {
	o.has(o.read(o.path("handout/README.md")), bundle.Running(clone).Name, "go run ./pkg/lab", "What to hand in",
		"(exercises/04b-lamport-clock.ipynb) | 50 | Tuesday, 3 November 2026, 23:59 EST |", "loses 10%")
	if found, _ := filepath.Glob(o.path("handout/exercises/*.ipynb")); len(found) != 2 {
		o.Errorf("the class gets %q", found)
	}
	o.has(o.read(o.path("handout/Dockerfile")), "COPY")
	o.has(o.read(o.path("handout/MANUAL.md")), "package main")
	if container := o.read(o.path("handout/.devcontainer/devcontainer.json")); strings.Contains(container, "~/") {
		o.Errorf("a rebuild deletes the home directory:\n%s", container)
	}
	o.keepsSecret(os.DirFS(o.path("handout")))
}

// keepsSecret searches files that students get for the secret, the roster and solutions.
func (o office) keepsSecret(files fs.FS) {
	err := fs.WalkDir(files, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		data, _ := fs.ReadFile(files, path)
		if entry.Name() == "solutions" || strings.HasSuffix(entry.Name(), "versions") || bytes.Contains(data, []byte(termSecret)) || bytes.Contains(data, []byte("cem@example.org")) {
			o.Errorf("students get %s", path)
		}
		return nil
	})
	if err != nil {
		o.Error(err)
	}
}
