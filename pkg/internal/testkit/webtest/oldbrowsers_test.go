//go:build browser

package webtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/clusterpage"
	"github.com/faultline-go/faultline/pkg/internal/viewer/frontend"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
)

// firstScene returns the data of the first scene in the tour's saved outputs.
func firstScene(t *testing.T) json.RawMessage {
	t.Helper()
	var tour struct {
		Cells []struct {
			Outputs []struct{ Data map[string]any }
		}
	}
	text, err := os.ReadFile("../../../../notebooks/00-blockchain-tour.ipynb")
	if err == nil {
		err = json.Unmarshal(text, &tour)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, cell := range tour.Cells {
		for _, output := range cell.Outputs {
			if scene, found := output.Data[live.SceneMIME].(string); found {
				return json.RawMessage(scene)
			}
		}
	}
	t.Fatal("the tour has no scene")
	return nil
}

// scenePage returns a page like a saved race that shows the tour's first scene.
func scenePage(t *testing.T) string {
	t.Helper()
	bundler := frontend.Bundler{Root: "../../../..", Minify: true}
	must := func(bundle []byte, err error) []byte {
		if err != nil {
			t.Fatal(err)
		}
		return bundle
	}
	return fmt.Sprintf(`<!DOCTYPE html><meta charset="utf-8"><style>%s *{transition:none!important;animation:none!important}</style>
		<main><div id="race"></div></main><script type="application/json" id="data">%s</script><script>%s</script><script>%s</script>`,
		must(bundler.Module("hosts/standalone/race.css")), must(json.Marshal(firstScene(t))),
		must(bundler.ES5("browser/check.js")), must(bundler.Script("hosts/standalone/race.js")))
}

// Renaming a feature of CSS makes Chromium treat it as an older browser does.
func TestASceneLooksTheSameWithoutNewerCSS(t *testing.T) {
	const styles = `[...document.querySelectorAll("body, main *")].map(e => {
		const style = getComputedStyle(e);
		return ["color", "background", "fill", "stroke", "border-color", "box-shadow", "filter", "display", "height"]
			.reduce((text, name) => text + "; " + name + ": " + style.getPropertyValue(name), e.getAttribute("class") ?? e.tagName);
	})`
	b, page := Start(t), scenePage(t)
	look := func(page, name string) []string {
		b.Open([]byte(page))
		b.Until(time.Minute, "see the stage", `document.querySelector(".fs-drawing")`)
		b.Settle()
		b.Screenshot(name)
		return Value[[]string](b, styles)
	}
	for _, dark := range []bool{false, true} {
		b.Dark(dark)
		want := look(page, fmt.Sprint("scene-dark-", dark))
		old := strings.NewReplacer("light-dark(", "unknown(", ":has(", ":unknown(").Replace(page)
		got := look(old, fmt.Sprint("old-scene-dark-", dark))
		if len(got) != len(want) {
			t.Fatalf("the scene has %d elements instead of %d", len(got), len(want))
		}
		for i := range want {
			if got[i] != want[i] {
				t.Fatalf("dark %v:\ngot  %s\nwant %s", dark, got[i], want[i])
			}
		}
	}
}

func TestTheFallbackForHasFollowsThePage(t *testing.T) {
	check, err := web.Scripts.ReadFile("browser.js")
	if err != nil {
		t.Fatal(err)
	}
	b := Start(t)
	b.Open(fmt.Appendf(nil, `<!DOCTYPE html><style>[data-has~="%%3E%%20b"], [data-has~=":checked"], [data-has~="+%%20p%%20[title]"] {}</style>
		<p id="one"><i><b></b></i></p><p id="two"><input type="checkbox" id="box"></p><script>%s</script>`,
		bytes.ReplaceAll(check, []byte(":has("), []byte(":unknown("))))
	for i, change := range []func(){
		func() {},
		func() { b.Do(`two.append(document.createElement("b"))`) },
		func() { b.Click("box") },
		func() { b.Do(`box.title = "a"`) },
		func() { b.Click("box") },
		func() { b.Do("two.replaceChildren()") },
	} {
		change()
		b.Until(time.Minute, fmt.Sprint("agree with :has() after change ", i), `["> b", ":checked", "+ p [title]"].every(selector =>
			[...document.querySelectorAll("*")].every(e => e.matches(":has(" + selector + ")") ===
				(e.dataset.has ?? "").split(" ").map(decodeURIComponent).includes(selector)))`)
	}
}

func TestAnOldBrowserIsToldSo(t *testing.T) {
	const notice = `document.getElementById("faultline-browser-notice")?.textContent ?? ""`
	var picture, run strings.Builder
	if err := web.Page(&picture, web.Document{Title: "A page"}); err != nil {
		t.Fatal(err)
	}
	var scene struct{ Recording cluster.Recording }
	if err := json.Unmarshal(firstScene(t), &scene); err != nil {
		t.Fatal(err)
	}
	if err := clusterpage.Write(&run, &scene.Recording); err != nil {
		t.Fatal(err)
	}
	lab := strings.Replace(picture.String(), "<script>", "<script data-lab>", 1)
	b := Start(t)
	for _, c := range []struct{ page, lack, want string }{
		{picture.String(), "delete window.WebAssembly", ""},
		{picture.String(), "delete Array.prototype.findLast", "use Safari 16, Chrome 105, Firefox 105 or a later"},
		{run.String(), "delete window.TextDecoderStream", "too old for Faultline,"},
		{lab, "", ""},
		{lab, "Worker = function () {}", "too old for Faultline’s lab"},
		{lab, "delete window.WebAssembly", "WebAssembly is turned off"},
	} {
		b.Open([]byte(strings.Replace(c.page, "<head>", "<head><script>"+c.lack+"</script>", 1)))
		if got := Value[string](b, notice); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("after %q, the notice is %q, want %q", c.lack, got, c.want)
		}
	}
	b.Screenshot("browser-notice")
}
