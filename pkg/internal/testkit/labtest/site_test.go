//go:build browser

package labtest

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/internal/testkit/notebooktest"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sessiontest"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// A student follows the link, runs the first notebook, solves an exercise, loses
// the network, goes on, and hands the work in.
func TestSiteAsAStudent(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	const name = "04b-lamport-clock.ipynb"
	lab, server := visit(t)
	within(lab, time.Minute, "follow the link", chromedp.Navigate(lab.address))
	lab.click("Open the lab", `document.querySelector("#lab")`)
	lab.homeSays("0 of ")
	lab.snapshot("site-home")
	lab.choose("Start the course")
	page := lab.showing(startHere)
	page.givesWhatIsCommitted()
	page.Screenshot("site-first")
	if problem := lab.storeOffline(); problem != "" {
		t.Fatal(problem)
	}
	if strangers := page.Strangers(); len(strangers) > 0 {
		t.Errorf("the page has asked for %v", strangers)
	}

	page = lab.turnTo("exercises/" + name)
	page.Press("Hint")
	page.Says(time.Minute, "Hints for 04b")
	page.Solve(committed(t, "solutions/"+name), strings.Clone)
	lab.until(time.Minute, "see it saved unasked", script(`!panel.context.model.dirty`))
	lab.expectSaved()

	lab.loseNetwork(server)
	within(lab, time.Minute, "open a folder without its slash", chromedp.Navigate(strings.TrimSuffix(lab.address, "/")+"/lab"))
	page = lab.follow("exercises/" + name)
	page.RunAll(5 * time.Minute)
	checkCells(t, page.Cells())
	page.Press("Verdict")
	page.Says(2*time.Minute, "all 100 points")
	page.saysHowToHandIn()
	page.Screenshot("site-verdict")
	page.Press("Exercises")
	page.Says(time.Minute, "100 of 100 ✓\t1 given")
	said, err := exec.Command(filepath.Join(root, ".faultline/bin/faultline"), "grade", filepath.Dir(page.download()), "--csv").CombinedOutput()
	if err != nil || !strings.Contains(string(said), ",100,100") {
		t.Errorf("of the download, grade says %s (%v)", said, err)
	}

	page.Press("Start over")
	lab.click("the dialog's button", `document.querySelector(".jp-Dialog .jp-mod-warn")`)
	page.Says(time.Minute, "04b-lamport-clock-backup-")
	page.Press("Verdict")
	page.Says(2*time.Minute, ": 0 of 100 points")
	page.saysHowToHandIn()
	lab.click("the bar", `document.querySelector(".faultline-bar")`)
	lab.until(time.Minute, "read what differs", `document.querySelector(".jp-MarkdownViewer table")`)
	page.Screenshot("site-about")
}

// loseNetwork leaves the browser with nothing but the site's offline copy.
func (l *Lab) loseNetwork(server *httptest.Server) {
	l.t.Helper()
	server.Close()
	if _, err := chromedp.Call(l.browser, network.ClearBrowserCache, struct{}{}); err != nil {
		l.t.Fatal(err)
	}
}

// A student uploads a notebook, works in it with mistakes, and renames it carelessly.
func TestSiteKeepsAndExplains(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	const name = "04b-lamport-clock.ipynb"
	lab, _ := visit(t)
	lab.follow(startHere)
	solved := committed(t, "solutions/"+name)
	upload := func(path, old, new string) *Page {
		data, err := solved.Bytes()
		if err != nil || !bytes.Contains(data, []byte(old)) {
			t.Fatal(old, err)
		}
		encoded := base64.StdEncoding.EncodeToString(bytes.Replace(data, []byte(old), []byte(new), 1))
		awaited[bool](lab, "upload", fmt.Sprintf(`jupyterapp.serviceManager.contents.save(%q, {type: "file", format: "base64", content: %q}).then(() => true)`, path, encoded))
		page := lab.turnTo(path)
		page.Press("Verdict")
		return page
	}
	page := upload("exercises/mine.ipynb", "", "")
	page.Says(2*time.Minute, "all 100 points")
	page.Says(time.Minute, "by the grader's rules")
	page.Says(time.Minute, "Checked by Faultline ")
	page.Screenshot("site-uploaded")
	upload("exercises/typo.ipynb", ") bool {", ") bool { unused := 1;").Says(2*time.Minute, "from the top")
	upload("exercises/deep.ipynb", ") bool {", ") bool { var f func(int) int; f = func(n int) int { return f(n+1) + 1 }; f(0);").Says(3*time.Minute, "80 of 100 points")

	said := awaited[string](lab, "rename", `jupyterapp.serviceManager.contents.rename("exercises/typo.ipynb", "exercises/mine.ipynb").then(() => "renamed", (e) => e.message)`)
	if !strings.Contains(said, "exists already") {
		t.Errorf("renaming onto a notebook: %s", said)
	}
	if path := awaited[string](lab, "rename", `jupyterapp.serviceManager.contents.rename("exercises/typo.ipynb", "exercises/new.ipynb").then((m) => m.path)`); path != "exercises/new.ipynb" {
		t.Errorf("renamed to %s", path)
	}
}

