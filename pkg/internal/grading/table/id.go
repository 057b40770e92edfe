package table

import (
	"regexp"
	"strings"
)

var (
	// fragile matches the IDs that a spreadsheet would change: numbers with leading zeros or many
	// digits, and what looks like a date, a fraction or an exponent.
	fragile = regexp.MustCompile(`^(0\d+|\d{12,}|\d+([-./,:Ee]\d+)+)$`)
	rounded = regexp.MustCompile(`^\d([.,]\d+)?[Ee]\+\d+`)
	whole   = regexp.MustCompile(`^0*(\d+)([.,]0{1,2})?$`)
)

// ProtectID puts # before an ID that a spreadsheet would change.
func ProtectID(id string) string {
	if fragile.MatchString(id) {
		return "#" + id
	}
	return id
}

// ID undoes [ProtectID].
func ID(cell string) string {
	if id, ok := strings.CutPrefix(cell, "#"); ok && fragile.MatchString(id) {
		return id
	}
	return cell
}

// IsRounded reports whether a spreadsheet has destroyed a long ID, as in 1.23457E+11.
func IsRounded(id string) bool { return rounded.MatchString(id) }

// Digits returns a numeric ID without leading zeros and decimals, or "" for any other.
func Digits(id string) string {
	if m := whole.FindStringSubmatch(id); m != nil {
		return m[1]
	}
	return ""
}
