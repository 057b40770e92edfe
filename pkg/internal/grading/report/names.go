package report

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// longest is how many letters of a name a file's name has: in every script they
// fit into what file systems allow.
const longest = 50

// reserved are names that Windows gives to no file.
var reserved = regexp.MustCompile(`^(con|prn|aux|nul|com\d|lpt\d|)$`)

// nameFiles gives each student a page whose name says whose it is, on every
// system, in mails and in addresses. Where the names of two would be the same, and
// some systems take big letters for small ones, each gets a number by its ID, with a
// dot that no other has.
func nameFiles(students []student) {
	count := map[string]int{}
	for _, s := range students {
		count[strings.ToLower(fileName(s.Name))]++
	}
	for i, s := range students {
		name := fileName(s.Name)
		twice := count[strings.ToLower(name)] > 1
		if reserved.MatchString(strings.ToLower(name)) {
			name, twice = "student-"+name, true
		}
		if twice {
			sum := sha256.Sum256([]byte(s.ID))
			name = fmt.Sprintf("%s.%x", name, sum[:6])
		}
		students[i].File = Students + "/" + name + ".html"
	}
}

// fileName keeps letters and digits, with a dash for all that is between them.
func fileName(student string) string {
	letters := []rune(strings.Join(strings.FieldsFunc(norm.NFC.String(student), func(r rune) bool {
		return !unicode.In(r, unicode.L, unicode.M, unicode.N) && r != '_'
	}), "-"))
	return string(letters[:min(len(letters), longest)])
}
