package live

import (
	"encoding/json"
	"strings"
)

// NarrowSVG, which package chart sets, returns a *chart.Picture laid out for a phone, or nil if it has no such layout.
var NarrowSVG func(picture any) []byte

// layouts is the value that marks an output as one of our pictures.
type layouts struct {
	// Narrow is an SVG that pages show where the output's own SVG would shrink too much.
	Narrow string `json:"narrow,omitempty"`
}

// PictureMark returns the value that marks an output as one of our pictures. The narrow SVG may be nil.
func PictureMark(narrow []byte) string {
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(layouts{string(narrow)}) // a string always encodes
	return strings.TrimSpace(b.String())
}

// NarrowIn returns the narrow SVG in a picture's mark, or "".
func NarrowIn(mark string) string {
	var l layouts
	_ = json.Unmarshal([]byte(mark), &l) // a damaged mark leaves the usual SVG
	return l.Narrow
}
