//go:build browser

package webtest

import (
	"bytes"
	"image/color"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
)

func TestFacesKeepTheirColoursInTheDark(t *testing.T) {
	still := (&cluster.Recording{
		Frames: []cluster.Frame{{}}, Texts: []string{""}, Radius: 28,
		Processes: []cluster.Process{{Name: "Ann", X: 150, Y: 170}, {Name: "Ben", X: 400, Y: 170}},
	}).Still()
	var stillPage bytes.Buffer
	if err := web.Page(&stillPage, web.Document{Title: "A cluster", SVG: []byte(still)}); err != nil {
		t.Fatal(err)
	}
	isSkin := func(c color.RGBA) bool { return c == color.RGBA{0xff, 0xee, 0xdd, 0xff} }
	b := Start(t)
	for name, document := range map[string][]byte{
		"a network":         page(t, chart.Topology(chart.Spec{Title: "A picture"}, chart.Network{Nodes: []string{"Ann", "Ben"}})),
		"a cluster's still": stillPage.Bytes(),
	} {
		b.Dark(false)
		b.Open(document)
		light := b.CountPixels(isSkin)
		b.Dark(true)
		system := b.CountPixels(isSkin)
		b.Do(`document.body.dataset.jpThemeLight = "false"`)
		lab := b.CountPixels(isSkin)
		if light < 100 || system != light || lab != light {
			t.Errorf("%s has %d pixels of skin by day, %d in the system's dark theme and %d in JupyterLab's", name, light, system, lab)
		}
	}
}

func TestANamedColourStaysInTheDark(t *testing.T) {
	b := Start(t)
	for name, matches := range map[string]func(color.RGBA) bool{
		"red":   func(c color.RGBA) bool { return c.R > 190 && max(c.G, c.B) < c.R/2 },
		"blue":  func(c color.RGBA) bool { return c.B > 160 && c.R < c.B/2 && c.G < c.B },
		"green": func(c color.RGBA) bool { return c.G > 110 && int(max(c.R, c.B)) < int(c.G)*2/3 },
	} {
		b.Open(page(t, chart.States(chart.Spec{Title: "A picture"}, []chart.StateSpan{{Name: "n0", State: "decided " + name, To: time.Second}})))
		for _, dark := range []bool{false, true} {
			b.Dark(dark)
			if count := b.CountPixels(matches); count < 5000 {
				t.Errorf("with dark = %v, only %d pixels are %s", dark, count, name)
			}
		}
	}
}
