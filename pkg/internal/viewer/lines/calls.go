package lines

import (
	"fmt"
	"slices"
	"strings"
)

// Call is a function of the notebook, and the line that it has reached.
type Call struct {
	Place
	Function string // without its receiver; for a function literal, the function around it
}

// Calls returns the notebook's part of a stack, innermost first, without the cell's main
// function. In the stack, each function is on one line and its position on the next.
// A recursion appears once.
func Calls(stack string) (calls []Call) {
	previous := ""
	for line := range strings.Lines(stack) {
		if p, ok := InStack(line); ok {
			if c := (Call{p, functionIn(previous)}); c.Function != "main" && !slices.Contains(calls, c) {
				calls = append(calls, c)
			}
		}
		previous = line
	}
	return calls
}

// functionIn returns "Receive" for "main.(*Node).Receive.func1(0x1)".
func functionIn(line string) string {
	line = strings.TrimSpace(line)
	if open := strings.LastIndexByte(line, '('); open > 0 && strings.HasSuffix(line, ")") {
		line = line[:open]
	}
	for _, name := range slices.Backward(strings.Split(strings.ReplaceAll(line, "[...]", ""), ".")) {
		if name, _, _ = strings.Cut(name, "-"); strings.Trim(strings.TrimPrefix(name, "func"), "0123456789") != "" {
			return name
		}
	}
	return ""
}

// Chain returns the words that follow a panic's value in a message: its place in
// parentheses, and a sentence about the callers. The last full stop is left to the caller.
func Chain(calls []Call) string {
	if len(calls) == 0 {
		return ""
	}
	const most = 6
	text, link := fmt.Sprintf(" (%v)", calls[0].Place), ". "+calls[0].Function+" was called by"
	for _, c := range calls[1:min(len(calls), most)] {
		text, link = text+fmt.Sprintf("%s %s (%v)", link, c.Function, c.Place), ", which was called by"
	}
	if len(calls) > most {
		text += ", and so on"
	}
	return text
}