// Verdict saves the notebook, and so does the page every five seconds. Here the
// page's save has written the file, but has not heard so, when Verdict is pressed.
func TestSiteVerdictDuringASave(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	const name = "04b-lamport-clock.ipynb"
	lab, _ := visit(t)
	page := lab.follow("exercises/" + name)
	page.Solve(committed(t, "solutions/"+name), strings.Clone)
	awaited[bool](lab, "hold up a save", `new Promise((written) => {
		const contents = jupyterapp.serviceManager.contents, save = contents.save;
		contents.save = async (...args) => {
			contents.save = save;
			const saved = await contents.save(...args);
			written(true);
			return new Promise((resolve) => { window.finishSave = () => resolve(saved); });
		};
		panel.context.save();
	})`)
	page.Press("Verdict")
	page.Says(time.Minute, "is being checked")
	// A second save that did not wait for the first one would have found the file changed after these reads.
	awaited[bool](lab, "let the save end", `(async () => {
		for (let i = 0; i < 10; i++) await jupyterapp.serviceManager.contents.get(panel.context.path, {content: true});
		finishSave();
		return true;
	})()`)
	page.Says(2*time.Minute, "all 100 points")
	lab.expectSaved()
}

// download chooses File → Download, and returns the file's path.
func (p *Page) download() string {
	p.Choose(0)
	path := p.lab.hands().Download(func() { p.lab.fileMenu("docmanager:download") })
	if want := filepath.Base(p.path); filepath.Base(path) != want {
		p.lab.t.Errorf("the download is named %s, want %s", filepath.Base(path), want)
	}
	return path
}

func (p *Page) givesWhatIsCommitted() {
	t := p.lab.t
	t.Helper()
	p.Command("notebook:clear-all-cell-outputs")
	p.RunAll(20 * time.Minute)
	got, err := notebook.Parse([]byte(awaited[string](p.lab, "read the notebook", `panel.content.model.toString()`)))
	if err != nil {
		t.Fatal(err)
	}
	jupyter.Normalise(setup.Home{Root: p.lab.Dir}, got)
	for i, cell := range committed(t, p.path).CodeCells() {
		if diff := notebooktest.DiffOutputs(cell.Outputs, got.CodeCells()[i].Outputs); diff != "" {
			t.Errorf("cell [%d], %.60q: %s", i+1, cell.Source, diff)
		}
	}
}

// The kernel of the page answers as the lab's does.
func TestSiteSessions(t *testing.T) {
	sample.Slow(t) // pkg/internal/site/kernel runs most of them without a browser
	t.Parallel()
	lab, _ := visit(t)
	lab.follow(startHere)
	sessiontest.Run(t, "../../../lab/jupyter/testdata/sessions/*.txt", sessiontest.Page, func(t *testing.T) sessiontest.Kernel { return lab.In(t).restarted() })
}

// The web version has the lab's main features. They share one visit, because a new browser has to
// load and warm up Go. Each of them also has a slow test that goes further.
func TestSiteFeatures(t *testing.T) {
	t.Parallel()
	lab, server := visit(t)
	lab.follow(startHere)
	t.Run("stop", func(t *testing.T) { lab.In(t).openNew("").stopsALoop() })
	t.Run("slider", func(t *testing.T) {
		page := lab.In(t).openNew(pingers, lossCell)
		page.Run(1)
		checkDrag(t, page)
	})
	t.Run("tour", func(t *testing.T) { lab.In(t).turnTo(tourPath).playAScene() })
	t.Run("exercise", func(t *testing.T) {
		page := lab.In(t).turnTo(clockExercise)
		page.Press("Hint")
		page.Says(time.Minute, "Hints for 04b")
		page.Solve(committed(t, "solutions/"+filepath.Base(clockExercise)), strings.Clone)
		page.Press("Verdict")
		page.Says(5*time.Minute, "all 100 points")
	})
	t.Run("debugger", func(t *testing.T) { lab.In(t).turnTo(raftExercise).debugsACheck(t, "site") })
	t.Run("cluster", func(t *testing.T) {
		checkElectionAndBranches(t, lab.In(t).openNew("%%\ngame.Cluster(\"raft\")", "").runCluster(0))
	})
	t.Run("offline", func(t *testing.T) {
		if problem := lab.In(t).storeOffline(); problem != "" {
			t.Fatal(problem)
		}
		lab.In(t).loseNetwork(server)
		lab.In(t).arrive(clockExercise)
	})
}

