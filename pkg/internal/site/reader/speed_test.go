//go:build browser && speed

package reader

import (
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// TestPageCost measures a first visit to the tour at 10 Mbit/s, with 40 ms of latency and a server that does not
// compress. Each visit uses a new browser and plays one scene: the first one or, with -tags full, each in turn.
func TestPageCost(t *testing.T) {
	c, err := ours()
	if err != nil {
		t.Fatal(err)
	}
	for i, cell := range c.bets() {
		if i > 0 && !sample.All() {
			break
		}
		t.Run(cell.ID, func(t *testing.T) {
			first := firstVisit(t, cell)
			t.Logf("%+v", first)
			atMost := func(what string, limit float64, figure func(visit) float64) {
				bench.AtMost(t, what, figure(first), limit, func() float64 { return figure(firstVisit(t, cell)) })
			}
			atMost("seconds until the first scene is visible", 1, func(v visit) float64 { return v.visible.Seconds() })
			atMost("seconds until a bet plays", 0.1, func(v visit) float64 { return v.bet.Seconds() })
			atMost("seconds until the first move is answered", 1.5, func(v visit) float64 { return v.move.Seconds() })
			atMost("seconds for each frame", 1.0/55, func(v visit) float64 { return v.frame.Seconds() })
		})
	}
}

type visit struct {
	visible, bet, move, frame time.Duration
	kilobytes                 int64
}

// TestPageCostOfALesson measures how long lesson 10's first cluster takes to start, on the same link.
func TestPageCostOfALesson(t *testing.T) {
	measure := func() float64 {
		v := slowVisitor(t)
		v.Visit(v.address + "read/10-raft.html")
		v.Do(`(addEventListener("click", ({ timeStamp }) => window.touched = timeStamp),
			new MutationObserver(() => ` + find(area(1)+" .fc-process") + ` && (window.answered ??= performance.now()))
				.observe(document.body, { subtree: true, childList: true }))`)
		v.Click(find(".start"))
		v.Until(patience, "see the cluster", "window.answered")
		return milliseconds(v, "answered - touched").Seconds()
	}
	bench.AtMost(t, "seconds until the cluster runs", measure(), 4, measure)
}

func slowVisitor(t *testing.T) *visitor {
	v := newVisitor(t, ours)
	link := []*network.Conditions{{Latency: 40, DownloadThroughput: 10e6 / 8, UploadThroughput: 10e6 / 8}}
	if _, err := chromedp.Call(v.Context(), network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{MatchedNetworkConditions: link}); err != nil {
		t.Fatal(err)
	}
	return v
}

// firstVisit bets, watches for five seconds, and makes a move.
func firstVisit(t *testing.T, cell liveCell) (m visit) {
	v := slowVisitor(t)
	v.Resize(390, 844)
	v.Visit(v.address + tourPage)
	p := v.sceneIn(area(cell.index))
	// The script has made the first scene by this event, and the browser may paint for the first time after it.
	v.Until(patience, "see the first paint", `performance.getEntriesByName("first-contentful-paint")[0]`)
	m.visible, m.kilobytes = milliseconds(v, `Math.max(performance.getEntriesByType("navigation")[0].domContentLoadedEventEnd,
		performance.getEntriesByName("first-contentful-paint")[0].startTime)`), v.downloaded()/1000

	v.Do(`addEventListener("click", ({ timeStamp }) => {
		window.drawn = [timeStamp];
		const note = () => drawn.push(performance.now()) < 120 && requestAnimationFrame(note);
		requestAnimationFrame(note);
	})`)
	p.bet(true)
	time.Sleep(5 * time.Second)
	m.bet, m.frame = milliseconds(v, "drawn[2] - drawn[0]"), milliseconds(v, "(drawn.at(-1) - drawn[1]) / (drawn.length - 2)")
	p.finish()
	p.turnToStage()

	v.Do(`(addEventListener("pointerdown", ({ timeStamp }) => window.touched ??= timeStamp, true),
		new MutationObserver(changes => changes.some(({ oldValue }) => oldValue) && (window.answered ??= performance.now()))
			.observe(` + find(area(cell.index)) + `, { subtree: true, attributeOldValue: true, attributeFilter: ["data-faultline-state", "aria-busy"] }))`)
	first, _, _ := strings.Cut(solutions[cell.ID][0], "; ")
	p.move(first)
	m.move = milliseconds(v, "answered - touched")
	return m
}

func milliseconds(v *visitor, expression string) time.Duration {
	return time.Duration(webtest.Value[float64](v.Browser, expression) * float64(time.Millisecond)).Round(10 * time.Microsecond)
}
