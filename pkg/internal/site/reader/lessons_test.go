//go:build browser

package reader

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/site/prebuilt"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// liveLessons returns the lessons that have live cells, apart from the tour.
func liveLessons(t *testing.T) []*lesson {
	t.Helper()
	lessons, err := readLessons(clone(t), nil)
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(lessons, func(l *lesson) bool {
		return l.path == tourPath || !slices.ContainsFunc(l.notebook.Cells, prebuilt.IsLive)
	})
}

// openLesson shows all results of a lesson's live cells, and returns those cells.
func (v *visitor) openLesson(l *lesson) []liveCell {
	v.t.Helper()
	cells, err := liveCellsOf(v.t.Context(), clone(v.t), l)
	if err != nil {
		v.t.Fatal(err)
	}
	v.Visit(v.address + folder + "/" + l.Page)
	v.Until(patience, "see the last live cell", find(area(cells[len(cells)-1].index)+" :is(.start, input, select, textarea)"))
	v.Do(unfold)
	return cells
}

func TestLessonsAgreeWithTheNativeProgram(t *testing.T) {
	for _, l := range sample.One(t, liveLessons(t)) {
		t.Run(pageName(l.path), func(t *testing.T) {
			v := newVisitor(t, ours)
			cells := v.openLesson(l)
			if webtest.Value[bool](v.Browser, `performance.getEntriesByType("resource").some(({ name }) => name.endsWith(".bin"))`) {
				t.Error("the page has downloaded a program before anything was touched")
			}
			for _, c := range cells {
				if c.cluster {
					v.start(c.index)
					v.checkCluster(c)
				}
				if c.controls {
					v.skipBet(c.index)
					v.checkControl(c)
				}
			}
		})
	}
}

func (v *visitor) skipBet(cell int) {
	v.t.Helper()
	if skip := find(area(cell) + ` .faultline-bet [data-tone="quiet"]`); webtest.Value[bool](v.Browser, "Boolean("+skip+")") {
		v.Click(skip)
	}
}

func TestARecordedRunNeedsNoProgram(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	v.setBroken(true)
	v.Visit(v.address + "read/90-gallery.html")
	v.Click(find(".faultline-outputs:not([data-program]) .start"))
	v.Click(find(`[aria-label="Go to the start"]`))
	v.Click(find(`[aria-label="Next event"]`))
	v.Until(patience, "be at the next event", find(".faultline-cluster:not(.fc-still)")+".viewer.player.frame === 1")
	v.Until(patience, "not be sent to the lab", "!"+find(".faultline-outputs + .note"))
}

// buttons returns the names of the buttons in the accessibility tree that match a pattern.
func (v *visitor) buttons(pattern string) (names []string) {
	v.t.Helper()
	v.Frame()
	tree, err := chromedp.Call(v.Context(), accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{})
	if err != nil {
		v.t.Fatal(err)
	}
	wanted := regexp.MustCompile(pattern)
	for _, node := range tree.Nodes {
		if node.Role == nil || node.Name == nil || string(node.Role.Value) != `"button"` {
			continue
		}
		var name string
		if json.Unmarshal(node.Name.Value, &name) == nil && wanted.MatchString(name) {
			names = append(names, name)
		}
	}
	return names
}

// Lesson 10 asks the reader to crash three leaders. This one has only the keys and the accessibility tree.
func TestRaftWithoutSight(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	v.Visit(v.address + "read/10-raft.html")
	// The page's other clusters have servers with the same names.
	v.Do(`[...document.querySelectorAll(".faultline-outputs")].slice(0, -1).forEach(outputs => outputs.remove())`)
	v.Until(patience, "find the cluster", find(".start"))
	v.TabTo(find(".start"))
	v.setBroken(true)
	v.Press("Enter")
	v.Until(patience, "hear that the download failed", find(".fc-still [role=status]")+`.textContent.includes("could not be loaded")`)
	v.setBroken(false)
	v.Press("Enter")
	idle := find(".faultline-cluster:focus-within") + "?.viewer?.session.busy === 0"
	v.Until(patience, "be in the cluster", idle)
	v.Until(patience, "see it play, although the lesson sets Paused", find(".faultline-cluster:focus-within")+".viewer.player.time > 455e6")
	v.Press("End")
	for range 3 {
		const leader = `^S\d leader.*term \d`
		leaders := v.buttons(leader)
		for try := 0; try < 5 && leaders == nil; try++ { // the vote was split, so the run must go on
			v.Press("ArrowRight")
			v.Until(patience, "get more of the run", idle)
			v.Press("End")
			leaders = v.buttons(leader)
		}
		if len(leaders) != 1 {
			t.Fatalf("the servers are %q, want one leader", v.buttons(`^S\d`))
		}
		name, _, _ := strings.Cut(leaders[0], " ")
		server := fmt.Sprintf(`[...document.querySelectorAll(".fc-process")].find(e => e.textContent.includes(%q))`, name)
		v.Press(slices.Repeat([]string{"Shift+Tab"}, 5)...) // to a place before all servers
		v.TabTo(server)
		v.Press("Enter")
		v.Until(patience, "be on its first move", find(`[aria-label="Moves for `+name+`"] :focus`)+`?.textContent === "Crash"`)
		v.Press("Enter")
		v.Until(patience, "hear of the crash", idle+" && /"+name+`[^:]*: crashed/.test(`+find(".fc-overview[aria-live=polite]")+"?.textContent)")
		v.Press("Escape")
		v.Until(patience, "be back on the server", "document.activeElement === "+server)
		v.Press("End")
	}
	if left := v.buttons(`^S\d .*(follower|candidate).*term \d`); len(left) != 2 {
		t.Errorf("the servers are %q, want two without a leader", v.buttons(`^S\d`))
	}
	v.checkAccessibility(".faultline-cluster")
}
