//go:build browser

package reader

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// designer uses the tour's last scene.
type designer struct{ *visitor }

var card = find(".fs-scorecard")

// open loads the tour afresh. A new fragment alone would not do that.
func (d designer) open(address string) {
	d.t.Helper()
	d.Visit(d.address + "lab/index.html")
	d.Visit(address)
	d.Until(patience, "see the button that copies a link", d.button("Copy a link"))
}

func (d designer) button(name string) string {
	return fmt.Sprintf(`[...document.querySelectorAll(".fs-scorecard button")].find(b => b.textContent.startsWith(%q))`, name)
}

func (d designer) text(selector string) string {
	d.t.Helper()
	return webtest.Value[string](d.Browser, fmt.Sprintf(`%s.querySelector(%q).textContent`, card, selector))
}

func (d designer) says(selector, want string) {
	d.t.Helper()
	d.Until(patience, "read "+want, fmt.Sprintf(`%s.querySelector(%q)?.textContent.includes(%q)`, card, selector, want))
}

func (d designer) option(label, option string) string {
	return fmt.Sprintf(`[...%s.querySelectorAll('[aria-label=%q] label')].find(l => l.textContent === %q)`, card, label, option)
}

func (d designer) choose(label, option string) {
	d.t.Helper()
	d.Click(d.option(label, option))
	d.shows(label, option)
}

func (d designer) shows(label, option string) {
	d.t.Helper()
	d.Until(patience, "see the scorecard for "+option, fmt.Sprintf(`%s.scorecard.design[%q] === %q`, card, label, option))
}

// submit uses the keyboard.
func (d designer) submit() {
	d.t.Helper()
	d.Click(card + `.querySelector(".fs-prompt")`)
	d.TabTo(d.button("Let Alice try"))
	d.Press("Enter")
	d.says(":scope > [role=status]", "Successful thefts")
}

func (d designer) holds(what, condition string) {
	d.t.Helper()
	if !webtest.Value[bool](d.Browser, "Boolean("+condition+")") {
		d.t.Error("it is not true that", what)
	}
}

// inspect checks the card's size and accessibility, and takes a picture of it.
func (d designer) inspect(name string) {
	d.t.Helper()
	d.Settle()
	d.Do(card + `.scrollIntoView({ behavior: "instant" })`)
	d.Screenshot("scorecard-" + name)
	d.checkAccessibility(".fs-scorecard")
	d.holds(name+" fits a laptop", "innerWidth < 1000 || "+card+".offsetHeight <= 650")
	d.holds("each text fits its cell", `[...`+card+`.querySelectorAll("th, td, .fs-totals p")].every(e => e.scrollWidth <= e.clientWidth + 1)`)
}

// wantRow compares the thefts and the customers turned away.
func (d designer) wantRow(trick, want string) {
	d.t.Helper()
	got := webtest.Value[string](d.Browser, `[...`+d.button(trick)+`.closest("tr").cells].slice(1, 3).map(c => c.textContent).join(" ")`)
	if got != want {
		d.t.Errorf("%s: got %s, want %s", trick, got, want)
	}
}

func TestScorecardFollowsTheDesign(t *testing.T) {
	for _, look := range sample.Of(t, screens) {
		t.Run(look.Name, func(t *testing.T) {
			d := designer{newVisitor(t, ours)}
			d.Resize(look.width, look.height)
			d.Dark(look.dark)
			d.open(d.address + tourPage)
			d.choose("who may vote", "members only")
			d.holds("the figures wait for the reader", "!"+find(".fs-totals")+".checkVisibility()")
			if sample.All() {
				d.inspect("choice-" + look.Name)
			}
			d.submit()
			d.holds("the text below gives no goal away", `!document.body.innerText.includes("quorum of 5")`)
			d.wantRow("The lying computer", "100% 0%")
			d.wantRow("A hundred names", "0% 0%")
			d.says(".fs-resembles", "Raft")

			d.choose("quorum, out of 7", "7")
			d.says(".fs-totals", "Successful thefts 0% was 13%")
			d.Press("ArrowLeft") // the control has kept the focus
			d.shows("quorum, out of 7", "5")
			d.wantRow("The crash", "0% 100%")
			d.says(":scope > [role=status]", "Goal reached: Lose no bike")
			d.Do(card + `.closest(".faultline-outputs").dataset.faultlineState = "computing"`)
			d.inspect("computing-" + look.Name)

			d.choose("agreement by", "mining")
			d.choose("confirmations", "1")
			d.choose("in a partition", "keep selling")
			d.says(".fs-goals [data-earlier]", "1Lose no bike")
			if text := d.text(".fs-controls"); strings.Contains(text, "quorum") {
				t.Errorf("miners are offered a quorum: %s", text)
			}

			d.Click(d.button("March 2013"))
			d.says(".fs-replay .fs-caption", "Day ")
			d.Click(d.button("Skip to the end"))
			d.says(".fs-replay .fs-caption", "Alice has stolen one bike")
			d.inspect("replay-" + look.Name)
			d.TabTo(d.button("March 2013"))
			d.Press("Enter")
			d.Until(patience, "see the replay close", `!document.querySelector(".fs-replay")`)

			d.Click(d.button("The secret chain"))
			d.Click(d.button("Skip to the end"))
			d.says(".fs-ledgers", "secret chain")
			d.Settle()
			d.Screenshot("scorecard-secret-" + look.Name)
			d.Click(find("tbody[data-watching] .fs-close button"))

			d.Click(d.button("The broken cable"))
			d.says(".fs-replay .fs-caption", "Bob reaches only 2 of the computers") // it plays by itself
			d.Screenshot("scorecard-cable-" + look.Name)
		})
	}
}

