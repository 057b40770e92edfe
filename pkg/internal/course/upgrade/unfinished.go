package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// operations are the commands of git that can stop halfway, with the file or reference that
// each leaves behind. The first one found counts, because a rebase uses the later ones.
var operations = []struct{ command, mark string }{
	{"am", "rebase-apply/applying"}, {"rebase", "rebase-apply"}, {"rebase", "rebase-merge"},
	{"merge", "MERGE_HEAD"}, {"cherry-pick", "CHERRY_PICK_HEAD"}, {"revert", "REVERT_HEAD"},
}

// unfinished returns an error with the way out if git has stopped halfway or has left conflicts.
func (g *clone) unfinished() error {
	own := g.line("rev-parse", "--absolute-git-dir")
	for _, o := range operations {
		if _, err := os.Stat(filepath.Join(own, o.mark)); err == nil || g.succeeds("rev-parse", "--verify", o.mark) {
			return fmt.Errorf("git has not finished its %s: run `git %[1]s --abort`, or finish it, and then upgrade again", o.command)
		}
	}
	var words []string // for a shell in any folder of the clone
	for _, name := range slices.Compact(g.changed("--diff-filter=U")) {
		words = append(words, "':/"+strings.ReplaceAll(name, "'", `'\''`)+"'")
	}
	if len(words) == 0 {
		return nil
	}
	return fmt.Errorf("git has left conflicts, probably from a stash. Resolve them, or take your stashed files with `git restore --theirs %s`. "+
		"Then run `git reset`, and upgrade again. Start over in a lesson's toolbar gives you its new version", strings.Join(words, " "))
}
