//go:build browser

package reader

import (
	"bytes"
	"flag"
	"image"
	"image/color"
	"image/draw"
	"image/gif"
	"image/png"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

var update = flag.Bool("update", false, "draw the picture for link previews and the README's animation again")

// TestPictures plays the tour's double spend for link previews and for the README. It does not
// compare the result with the committed files, because the fonts differ between machines.
func TestPictures(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	v.Resize(720, 500)
	v.Visit(v.address + tourPage)
	p := v.sceneIn(area(v.cell("double-spend").index))
	frames, delays := []image.Image{p.photograph()}, []int{250}
	p.bet(true)
	player := p.scene + ".scene.play.player"
	for caption := ""; !webtest.Value[bool](v.Browser, player+".atEnd"); {
		v.Do("(" + player + ".play(false), " + player + ".seek(" + player + ".x + 0.1))") // scripted: frames have to be evenly spaced
		frames, delays = append(frames, p.photograph()), append(delays, 10)
		if now := webtest.Value[string](v.Browser, p.scene+".scene.play.caption"); now != caption {
			caption, delays[len(delays)-1] = now, 110
		}
	}
	delays[len(delays)-1] = 350
	var animation, still bytes.Buffer
	if err := gif.EncodeAll(&animation, animationOf(frames, delays)); err != nil {
		t.Fatal(err)
	}
	if err := png.Encode(&still, frames[0]); err != nil { // a later frame would give the root page's bet away
		t.Fatal(err)
	}
	if len(frames) < 20 || animation.Len() > 400_000 || still.Len() > 100_000 {
		t.Fatalf("%d frames take %d bytes, and the first one takes %d", len(frames), animation.Len(), still.Len())
	}
	for path, data := range map[string][]byte{"testdata/scene.gif": animation.Bytes(), "preview.png": still.Bytes()} {
		if *update {
			if err := os.WriteFile(path, data, 0o644); err != nil {
				t.Error(err)
			}
		}
	}
}

// photograph returns the scene's stage with its caption.
func (p player) photograph() image.Image {
	p.t.Helper()
	picture := p.scene + `.querySelector(".fs-picture")`
	p.Do(picture + `.scrollIntoView({ block: "center", behavior: "instant" })`)
	p.Frame()
	p.Do("document.getAnimations().forEach(a => a.finish())")
	box := webtest.Value[[4]int](p.Browser, "(b => [b.left, b.top, b.right, b.bottom].map(Math.round))("+picture+".getBoundingClientRect())")
	shot, err := chromedp.Run(p.Context(), chromedp.CaptureScreenshot())
	if err != nil {
		p.t.Fatal(err)
	}
	window, err := png.Decode(bytes.NewReader(shot))
	if err != nil {
		p.t.Fatal(err)
	}
	cut := image.NewRGBA(image.Rect(0, 0, box[2]-box[0], box[3]-box[1]))
	draw.Draw(cut, cut.Rect, window, image.Pt(box[0], box[1]), draw.Src)
	return cut
}

// animationOf uses the commonest colours, and stores only the pixels that change.
func animationOf(frames []image.Image, delays []int) *gif.GIF {
	bounds, counts := frames[0].Bounds(), map[color.Color]int{}
	each := func(do func(x, y int)) {
		for i := range bounds.Dx() * bounds.Dy() {
			do(i%bounds.Dx(), i/bounds.Dx())
		}
	}
	for _, frame := range []image.Image{frames[0], frames[len(frames)/2], frames[len(frames)-1]} {
		each(func(x, y int) { counts[frame.At(x, y)]++ })
	}
	commonest := slices.SortedFunc(maps.Keys(counts), func(a, b color.Color) int { return counts[b] - counts[a] })
	palette := append(color.Palette{color.Transparent}, commonest[:min(len(commonest), 255)]...)
	animation := &gif.GIF{Delay: delays}
	for i, frame := range frames {
		changes := image.NewPaletted(bounds, palette)
		each(func(x, y int) {
			if i == 0 || frame.At(x, y) != frames[i-1].At(x, y) {
				changes.Set(x, y, frame.At(x, y))
			}
		})
		animation.Image = append(animation.Image, changes)
	}
	return animation
}