func TestTheLongestCauseFitsBesideItsReplay(t *testing.T) {
	sample.Slow(t)
	d := designer{newVisitor(t, ours)}
	d.Resize(1366, 650)
	d.open(d.address + tourPage)
	d.choose("quorum, out of 7", "7")
	d.submit()
	d.Click(d.button("The lying computer"))
	d.Click(d.button("Skip to the end"))
	d.says(".fs-ledgers", "refused")
	d.inspect("refused")
}

func TestALinkReproducesTheScorecard(t *testing.T) {
	sample.Slow(t)
	author := designer{newVisitor(t, ours)}
	for _, name := range []string{"clipboard-read", "clipboard-write"} {
		permission := browser.SetPermissionParams{Permission: &browser.PermissionDescriptor{Name: name}, Setting: browser.PermissionSettingGranted}
		if _, err := chromedp.Call(author.Context(), browser.SetPermission, permission); err != nil {
			t.Fatal(err)
		}
	}
	author.open(author.address + tourPage)
	initial := author.text("table")
	author.choose("agreement by", "mining")
	author.choose("confirmations", "3")
	author.submit()
	author.Click(author.button("Copy a link"))
	author.says(".fs-share", "Copied")
	author.Do(`navigator.clipboard.readText().then(text => window.copied = text)`)
	author.Until(patience, "read the clipboard", "window.copied")
	link := webtest.Value[string](author.Browser, "copied")

	author.Visit(author.address)
	author.Visit(author.address + tourPage) // the page remembers the design
	author.says(".fs-controls", "confirmations")
	author.shows("confirmations", "3")

	friend := designer{newVisitor(t, ours)}
	friend.open(link)
	friend.says(".fs-share", "This is the design from your link.")
	if got, want := friend.text("table"), author.text("table"); got != want || got == initial {
		t.Errorf("the friend sees\n%s\nand the author\n%s", got, want)
	}
	if totals := friend.text(".fs-totals"); strings.Contains(totals, "was ") {
		t.Errorf("the friend sees a comparison with a design that they never saw: %s", totals)
	}
	friend.Until(patience, "see the card", `(({ top }) => top > -5 && top < innerHeight / 2)(`+card+`.getBoundingClientRect())`)
	friend.holds("a link leads to the start", fmt.Sprintf("%s.href === %q", find(".fs-invitation a"), strings.Split(link, "#")[0]))
	friend.inspect("shared")
	friend.open(strings.Split(link, "#")[0])
	friend.holds("the friend still gets to choose first", friend.button("Let Alice try")+".checkVisibility()")

	for damaged, want := range map[string]string{
		strings.Replace(link, "confirmations=3", "confirmations=<b>9", 1): "“<b>9” is not a choice for “confirmations”",
		link[:strings.LastIndex(link, "&")]:                               "no clear choice for “in a partition”",
	} {
		friend.open(damaged)
		friend.says(".fs-share", "This link is damaged")
		if message := friend.text(".fs-share"); !strings.Contains(message, want) || friend.text("table") != initial {
			t.Errorf("%s does not give the default design with the message %s: %s", damaged, want, message)
		}
	}
	friend.Screenshot("scorecard-damaged")
	friend.choose("in a partition", "keep selling")
	if hash := webtest.Value[string](friend.Browser, "location.hash"); hash != "" {
		t.Errorf("after a change, the address still has the design %s", hash)
	}
}

func TestReleasedLinksAndGoalsStillOpen(t *testing.T) {
	sample.Slow(t)
	const goal = "Lose at most ten bikes, with a typical wait of less than a second."
	d := designer{newVisitor(t, ours)}
	d.open(d.address + tourPage)
	d.Do(fmt.Sprintf(`localStorage.setItem("faultline-scene " + location.pathname + " Which chain would you build for Bob?",
		JSON.stringify({ goals: ["Lose no bike.", %q] }))`, goal))
	d.open(d.address + tourPage)
	d.says(".fs-goals [data-reached]:first-child", "Lose no bike.")
	d.says(".fs-goals [data-reached]:last-child", goal)

	d.choose("who may vote", "members only")
	d.Do(`location.hash = "#your-chain?agreement+by=voting&quorum%2C+out+of+7=5&in+a+partition=stop"`)
	d.says(".fs-share", "This is the design from your link.")
	d.shows("quorum, out of 7", "5")
	d.wantRow("A hundred names", "100% 100%")
}

func TestAReloadKeepsTheDesignAndThePlace(t *testing.T) {
	sample.Slow(t)
	d := designer{newVisitor(t, ours)}
	d.open(d.address + tourPage)
	d.submit()
	d.Click(d.option("agreement by", "mining")) // the reload does not wait for the answer
	top := card + ".getBoundingClientRect().top"
	before := webtest.Value[float64](d.Browser, top)
	for range 2 {
		d.Do(`(window.isOld = true, setTimeout(() => location.reload()))`)
		d.Until(patience, "see the card again", "!window.isOld && "+d.button("Copy a link"))
		d.holds("mining is chosen", d.option("agreement by", "mining")+".control.checked")
		d.holds("no control of voting shows", "!"+card+`.querySelector(".fs-controls").innerText.includes("quorum")`)
		d.holds("no other design's figures show",
			"!"+find(".fs-totals")+".checkVisibility() || "+card+`.scorecard.design["agreement by"] === "mining"`)
		d.says(":scope > [role=status]", "Bitcoin")
		d.holds("mining's controls show", card+`.querySelector(".fs-controls").innerText.includes("in a partition")`)
		d.holds("the card is where it was", fmt.Sprintf("Math.abs(%s - (%f)) < 3", top, before))
	}
}
