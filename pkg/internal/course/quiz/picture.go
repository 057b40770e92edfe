package quiz

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"regexp"

	_ "github.com/faultline-go/faultline/pkg/chart/png" // registers the renderer
)

// PNG returns the question's picture for a notebook or a learning platform. JupyterLab
// refuses SVG attachments. A palette makes the file less than half as large.
func (q Question) PNG() ([]byte, error) {
	data, err := q.Picture.PNG()
	if err != nil {
		return nil, err
	}
	picture, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	flat := image.NewRGBA(picture.Bounds())
	draw.Draw(flat, flat.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(flat, flat.Rect, picture, image.Point{}, draw.Over)
	small, indices := image.NewPaletted(flat.Rect, nil), map[color.RGBA]uint8{}
	level := func(v uint8) uint8 { return uint8((int(v) + 8) / 17 * 17) } // 16 levels for each channel
	for i := range small.Pix {
		c := color.RGBA{level(flat.Pix[4*i]), level(flat.Pix[4*i+1]), level(flat.Pix[4*i+2]), 255}
		index, known := indices[c]
		if !known {
			if len(small.Palette) < 256 {
				small.Palette = append(small.Palette, c)
			}
			index = uint8(small.Palette.Index(c))
			indices[c] = index
		}
		small.Pix[i] = index
	}
	var out bytes.Buffer
	err = png.Encode(&out, small)
	return out.Bytes(), err
}

// tooltips matches the parts of an SVG that explain it, and so may give the answer away.
var tooltips = regexp.MustCompile(`(?s)<path [^>]*><title>.*?</title></path>|<title>.*?</title>|<desc>.*?</desc>`)

// SVG returns the question's picture for a page or for print, without tooltips.
func (q Question) SVG() ([]byte, error) {
	data, err := q.Picture.SVG()
	return tooltips.ReplaceAll(data, nil), err
}
