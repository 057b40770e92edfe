package frontend

import (
	"fmt"
	"net/url"
	"regexp"
	"strconv"
	"strings"
)

// A fallback replaces a feature of CSS that a supported browser lacks and that esbuild cannot rewrite.
type fallback struct {
	condition string // for @supports
	rewrite   func(rule string) string
}

const (
	hasLightDark  = "(color:light-dark(red,red))"
	hasContainers = "(container-type:size)"
)

var fallbacks = []fallback{
	{"(color:color-mix(in srgb,red,red))", withoutColorMix},
	{hasLightDark, withoutLightDark},
	{hasContainers, withoutContainers},
	{"selector(:has(*))", withoutHas},
}

// addFallbacks returns a style sheet, which must have no nested rules, in which each rule that needs a
// fallback is followed by a rewritten copy. Only a browser that lacks the feature uses the copy,
// and the copy has the same place in the cascade.
func addFallbacks(sheet string) string {
	if !strings.Contains(sheet, "light-dark(") {
		return addToRules(sheet)
	}
	return addToRules(sheet) + unless(hasLightDark, ":where(:root){"+lightSwitches+"}") + "\n"
}

var groupRule = regexp.MustCompile(`^\s*@(media|supports|layer)\b`)

func addToRules(rules string) string {
	var out strings.Builder
	for {
		open := indexOutside(rules, '{')
		if open < 0 {
			return out.String() + rules
		}
		end := open + 1 + indexOutside(rules[open+1:], '}')
		if end == open {
			return out.String() + rules // the browser closes the rule
		}
		head, body := rules[:open], rules[open+1:end]
		rules = rules[end+1:]
		for strings.HasPrefix(strings.TrimSpace(head), "/*") {
			comment, rest, _ := strings.Cut(head, "*/")
			out.WriteString(comment + "*/")
			head = rest
		}
		switch {
		case strings.Contains(head, "@container"):
			rule := head + "{" + addToRules(body) + "}"
			out.WriteString(rule + unless(hasContainers, withoutContainers(rule)))
		case groupRule.MatchString(head):
			out.WriteString(head + "{" + addToRules(body) + "}")
		default:
			out.WriteString(withCopies(head+"{"+body+"}", fallbacks))
		}
	}
}

// withCopies returns a rule, followed by a copy for each combination of the fallbacks that change it.
func withCopies(rule string, fallbacks []fallback) string {
	if len(fallbacks) == 0 {
		return rule
	}
	f, others := fallbacks[0], fallbacks[1:]
	rules := withCopies(rule, others)
	if rewritten := f.rewrite(rule); rewritten != rule {
		rules += unless(f.condition, withCopies(fromFirstChange(rule, rewritten), others))
	}
	return rules
}

// fromFirstChange removes the declarations with which both versions of a rule begin. Those after
// the first change stay, because they may override it.
func fromFirstChange(rule, rewritten string) string {
	open := indexOutside(rewritten, '{') + 1
	same := open
	for {
		next := same + indexOutside(rewritten[same:], ';') + 1
		if next == same || !strings.HasPrefix(rule, rewritten[:next]) {
			return rewritten[:open] + rewritten[same:]
		}
		same = next
	}
}

func unless(condition, rules string) string {
	return "@supports not " + condition + "{" + rules + "}"
}

// indexOutside returns the index of the first c that is outside brackets, strings and comments, or -1.
func indexOutside(text string, c byte) int {
	depth, quote := 0, byte(0)
	for i := 0; i < len(text); i++ {
		switch b := text[i]; {
		case b == '\\':
			i++
		case quote != 0:
			if b == quote {
				quote = 0
			}
		case b == '"' || b == '\'':
			quote = b
		case strings.HasPrefix(text[i:], "/*"):
			i += strings.Index(text[i+2:], "*/") + 3
		case b == c && depth == 0:
			return i
		case b == '(' || b == '[' || b == '{':
			depth++
		case b == ')' || b == ']' || b == '}':
			depth--
		}
	}
	return -1
}

// replaceCalls replaces each call of a function by what replace makes of its arguments.
func replaceCalls(text, function string, replace func(args []string) string) string {
	var out strings.Builder
	for {
		before, rest, found := strings.Cut(text, function+"(")
		end := indexOutside(rest, ')')
		if !found || end < 0 {
			return out.String() + text
		}
		out.WriteString(before)
		text = rest[end+1:]
		inner := replaceCalls(rest[:end], function, replace)
		var args []string
		for comma := indexOutside(inner, ','); comma >= 0; comma = indexOutside(inner, ',') {
			args = append(args, strings.TrimSpace(inner[:comma]))
			inner = inner[comma+1:]
		}
		out.WriteString(replace(append(args, strings.TrimSpace(inner))))
	}
}

// Of these two variables, one is empty and the other is unset, so that var() gives its default.
const (
	lightSwitches = "--if-light:initial;--if-dark: ;"
	darkSwitches  = "--if-light: ;--if-dark:initial;"
)

var colorScheme = regexp.MustCompile(`([{;]\s*)(color-scheme:\s*(light dark|light|dark))`)

// withoutLightDark chooses colours by variables that follow the property color-scheme. Unlike the
// function, they are resolved where a custom property is declared, not where it is used.
func withoutLightDark(rule string) string {
	rule = replaceCalls(rule, "light-dark", func(args []string) string {
		return fmt.Sprintf("var(--if-light,%s) var(--if-dark,%s)", args[0], args[len(args)-1])
	})
	scheme := colorScheme.FindStringSubmatch(rule)
	switch {
	case scheme == nil:
		return rule
	case scheme[3] == "dark":
		return colorScheme.ReplaceAllString(rule, "${1}"+darkSwitches+"${2}")
	case scheme[3] == "light dark":
		selector := rule[:indexOutside(rule, '{')]
		rule += "@media (prefers-color-scheme:dark){" + selector + "{" + darkSwitches + "}}"
	}
	return colorScheme.ReplaceAllString(rule, "${1}"+lightSwitches+"${2}")
}

var colourWithShare = regexp.MustCompile(`(?s)^(.*?)\s*(\d+)%$`)

// withoutColorMix takes the colour that has the larger share. If that one is transparent, it takes
// a grey of the mixture's opacity, so that the shape stays visible.
func withoutColorMix(rule string) string {
	return replaceCalls(rule, "color-mix", func(args []string) string {
		first, second := args[min(1, len(args)-1)], args[len(args)-1]
		parts := colourWithShare.FindStringSubmatch(first)
		if parts == nil {
			return first
		}
		share, _ := strconv.Atoi(parts[2]) // it has only digits
		switch {
		case share >= 50:
			return parts[1]
		case second == "transparent":
			return fmt.Sprintf("rgb(128 128 128/%d%%)", share)
		}
		return second
	})
}

var containerUnit = regexp.MustCompile(`(\d)cqw\b`)

// withoutContainers measures the window instead of the container.
func withoutContainers(rule string) string {
	return containerUnit.ReplaceAllString(strings.ReplaceAll(rule, "@container", "@media"), "${1}vw")
}

// withoutHas selects by an attribute that pkg/internal/viewer/web/src/browser/has.js maintains.
func withoutHas(rule string) string {
	return replaceCalls(rule, ":has", func(selectors []string) string {
		for i, selector := range selectors {
			selectors[i] = `[data-has~="` + url.PathEscape(selector) + `"]`
		}
		return ":is(" + strings.Join(selectors, ",") + ")"
	})
}
