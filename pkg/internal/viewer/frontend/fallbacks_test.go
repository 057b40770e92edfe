package frontend

import (
	"strings"
	"testing"
)

func TestFallbacks(t *testing.T) {
	const (
		noMix       = "@supports not (color:color-mix(in srgb,red,red))"
		noLightDark = "@supports not (color:light-dark(red,red))"
		noContainer = "@supports not (container-type:size)"
		noHas       = "@supports not selector(:has(*))"
	)
	// Each sheet must be followed by these copies.
	for sheet, copies := range map[string]string{
		`/* a{ */a{content:"}"}@keyframes k{to{top:0}}`: "",

		"a{color:light-dark(red,rgb(1,2,3))}": noLightDark + "{a{color:var(--if-light,red) var(--if-dark,rgb(1,2,3))}}",
		"a{color-scheme:dark}":                noLightDark + "{a{" + darkSwitches + "color-scheme:dark}}",
		"a{color-scheme:light dark}": noLightDark + "{a{" + lightSwitches + "color-scheme:light dark}" +
			"@media (prefers-color-scheme:dark){a{" + darkSwitches + "}}}",

		"a{fill:color-mix(in srgb,var(--a)80%,red)}":                     noMix + "{a{fill:var(--a)}}",
		"a{fill:color-mix(in srgb,red 9%,transparent)}":                  noMix + "{a{fill:rgb(128 128 128/9%)}}",
		"a{fill:color-mix(in srgb,red 9%,color-mix(in srgb,tan 60%,b))}": noMix + "{a{fill:tan}}",

		"a{top:0;margin:1cqw;margin-top:0}": noContainer + "{a{margin:1vw;margin-top:0}}",

		"@container (width<9px){a{top:0}}": noContainer + "{@media (width<9px){a{top:0}}}",
		`a:has(>b,[c="d"]){top:0}`:         noHas + `{a:is([data-has~="%3Eb"],[data-has~="%5Bc=%22d%22%5D"]){top:0}}`,
		"a:has(b){top:2cqw}": noHas + `{a:is([data-has~="b"]){top:2cqw}}` +
			noContainer + "{a:has(b){top:2vw}" + noHas + `{a:is([data-has~="b"]){top:2vw}}}`,
	} {
		if got := addToRules(sheet); got != sheet+copies {
			t.Errorf("got  %s\nwant %s", got, sheet+copies)
		}
		if got := addToRules("@media print{" + sheet + "}"); got != "@media print{"+sheet+copies+"}" {
			t.Errorf("within @media, %s becomes %s", sheet, got)
		}
	}
}

func TestBundlesSuitTheOldestBrowsers(t *testing.T) {
	b := bundlerOf(t, map[string]string{
		"a.css": "a { & b { user-select: none; color: light-dark(red, blue) } }",
		"a.js":  "export class A { static { A.b = 1 } }",
		"b.js":  "export const b = () => 1; b();",
	})
	style, err := b.Module("a.css")
	for _, want := range []string{"a b {", "-webkit-user-select", "var(--if-dark,blue)", ":where(:root)"} {
		if err != nil || !strings.Contains(string(style), want) {
			t.Errorf("the style lacks %q (%v):\n%s", want, err, style)
		}
	}
	if script, err := b.Module("a.js"); err != nil || strings.Contains(string(script), "static") {
		t.Errorf("Safari 16 cannot parse this script (%v):\n%s", err, script)
	}
	if _, err := b.ES5("b.js"); err == nil || !strings.Contains(err.Error(), "const") {
		t.Errorf("for const in ES5, the error is %v", err)
	}
}
