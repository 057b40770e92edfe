// Package web writes pages that show Faultline's pictures and need no other file.
// Start with [Page]. The folder src holds the sources of the whole front end.
package web

import "embed"

// Scripts has picture.js, which defines showPicture(element, svg), and its style
// picture.css. The SVG may come from a notebook that nobody trusts. The folder cluster
// has the cluster viewer: the ES module viewer.js and its style. Every page loads
// browser.js, which tells an unsupported browser so. All these files are generated from src.
//
//go:embed browser.js picture.js picture.css cluster/viewer.js cluster/viewer.css
var Scripts embed.FS
