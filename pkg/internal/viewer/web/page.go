package web

import (
	_ "embed"
	"errors"
	"html/template"
	"io"
)

// Document is a page that stands alone: one file that needs no network and no
// other file.
type Document struct {
	// Title is the page's headline, and Text what the picture shows in a
	// sentence, for those who cannot see it.
	Title, Text string
	// SVG is the picture. Without one the page shows its title.
	SVG []byte
	// Below is shown under the picture, such as a table. It may have more
	// pictures: see Picture.
	Below template.HTML
}

//go:embed picture.js
var script template.JS

//go:embed browser.js
var browserCheck template.JS

//go:embed picture.css
var style template.CSS

// Picture is an SVG for Document.Below that responds to the mouse.
func Picture(svg []byte) template.HTML {
	return template.HTML(`<div class="picture"><div class="faultline-picture">` + string(svg) + `</div></div>`)
}

// Page writes the document as HTML. It follows the reader's choice of a light
// or a dark theme, and forbids itself every request.
func Page(w io.Writer, d Document) error {
	if d.Title == "" {
		return errors.New("web: the page has no title: give Document.Title")
	}
	return page.Execute(w, map[string]any{
		"Title": d.Title, "Text": d.Text, "SVG": template.HTML(d.SVG), "Below": d.Below, "Script": script, "Style": style,
		"BrowserCheck": browserCheck,
	})
}

var page = template.Must(template.New("page").Parse(`<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:">
<title>{{.Title}}</title>
<style>
:root { --ground: #fff; --ink: #222; --soft: #555; --line: #ddd; }
@media (prefers-color-scheme: dark) { :root { --ground: #111; --ink: #e6e6e6; --soft: #a8adb8; --line: #3a3f4a; } }
* { box-sizing: border-box; }
body { margin: 0; padding: 16px 20px; background: var(--ground); color: var(--ink); font: 15px/1.45 "Liberation Sans", Arial, Helvetica, sans-serif; }
main { max-width: 1680px; margin: 0 auto; }
{{if .SVG}}h1 { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); } /* the picture has it */
{{end}}.picture { overflow-x: auto; } /* some are wider than a page */
p.text { color: var(--soft); max-width: 80em; margin: 12px 0 0; font-size: 13px; }
pre { font-size: 13px; overflow-x: auto; }
table { border-collapse: collapse; margin-top: 16px; font-variant-numeric: tabular-nums; }
th, td { text-align: left; padding: 3px 12px 3px 0; border-bottom: 1px solid var(--line); }
{{.Style}}</style>
</head>
<body>
<main>
<h1>{{.Title}}</h1>
{{with .SVG}}<div id="picture" class="picture"><div class="faultline-picture">{{.}}</div></div>
{{end}}{{with .Text}}<p class="text">{{.}}</p>
{{end}}{{.Below}}
</main>
<script>{{.BrowserCheck}}</script>
<script>{{.Script}}</script>
<script>
"use strict";
for (const place of document.querySelectorAll(".picture")) {
  showPicture(place, new XMLSerializer().serializeToString(place.querySelector("svg")));
}
</script>
</body>
</html>
`))
