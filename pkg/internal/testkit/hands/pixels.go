//go:build browser

package hands

import (
	"bytes"
	"image/color"
	"image/png"

	"github.com/chromedp/chromedp"
)

// CountPixels returns how many pixels on the screen have a colour that matches.
func (h Hands) CountPixels(matches func(color.RGBA) bool) (count int) {
	h.t.Helper()
	h.Frame()
	shot, err := chromedp.Run(h.tab, chromedp.CaptureScreenshot())
	if err != nil {
		h.t.Fatal(err)
	}
	screen, err := png.Decode(bytes.NewReader(shot))
	if err != nil {
		h.t.Fatal(err)
	}
	for y := range screen.Bounds().Dy() {
		for x := range screen.Bounds().Dx() {
			if matches(color.RGBAModel.Convert(screen.At(x, y)).(color.RGBA)) {
				count++
			}
		}
	}
	return count
}

// CheckFaces fails the test unless the screen shows a face, and as much of its skin in the
// dark theme. A tenth may differ, because a theme can move a figure by part of a pixel.
func (h Hands) CheckFaces(where string, setDark func(bool)) {
	h.t.Helper()
	isSkin := func(c color.RGBA) bool { return c == color.RGBA{0xff, 0xee, 0xdd, 0xff} }
	setDark(false)
	light := h.CountPixels(isSkin)
	setDark(true)
	dark := h.CountPixels(isSkin)
	if light < 100 || 10*dark < 9*light {
		h.t.Errorf("%s has %d pixels of skin in the light theme, and %d in the dark one", where, light, dark)
	}
}