// stopsALoop runs an endless loop in the first cell, which also declares the constant kept, and presses ■.
func (p *Page) stopsALoop() {
	p.Type(0, "const kept = 42\n%%\nfmt.Println(\"begun\")\nfor {\n}")
	p.StartCell(0)
	outputs := `JSON.stringify(panel.content.model.cells.get(0).sharedModel.getOutputs())`
	p.lab.until(2*time.Minute, "see output as it comes", script(outputs+`.includes("begun")`))
	p.lab.click("■", `document.querySelector('[data-command="notebook:interrupt-kernel"]')`)
	p.lab.until(time.Minute, "see the cell stopped", script(outputs+`.includes("This cell was stopped.")`))
}

// What only a browser shows: ■, a chart that answers, help with its comments, and
// an experiment on several workers.
func TestSiteKernel(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab, _ := visit(t)
	page := lab.follow(startHere)
	ask := lab.restarted()
	page.Choose(0)
	page.Command("notebook:change-cell-to-code")
	page.stopsALoop()
	awaited[bool](lab, "see idle after comm_open", `panel.sessionContext.session.kernel.createComm("unknown").open().done.then(() => true)`)

	const compare = `import "syscall/js"
%%
copies, started := js.Global().Get("faultlineCopies"), 0
start := copies.Get("start")
copies.Set("start", js.FuncOf(func(_ js.Value, a []js.Value) any { started++; return start.Invoke(a[0], a[1]) }))
job := experiment.Job{Experiment: experiment.Must(experiment.Find("retransmit")), Runs: 101}
for ; started == 0 && job.Runs < 1e6; job.Runs *= 3 {
	alone := job
	alone.Workers = 1
	if fmt.Sprint(*experiment.Must(job.Do(context.Background()))[0]) != fmt.Sprint(*experiment.Must(alone.Do(context.Background()))[0]) {
		panic("the results differ")
	}
}
fmt.Print(kept, started > 1)`
	if a := ask(sessiontest.Request{Do: "execute", Code: compare}); fmt.Sprint(a.Outputs) != "[stdout: 42 true]" {
		t.Errorf("an experiment on several workers: %q", a.Outputs)
	}
	for word, want := range map[string]string{"sim.Messages": "registers the types", "len": "built-in function", "strings‸.Cut": "UTF-8"} {
		if a := ask(sessiontest.Request{Do: "inspect", Code: "%%\n_ = " + word}); !strings.Contains(a.Text, want) {
			t.Errorf("help on %s: %q", word, a.Text)
		}
	}
	page.Type(0, chartCell)
	page.Run(0)
	checkLines(t, page.Chart(0))
	checkEditor(t, page)
}

// The cell below the reader is built ahead, and yet what runs is what it says by then.
func TestSiteBuildsAhead(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab, _ := visit(t)
	page := lab.follow(startHere)
	lab.goIsWarm()
	page.Choose(1)
	page.Command("notebook:change-cell-to-code")
	awaited[bool](lab, "watch the requests to the kernel's worker", `(post => {
		Worker.prototype.postMessage = function (message, ...rest) {
			if (message.request?.msg_type === "expect" && JSON.stringify(message).includes("fmt.Print(\x60first")) window.expected = true;
			post.call(this, message, ...rest);
		};
		return true;
	})(Worker.prototype.postMessage)`)
	for _, word := range []string{"first", "second"} {
		page.Choose(1)
		page.Type(1, "%%\nfmt.Print(`first`)")
		evaluate[bool](page, `window.expected = false`)
		page.Choose(0)
		lab.until(time.Minute, "see the build begin", "window.expected")
		// Selecting the changed cell would have it built ahead too, on a machine that is slow to run it.
		got := awaited[string](lab, "run the cell with a change", script(fmt.Sprintf(`(async () => {
			const cell = panel.content.model.cells.get(1), code = cell.sharedModel.getSource().replace("first", %q);
			const future = panel.sessionContext.session.kernel.requestExecute({ code }, true, { cellId: cell.id });
			let printed = "";
			future.onIOPub = ({ content }) => { printed += content.text ?? ""; };
			await future.done;
			return printed + " " + performance.getEntriesByName("faultline-cell").at(-1).detail.ahead;
		})()`, word)))
		if want := fmt.Sprint(word, " ", word == "first"); got != want {
			t.Errorf("the output, and whether it was built ahead: got %q, want %q", got, want)
		}
	}
}

