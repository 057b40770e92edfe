//go:build browser

package reader

import (
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

//go:embed testdata/overlaps.js
var overlapsIn string

// sweep steps through a run with the scene's own player, so that the result does not depend on
// the machine's speed. A fault in motion counts if three moments in a row show it.
const sweep = `((scene, overlapsIn) => {
	const { play } = scene.scene, { player } = play, found = new Set();
	const from = player.run.frames[play.story.opening].x;
	let streaks = new Map();
	player.play(false);
	for (let i = 0; i < 60; i++) {
		player.seek(from + (player.run.length - from) * i / 60);
		play.draw();
		streaks = new Map(overlapsIn(scene).map(fault => [fault, (streaks.get(fault) ?? 0) + 1]));
		for (const [fault, count] of streaks) if (count >= 3) found.add(fault);
	}
	return [...found];
})`

// visitStill opens the tour without transitions, so that every actor stands in its place at once.
func (v *visitor) visitStill(width int64) {
	v.Resize(width, 844)
	v.Visit(v.address + tourPage)
	v.Do(`document.head.insertAdjacentHTML("beforeend", "<style>* { transition: none !important; animation: none !important }</style>")`)
}

// stageIn returns the scene of a cell, or false if it has no run, as a scorecard has none.
func (v *visitor) stageIn(c liveCell) (player, bool) {
	p := player{v, find(area(c.index) + " .faultline-scene")}
	v.Until(patience, "see the scene", p.scene)
	return p, webtest.Value[bool](v.Browser, "Boolean("+p.scene+".scene?.play)")
}

func (p player) overlaps() []string {
	p.Frame() // in which the stage learns its width
	p.Frame()
	return webtest.Value[[]string](p.Browser, fmt.Sprintf("(%s)(%s)", overlapsIn, p.scene))
}

func (p player) checkOverlaps(when string) {
	p.t.Helper()
	for _, fault := range p.overlaps() {
		p.t.Errorf("%s: %s", when, fault)
	}
}

func (p player) checkOverlapsInMotion(when string) {
	p.t.Helper()
	for _, fault := range webtest.Value[[]string](p.Browser, fmt.Sprintf("%s(%s, %s)", sweep, p.scene, overlapsIn)) {
		p.t.Errorf("%s, in motion: %s", when, fault)
	}
}

// checkAtWidths measures each scene before the bet, during its run and at its end, at each width.
// The widths are those of a laptop and a phone, and others, at which only a sample of the scenes is measured.
func (v *visitor) checkAtWidths(others ...int64) (scenes []player) {
	widths := slices.Concat([]int64{1366}, others, []int64{390})
	v.visitStill(widths[0])
	var names []string
	for _, c := range v.cells {
		if p, ok := v.stageIn(c); ok {
			scenes, names = append(scenes, p), append(names, c.ID)
		}
	}
	if len(scenes) == 0 {
		v.t.Fatal("the tour has no scenes")
	}
	sampled := sample.Of(v.t, names)
	each := func(check func(p player, when string)) {
		for _, width := range widths {
			v.Resize(width, 844)
			for i, p := range scenes {
				if !slices.Contains(others, width) || slices.Contains(sampled, names[i]) {
					check(p, fmt.Sprintf("%s at %d pixels", names[i], width))
				}
			}
		}
	}
	each(func(p player, when string) { p.checkOverlaps(when + ", before the bet") })
	for i, p := range scenes {
		p.Click(p.button("Just show me"))
		p.finish()
		p.checkOverlaps(names[i] + ", after the bet")
		p.turnToStage()
	}
	each(func(p player, when string) {
		p.checkOverlaps(when + ", at the end")
		p.checkOverlapsInMotion(when)
		p.Do(p.scene + ".scene.play.finish()")
	})
	return scenes
}

// checkMoves touches up to three things of a scene, and measures each run that follows.
func (p player) checkMoves() {
	things := fmt.Sprintf(`[...%s.querySelectorAll(".fs-stage :is([role=button], [role=slider]), .fs-moves button, .fs-controls :is(label:has(input), [type=range])")]
		.filter(e => e.checkVisibility({ visibilityProperty: true }))`, p.scene)
	for i := range 3 {
		count := webtest.Value[int](p.Browser, things+".length")
		if count == 0 {
			return
		}
		p.Click(fmt.Sprintf("%s[%d]", things, (count-1)*(2-i)/2))
		p.finish()
		when := fmt.Sprintf("%q, after move %d", webtest.Value[string](p.Browser, p.scene+".ariaLabel"), i+1)
		p.checkOverlaps(when)
		p.checkOverlapsInMotion(when)
		p.Do(p.scene + ".scene.play.finish()")
	}
}

func TestNoLabelsOverlapInTheTour(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	random := rand.New(rand.NewPCG(sample.Seed(t), 0))
	var widths []int64
	for range 3 {
		widths = append(widths, 320+random.Int64N(500))
	}
	scenes := v.checkAtWidths(widths...)
	for _, p := range sample.Of(t, scenes) {
		p.checkMoves()
	}
}

// Each style spoils the first scene in one way, which the measurement must report.
func TestOverlapsAreFound(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	v.visitStill(390)
	p, _ := v.stageIn(v.cells[0])
	p.Click(p.button("Just show me"))
	p.finish()
	p.checkOverlaps("unspoilt")
	for want, style := range map[string]string{
		"overlaps":         ".fs-actor { left: 50% !important; top: 50% !important }",
		"” covers":         ".fs-actor { left: 50% !important; top: 50% !important } .fs-says { inset: 0 auto 0 50% !important }",
		"leaves the stage": ".fs-name { margin-left: 400px }",
	} {
		v.Do(fmt.Sprintf(`document.body.insertAdjacentHTML("beforeend", %q)`, "<style id=spoiler>"+style+"</style>"))
		if found := p.overlaps(); !strings.Contains(strings.Join(found, "\n"), want) {
			t.Errorf("with the style %s, the faults are %q, want %q", style, found, want)
		}
		v.Do(find("#spoiler") + ".remove()")
	}
}

// The released recordings play, and the released cells compile and answer moves. Their actors
// are placed by hand, and some of their labels overlapped on a phone.
func TestScenesOf7caf8003(t *testing.T) {
	sample.Slow(t)
	released, err := exec.Command("git", "show", "7caf8003:"+tourPath).Output()
	if err != nil {
		t.Skip("this copy does not have the history")
	}
	var tour map[string]any
	if err := json.Unmarshal(released, &tour); err != nil {
		t.Fatal(err)
	}
	cells := tour["cells"].([]any)
	tour["cells"] = append(cells[:1], slices.DeleteFunc(cells[1:], func(cell any) bool {
		return !slices.Contains([]any{"double-spend", "clock-drift", "raft"}, cell.(map[string]any)["id"])
	})...)
	folder := t.TempDir()
	path := filepath.Join(folder, tourPath)
	shortened, err := json.Marshal(tour)
	if err := errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, shortened, 0o644)); err != nil {
		t.Fatal(err)
	}
	v := newVisitor(t, func() (course, error) { return build("released", folder, "") })
	for _, p := range v.checkAtWidths() {
		p.checkMoves()
		p.want("the moves have changed the run", ".scene.isChanged", "true")
		p.want("the error", `.querySelector(".fs-panel > .faultline-message").textContent`, "")
	}
}
