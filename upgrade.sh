#!/bin/sh
# Upgrades the clone around the working directory, and keeps the reader's work:
#
#     git fetch && git show @{u}:upgrade.sh | sh
#
# The clone may be older than the upgrade program, so that is built from the new commit.
# An argument names another commit than the upstream branch. See docs/reference/compatibility.md.
set -eu

upgrade() {
	cd "$(git rev-parse --show-toplevel)"
	upstream='@{upstream}'
	target=$(git rev-parse --verify "${1:-$upstream}^{commit}")
	work=$(mktemp -d)
	trap 'rm -rf "$work"' EXIT
	git archive -o "$work/sources.tar" "$target" go.mod go.sum pkg
	tar -x -f "$work/sources.tar" -C "$work"
	GOWORK=off go -C "$work" build -buildvcs=false -o upgrade ./pkg/internal/course/upgrade
	"$work/upgrade" "$target"
}

upgrade "$@" </dev/null # the shell is reading this script from its standard input
