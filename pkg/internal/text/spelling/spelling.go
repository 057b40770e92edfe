// Package spelling measures how similar two names are, for "did you mean" messages.
package spelling

import "strings"

// Closest returns the name that was probably meant by what was typed, or "" if none is
// close. It ignores the case of the typed text, and takes the beginning of a name for one
// slip. Of equally close names, it returns the first.
func Closest(typed string, names []string) string {
	typed = strings.ToLower(typed)
	closest, least := "", max(2, len(typed)/3)+1
	for _, name := range names {
		slips := Distance(typed, name)
		if len(typed) > 1 && strings.HasPrefix(name, typed) {
			slips = min(slips, 1)
		}
		if slips < min(least, len(name), len(typed)) {
			closest, least = name, slips
		}
	}
	return closest
}

// Distance returns how many bytes must be inserted, deleted, replaced or swapped
// with a neighbour to turn a into b (the optimal string alignment distance).
func Distance(a, b string) int {
	rows := make([][]int, len(a)+1)
	for i := range rows {
		rows[i] = make([]int, len(b)+1)
		for j := range rows[i] {
			switch {
			case i == 0 || j == 0:
				rows[i][j] = i + j
				continue
			case a[i-1] == b[j-1]:
				rows[i][j] = rows[i-1][j-1]
				continue
			}
			rows[i][j] = 1 + min(rows[i-1][j-1], rows[i-1][j], rows[i][j-1])
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				rows[i][j] = min(rows[i][j], 1+rows[i-2][j-2])
			}
		}
	}
	return rows[len(a)][len(b)]
}
