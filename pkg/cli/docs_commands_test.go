//go:build !windows

package cli

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
)

const commandsIntroduction = `# Commands

<!-- Generated from the command tree: go test ./pkg/cli -run DocsCommands -update -->

In a clone, type ~go run .~ in place of ~faultline~. ~faultline help COMMAND~ prints the same text as this page.
The exit code is 0 on success, 1 if a check fails or points are missing, and 2 for any other error.
See also the [environment variables](formats.md).

`

// TestDocsCommands generates docs/reference/commands.md.
func TestDocsCommands(t *testing.T) {
	var index, sections strings.Builder
	root, explained := newRoot(), map[string]string{}
	for _, section := range helpSections {
		fmt.Fprintf(&sections, "\n## %s\n", section.title)
		var links []string
		for _, cmd := range runnable(section.commands(root)) {
			name := strings.TrimPrefix(cmd.CommandPath(), exercise.Program()+" ")
			link := fmt.Sprintf("[%s](#%s)", name, strings.ReplaceAll(name, " ", "-"))
			links = append(links, link)
			fmt.Fprintf(&sections, "\n### %s\n\n%s%s", name, commandSection(cmd), flagSection(cmd, link, explained))
		}
		fmt.Fprintf(&index, "- **%s:** %s\n", section.title, strings.Join(links, ", "))
	}
	names := strings.NewReplacer("go run ./pkg/lab", "go run ./pkg/lab", exercise.Program(), "faultline")
	body := names.Replace(index.String() + sections.String())
	wantGenerated(t, "../../docs/reference/commands.md", strings.ReplaceAll(commandsIntroduction, "~", "`")+body)
}

// runnable returns the visible commands, with subcommands in place of a command that only groups them.
func runnable(commands []*cobra.Command) (all []*cobra.Command) {
	for _, cmd := range commands {
		if cmd.Runnable() && !cmd.Hidden {
			all = append(all, cmd)
		}
		all = append(all, runnable(cmd.Commands())...)
	}
	return all
}

// commandSection returns a command's usage, description and examples as Markdown.
func commandSection(cmd *cobra.Command) string {
	text := "`" + strings.TrimSuffix(cmd.UseLine(), " [flags]") + "`\n\n"
	if cmd.Long == "" {
		text += cmd.Short + ".\n"
	} else { // help texts indent their tables by two spaces, and Markdown needs four
		text += strings.ReplaceAll(strings.TrimSpace(cmd.Long), "\n  ", "\n    ") + "\n"
	}
	if cmd.Example != "" {
		text += "\n```sh\n" + regexp.MustCompile(`(?m)^ +`).ReplaceAllString(strings.Trim(cmd.Example, "\n"), "") + "\n```\n"
	}
	return text
}

// flagSection returns a command's flags as Markdown. For a long description that an earlier
// command has given, it refers to that command. The map holds the link for each such row.
func flagSection(cmd *cobra.Command, link string, explained map[string]string) (text string) {
	shared := map[string][]string{}
	usages := strings.ReplaceAll(cmd.Flags().FlagUsages(), "[=true|false]", "") // its bar would split a table's cell
	for _, flag := range regexp.MustCompile(`(?m)^ +(-\S.*?)  +(.*)$`).FindAllStringSubmatch(usages, -1) {
		row := fmt.Sprintf("| `%s` | %s |\n", flag[1], strings.ReplaceAll(flag[2], "|", `\|`))
		if earlier := explained[row]; earlier != "" && len(strings.Fields(flag[2])) > 4 {
			shared[earlier] = append(shared[earlier], "`"+strings.Fields(flag[1])[0]+"`")
		} else {
			text, explained[row] = text+row, link
		}
	}
	if text != "" {
		text = "\n| flag | meaning |\n|---|---|\n" + text
	}
	for _, earlier := range slices.Sorted(maps.Keys(shared)) {
		text += fmt.Sprintf("\nAs in %s: %s.\n", earlier, strings.Join(shared[earlier], ", "))
	}
	return text
}

// TestDocsUseExistingFlags checks the command and the flags of each command line in the docs.
func TestDocsUseExistingFlags(t *testing.T) {
	root := newRoot()
	root.InitDefaultHelpCmd()
	line := regexp.MustCompile("(?m)(?:go run \\.|(?:^|`|&& )faultline) ([a-z][^`|#&>\n]*)")
	for _, page := range manualPages(t) {
		text := strings.NewReplacer("go run ./pkg/lab", "go run . lab", "\\\n", " ").Replace(readText(t, page))
		for _, m := range line.FindAllStringSubmatch(text, -1) {
			own, _, _ := strings.Cut(m[1], " -- ")
			words := strings.Fields(own)
			cmd, _, err := root.Find(words)
			if err != nil {
				t.Errorf("%s: %s: %v", page, m[0], err)
				continue
			}
			for _, word := range words {
				flag, isFlag := strings.CutPrefix(word, "--")
				if flag, _, _ = strings.Cut(flag, "="); isFlag && flag != "help" && cmd.Flags().Lookup(flag) == nil {
					t.Errorf("%s: %s: %s has no flag --%s", page, m[0], cmd.Name(), flag)
				}
			}
		}
	}
}
