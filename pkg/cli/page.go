package cli

import (
	"html/template"
	"io"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
)

// page is a picture as a self-contained, interactive web page.
type page struct {
	picture     *chart.Picture
	title, text string // the picture has its own title
	below       template.HTML
}

func (p page) write(w io.Writer) error {
	svg, err := p.picture.SVG()
	if err != nil {
		return err
	}
	return web.Page(w, web.Document{Title: p.title, Text: p.text, SVG: svg, Below: p.below})
}