func TestSiteRunsAllNotebooks(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab, _ := visit(t)
	const watch = `(window.firstCells ??= []).push(new WeakRef(panel.content.widgets[0]))`
	evaluate[int](lab.follow(exercise), watch)
	for _, path := range []string{startHere, exercise} {
		evaluate[int](lab.turnTo(path), watch)
	}
	paths := layout.LessonsIn(os.DirFS(root))
	if len(paths) == 0 {
		t.Fatal("there are no notebooks")
	}
	for _, path := range sample.One(t, paths) {
		t.Run(filepath.Base(path), func(t *testing.T) { lab.In(t).turnTo(path).givesWhatIsCommitted() })
	}
	// If closed notebooks piled up in memory, a long visit would exceed its limit.
	// One may remain, because a browser does not promise to collect a particular object.
	var kept int
	if !hands.Poll(time.Minute, func() bool {
		if _, err := chromedp.Call(lab.browser, heapprofiler.CollectGarbage, struct{}{}); err != nil {
			t.Fatal(err)
		}
		kept = within(lab, time.Minute, "count the closed notebooks", chromedp.Evaluate[int](`firstCells.filter(cell => cell.deref()).length`))
		return kept <= 1
	}) {
		t.Errorf("%d of 3 closed notebooks are still in memory", kept)
	}
}

// Every solution earns all points in the browser. That a blank exercise earns none is a rule of validate.
func TestSiteChecksAllExercises(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab, _ := visit(t)
	lab.follow(startHere)
	withCode := slices.DeleteFunc(slices.Clone(course.Exercises), quiz.Is)
	for _, e := range sample.Of(t, withCode) {
		t.Run(e.Name, func(t *testing.T) {
			page := lab.In(t).turnTo("exercises/" + e.Name + ".ipynb")
			page.Solve(committed(t, "solutions/"+e.Name+".ipynb"), strings.Clone)
			page.Press("Verdict")
			page.Says(5*time.Minute, e.Name)
			want := fmt.Sprintf(": all %d points", e.Max())
			if got := awaited[string](page.lab, "read the verdict", panelText); !strings.Contains(got, want) {
				t.Errorf("want %q, got %.600s", want, got)
			}
		})
	}
}

func TestSiteGoesOnToEarlierHintsAndOffersNoSolution(t *testing.T) {
	sample.Slow(t)
	const name = "04b-lamport-clock.ipynb"
	lab, _ := visit(t)
	within(lab, time.Minute, "follow the link", chromedp.Navigate(lab.address))
	lab.click("Open the lab", `document.querySelector("#lab")`)
	lab.homeSays("0 of ")
	lab.choose("Start the course")
	lab.showing(startHere)
	page := lab.turnTo("exercises/" + name)
	solved, wrong := committed(t, "solutions/"+name), committed(t, "solutions/"+name)
	for _, c := range wrong.Cells {
		c.Source = strings.Replace(c.Source, "env.Disk().Sync()", "", 1)
	}
	page.Solve(wrong, strings.Clone)
	page.Press("Verdict")
	page.Says(5*time.Minute, "of 100 points")
	for _, says := range []string{"2 more hints", "1 more hint", "hints of an earlier step", "the hints for “crossing”"} {
		page.Press("Hint")
		page.Says(time.Minute, says)
	}
	page.Screenshot("site-earlier-hints")
	page.Solve(solved, strings.Clone)
	page.Press("Verdict")
	page.Says(5*time.Minute, "all 100 points")
	if evaluate[bool](page, `document.querySelector(".faultline-panel").textContent.includes("our solution")`) {
		t.Error("the site offers a solution")
	}
}
