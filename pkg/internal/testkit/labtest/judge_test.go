//go:build browser

package labtest

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestCheckJudgesWhatIsSeen(t *testing.T) {
	sample.Slow(t)
	Start(t, "go.mod", exercise).Open(exercise).judgesWhatIsSeen()
}

func TestSiteCheckJudgesWhatIsSeen(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab, _ := visit(t)
	lab.follow(exercise).judgesWhatIsSeen()
}

// find returns the index of the first code cell that contains a text.
func (p *Page) find(text string) int {
	p.lab.t.Helper()
	for i, c := range p.Cells() {
		if c.Type == "code" && strings.Contains(c.Source, text) {
			return i
		}
	}
	p.lab.t.Fatalf("no cell contains %q", text)
	return -1
}

// edit replaces a text in the first cell that has it, and does not run the cell.
func (p *Page) edit(old, replacement string) (cell int) {
	p.lab.t.Helper()
	cell = p.find(old)
	p.Type(cell, strings.Replace(p.Cells()[cell].Source, old, replacement, 1))
	return cell
}

// expect runs a cell, whose output must contain want, or be empty if want is.
func (p *Page) expect(when string, cell int, want string) {
	p.lab.t.Helper()
	p.Choose(cell)
	awaited[bool](p.lab, "run a cell", `jupyterapp.commands.execute("notebook:run-cell").then(() => true)`)
	if got := p.Shown(cell); !strings.Contains(got, want) || want == "" && got != "" {
		p.lab.t.Errorf("%s: want %q, got %q", when, want, got)
	}
}

// judgesWhatIsSeen works in the open exercise 03a, and runs as few cells as it can.
func (p *Page) judgesWhatIsSeen() {
	const passes, send = "this step passed (10 points)", "env.Send(exactlyonce.Bank, c.Waiting[0])"
	p.Solve(committed(p.lab.t, solution), strings.Clone)
	check := p.find(`nb.Card(exactlyonce.Check(new(Client), new(Server), "perfect"))`)

	transmit := p.edit(send, "// nothing is sent")
	for _, cell := range []int{p.find("type Client"), p.find(") find("), transmit, p.find(") accept("), p.find(") settle(")} {
		p.expect("a cell in its turn", cell, "")
	}
	p.expect("with a mistake", check, "0 of 10 points")
	p.edit("// nothing is sent", send)
	p.expect("one cell corrected and not run, and the given Receive skipped", check, passes)
	p.edit(send, "// nothing is sent")
	p.expect("a mistake typed and not run", check, "0 of 10 points")
	p.edit("// nothing is sent", send)

	awaited[bool](p.lab, "restart the kernel", `panel.sessionContext.restartKernel().then(() => true)`)
	p.expect("the first cell after a restart", p.find(") settle("), "")
	awaited[bool](p.lab, "restart the kernel", `panel.sessionContext.restartKernel().then(() => true)`)
	p.expect("a check after a restart", check, passes)

	// The cells that call transmit are correct, and must not be blamed.
	p.edit(send, "env.Send(exactlyonce.Bank)")
	p.expect("a cell that does not compile", check, "`Client.transmit`, from cell [3], does not compile")
	p.Screenshot("check-names-the-cell")

	p.expect("the broken cell itself", transmit, "not enough arguments")
	p.edit("env.Send(exactlyonce.Bank)", send)
	p.expect("the cell corrected and not run", check, passes)
	if old := p.Shown(transmit); old != "" {
		p.lab.t.Errorf("an old error stays above the card: %q", old)
	}
}

// The page's Verdict gives what TestOneJudge has the grader give, and code that does
// not return costs only the check that calls it.
func TestSiteVerdictIsTheGraders(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	const name, before = "04b-lamport-clock.ipynb", "a, b := pair.A, pair.B"
	lab, _ := visit(t)
	page := lab.follow("exercises/" + name)
	verdict := func(replace []string, says ...string) {
		t.Helper()
		page.Solve(committed(t, "solutions/"+name), strings.Clone)
		for i := 0; i < len(replace); i += 2 {
			page.edit(replace[i], replace[i+1])
		}
		page.Press("Verdict")
		page.Says(3*time.Minute, says[0])
		for _, text := range says[1:] {
			page.Says(time.Second, text)
		}
	}
	verdict([]string{"p.Time++", "c := clock.Lamport{Time: p.Time}\n\tp.Time = c.Tick()"},
		"20 of 100 points", "Code cell 2 from the top, line 3", "If clock is a package, do without it")
	page.Screenshot("site-refused-import")
	verdict([]string{"func (p *Process) tick", "var counter uint64\n\nfunc (p *Process) tick",
		"p.Time++\n\tenv.Disk().Put(\"time\", p.Time)\n\tenv.Disk().Sync()", "counter++\n\tp.Time = counter", "\t\tp.Time = max(p.Time, m.Time)\n", ""},
		"35 of 100 points", "its own copy of the variable counter")
	page.Screenshot("site-global-counter")
	verdict([]string{before, before + "\nfor a == a {}"}, "80 of 100 points", "is there an endless loop?") // a check of a function names no seed
	page.Screenshot("site-endless")
	page.expect("an endless check cell", page.find(`Before, "order"`), "is there an endless loop?")
	verdict([]string{"p.Time++", "p.Time++\nif p.Time == 1 && env.ID() == 0 { fmt.Print(strings.Repeat(`x`, 300_000)) }"},
		"all 100 points")
	verdict([]string{before, before + "\nif len(fmt.Sprint(make([]byte, 70<<20)[:1])) == 0 { return false }"},
		"80 of 100 points", "needed more than 48 MB of memory")
	verdict([]string{before, before + "\nfor began := time.Now(); time.Since(began) < 2100*time.Millisecond; {}"},
		"80 of 100 points", "One call of Before took more than 2s")
	verdict([]string{"env.Disk().Get(", "os.Exit(0); env.Disk().Get("}, "20 of 100 points", "called os.Exit")
}
