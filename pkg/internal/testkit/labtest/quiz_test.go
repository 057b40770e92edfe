//go:build browser

package labtest

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/testkit/axe"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const practiceQuiz = "exercises/00a-quiz.ipynb"

// quizForm is an expression for the form of a question, counted from 1.
func quizForm(number int) string {
	return fmt.Sprintf(`document.querySelector('.jp-NotebookPanel:not(.lm-mod-hidden) .faultline-quiz:has([aria-label="Your answer to question %d"])')`, number)
}

// openQuiz opens a quiz in place of the notebook that is open.
func (l *Lab) openQuiz(path string) *Page {
	l.t.Helper()
	awaited[bool](l, "open "+filepath.Base(path), fmt.Sprintf(`jupyterapp.commands.execute("docmanager:open", {path: %q}).then(() => (panel.dispose(), true))`, path))
	return &Page{lab: l, path: path}
}

// toQuestion waits for the quiz, which has no kernel to wait for, and scrolls to a question.
func (p *Page) toQuestion(number int) string {
	p.lab.t.Helper()
	p.lab.until(2*time.Minute, fmt.Sprint("see question ", number), fmt.Sprintf(`(() => {
		const panel = [...window.jupyterapp?.shell.widgets("main") ?? []].find(w => w.context?.path === %q && w.isVisible);
		const box = %s?.getBoundingClientRect();
		if (box?.height > 0 && box.top > 100 && box.bottom < innerHeight - 40 && !document.querySelector("#jupyterlab-splash")) return true;
		panel?.content.scrollToItem(%d, "center").catch(() => {});
	})()`, p.path, quizForm(number), 2*number))
	return quizForm(number)
}

// clickInput clicks a field or an option of a question.
func (p *Page) clickInput(number, index int) {
	p.lab.t.Helper()
	field := fmt.Sprintf(`%s.querySelectorAll("input")[%d]`, p.toQuestion(number), index)
	p.lab.click("the input", field)
	p.lab.until(10*time.Second, "see the input focused", "document.activeElement === "+field)
}

func (p *Page) formSays(number int, text string) {
	p.lab.t.Helper()
	p.lab.until(30*time.Second, "read "+text, fmt.Sprintf(`%s.innerText.includes(%q)`, quizForm(number), text))
}

// answerTwo answers question 1 with the keyboard and question 6 with a decimal comma,
// each wrongly at first.
func (p *Page) answerTwo() {
	questions := quiz.PracticeQuiz().Questions
	p.clickInput(1, (questions[0].Right+3)%4)
	p.press("Tab", "Enter")
	p.formSays(1, "Not quite")
	p.Screenshot("quiz-wrong")
	p.press("Shift+Tab", "ArrowDown", "Tab", "Enter")
	p.formSays(1, questions[0].Explanation)

	p.clickInput(6, 0)
	p.lab.hands().Type("add") // these letters are also commands of JupyterLab
	p.formSays(6, "not a number")
	p.press("Backspace", "Backspace", "Backspace")
	p.lab.hands().Type("1,4,4")
	p.formSays(6, "ambiguous")
	p.press("Control+a")
	p.lab.hands().Type(strings.Replace(questions[5].Solution(), ".", ",", 1))
	p.press("Enter")
	p.formSays(6, "Correct")
	p.Screenshot("quiz-right")
}

// tryToEdit double-clicks the text of a question and presses Enter. Neither may show its source.
func (p *Page) tryToEdit(number int) {
	p.lab.t.Helper()
	p.toQuestion(number)
	cell := fmt.Sprintf("panel.content.widgets[%d]", 2*number-1)
	p.lab.hands().DoubleClick(script(cell + `.node.querySelector(".jp-RenderedMarkdown > p:last-of-type")`))
	if !awaited[bool](p.lab, "look at the question", script(cell+".rendered")) {
		p.lab.t.Fatal("a double-click shows the question's source")
	}
	p.press("Enter")
	if !awaited[bool](p.lab, "look at the question", script(cell+".rendered")) {
		p.lab.t.Fatal("Enter shows the question's source")
	}
}

// clearQuiz clears the answers, and waits until the form of question 6 is empty.
func (p *Page) clearQuiz() {
	p.Press("Start over")
	p.lab.click("the dialog's button", `document.querySelector(".jp-Dialog-button.jp-mod-warn")`)
	p.Says(time.Minute, "was reset")
	p.press("Escape")
	p.lab.until(30*time.Second, "see an empty form", p.toQuestion(6)+`?.querySelector("input").value === ""`)
}

