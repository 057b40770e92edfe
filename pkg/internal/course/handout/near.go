package handout

import (
	"regexp"
	"strings"
)

// fewestPhrases is how many phrases a near copy shares with a solution. Fewer occur in any program.
const fewestPhrases = 5

// fewestWhole is the same for a copy that has every phrase of the solution.
const fewestWhole = 3

// NearCopy returns the number of the line on which a text begins to repeat most of one piece of
// a solution, or 0 if it does not. It compares only words, so the copy may be commented out,
// quoted or slightly changed.
func NearCopy(text, solution string) (line int) {
	secret := phrasesIn(comment.ReplaceAllString(solution, ""))
	shared := 0
	for p, number := range phrasesIn(text) {
		if secret[p] == 0 {
			continue
		}
		shared++
		if line == 0 || number < line {
			line = number
		}
	}
	isWhole := shared == len(secret) && shared >= fewestWhole
	if !isWhole && (shared < fewestPhrases || 3*shared < 2*len(secret)) {
		return 0
	}
	return line
}

// phrase is three consecutive words of one line.
type phrase [3]string

var word = regexp.MustCompile(`[\pL\pN_]+`)

// phrasesIn returns the number of the first line that has each phrase.
func phrasesIn(text string) map[phrase]int {
	phrases := map[phrase]int{}
	for i, line := range strings.Split(text, "\n") {
		for words := word.FindAllString(line, -1); len(words) >= len(phrase{}); words = words[1:] {
			if p := phrase(words); phrases[p] == 0 {
				phrases[p] = i + 1
			}
		}
	}
	return phrases
}
