//go:build !windows

package cli

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
)

const commandsIntroduction = `# Commands

<!-- Generated from the command tree: go test ./pkg/cli -run DocsCommands -update -->

In a clone, type ~go run .~ in place of ~faultline~. ~faultline help COMMAND~ prints the same text as this page, and ~faultline --version~ prints the
[version](../learn/install.md#versions). The exit code is 0 on success, 1 if a check fails or points are missing, and 2 for misuse or any other error.
See also the [environment variables](formats.md), and [what runs on Windows](../learn/install.md#windows).

| command | purpose |
|---|---|
`

// TestDocsCommands generates docs/reference/commands.md.
func TestDocsCommands(t *testing.T) {
	var index, sections strings.Builder
	var describe func(parent *cobra.Command)
	describe = func(parent *cobra.Command) {
		for _, cmd := range parent.Commands() {
			if cmd.Runnable() && !cmd.Hidden {
				name := strings.TrimPrefix(cmd.CommandPath(), exercise.Program()+" ")
				fmt.Fprintf(&index, "| [%s](#%s) | %s |\n", name, strings.ReplaceAll(name, " ", "-"), cmd.Short)
				fmt.Fprintf(&sections, "\n## %s\n\n%s", name, commandSection(cmd))
			}
			describe(cmd)
		}
	}
	describe(newRoot())
	body := strings.ReplaceAll(index.String()+sections.String(), exercise.Program(), "faultline")
	wantGenerated(t, "../../docs/reference/commands.md", strings.ReplaceAll(commandsIntroduction, "~", "`")+body)
}

// commandSection returns a command's usage, description, examples and flags as Markdown.
func commandSection(cmd *cobra.Command) string {
	text := "`" + cmd.UseLine() + "`\n\n"
	if cmd.Long == "" {
		text += cmd.Short + ".\n"
	} else { // help texts indent their tables by two spaces, and Markdown needs four
		text += strings.ReplaceAll(strings.TrimSpace(cmd.Long), "\n  ", "\n    ") + "\n"
	}
	if cmd.Example != "" {
		text += "\n```sh\n" + regexp.MustCompile(`(?m)^ +`).ReplaceAllString(strings.Trim(cmd.Example, "\n"), "") + "\n```\n"
	}
	if cmd.HasAvailableFlags() {
		text += "\n| flag | meaning |\n|---|---|\n"
		for _, flag := range regexp.MustCompile(`(?m)^ +(-\S.*?)  +(.*)$`).FindAllStringSubmatch(cmd.Flags().FlagUsages(), -1) {
			text += fmt.Sprintf("| `%s` | %s |\n", flag[1], strings.ReplaceAll(flag[2], "|", `\|`))
		}
	}
	return text
}

// TestDocsUseExistingFlags checks the command and the flags of each command line in the docs.
func TestDocsUseExistingFlags(t *testing.T) {
	root := newRoot()
	root.InitDefaultHelpCmd()
	line := regexp.MustCompile("(?m)(?:go run \\.|(?:^|`|&& )faultline) ([a-z][^`|#&>\n]*)")
	for _, page := range manualPages(t) {
		for _, m := range line.FindAllStringSubmatch(readText(t, page), -1) {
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