func TestACleanedQuizSaysHowToAnswer(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, practiceQuiz)
	z := quiz.GradedQuiz("four quite random words", quiz.Student{ID: "17"})
	n, err := z.Notebook()
	if err != nil {
		t.Fatal(err)
	}
	n.Metadata = nil
	for _, c := range n.Cells {
		c.Metadata = nil
	}
	const path = "exercises/mine.ipynb"
	if err := n.Write(filepath.Join(lab.Dir, path)); err != nil {
		t.Fatal(err)
	}
	within(lab, time.Minute, "open the quiz", chromedp.Navigate(lab.pageURL(path)))
	for _, text := range []string{"double-click the line", z.Questions[0].Options[0]} {
		lab.until(time.Minute, "read "+text, fmt.Sprintf(`document.body.innerText.includes(%q)`, text))
	}
	lab.until(time.Minute, "see the page", `!document.querySelector("#jupyterlab-splash")`)
	(&Page{lab: lab, path: path}).Screenshot("quiz-cleaned")
}

func TestQuizInTheLab(t *testing.T) {
	lab := Start(t, practiceQuiz)
	page := &Page{lab: lab, path: practiceQuiz}
	within(lab, time.Minute, "open the quiz", chromedp.Navigate(lab.pageURL(practiceQuiz)))
	page.tryToEdit(1)
	page.answerTwo()
	if violations := awaited[[]string](lab, "check accessibility", axe.Violations(t, ".faultline-quiz")); len(violations) > 0 {
		t.Error(violations)
	}
	page.Press("Verdict")
	page.Says(2*time.Minute, "00a-quiz: 8 of 100 points")
	lab.expectSaved() // Verdict saves the notebook
	page.Screenshot("quiz-verdict")
	if awaited[bool](lab, "look for a kernel", script(`Boolean(panel.sessionContext.session?.kernel || document.querySelector(".jp-Dialog"))`)) {
		t.Error("the quiz starts a kernel, or asks for one")
	}
	if sample.All() {
		within(lab, time.Minute, "open the quiz again", chromedp.Navigate(lab.pageURL(practiceQuiz)))
		page.toQuestion(6)
		page.formSays(6, "Correct")
	}
	page.clearQuiz()
}

func TestSiteQuiz(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab, _ := visit(t)
	lab.follow(startHere)
	page := lab.openQuiz(practiceQuiz)
	page.answerTwo()
	// A key in the student's copy does not count.
	awaited[bool](lab, "change a key", script(`(() => {
		const cell = panel.content.model.cells.get(6), field = cell.getMetadata("faultline_quiz");
		cell.setMetadata("faultline_quiz", {...field, key: {...field.key, value: 99}});
		cell.sharedModel.setSource("99");
		return true;
	})()`))
	page.Press("Verdict")
	page.Says(time.Minute, "00a-quiz: 8 of 100 points")
	page.saysHowToHandIn()
	lab.expectSaved()
	page.Screenshot("site-quiz-verdict")
	page.clearQuiz()

	const secret, name = "four quite random words", "00b-graded-quiz.ipynb"
	graded := quiz.GradedQuiz(secret, quiz.Student{ID: "17", Name: "Anna <b>$Berg$</b>"})
	n, err := graded.Notebook()
	if err != nil {
		t.Fatal(err)
	}
	data, _ := n.Bytes()
	lab.drop(name, data)
	lab.until(time.Minute, "see the upload", `document.querySelector(".jp-DirListing-content").textContent.includes("00b-graded-quiz")`)
	page = lab.openQuiz("notebooks/" + name) // an upload goes into the folder that is shown
	page.toQuestion(1)
	lab.until(30*time.Second, "read the name", `document.body.innerText.includes("Anna <b>$Berg$</b> (17)")`)
	page.Screenshot("site-graded")
	page.clickInput(6, 0)
	page.lab.hands().Type(graded.Questions[5].Solution())
	page.Press("Verdict")
	page.Says(time.Minute, "no readable answer yet: 1, 2, 3, 4, 5, 7,")
	page.saysHowToHandIn()
	downloaded := page.download()
	if n, err = notebook.Read(downloaded); err != nil {
		t.Fatal(err)
	}
	if result, err := quiz.Mark(n, quiz.Graded, secret); err != nil || !result.Answers[5].Correct {
		t.Errorf("the downloaded quiz is not graded as it was answered: %v", err)
	}
	page.clearQuiz()
}
