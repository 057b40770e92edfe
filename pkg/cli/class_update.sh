#!/bin/sh
# Brings your folder up to date with the folder that contains this script, and keeps your work.
# Run it in your own folder:
#
#     sh ../new/update.sh
set -eu
mine=$PWD
cd "$(dirname "$0")"
GOWORK=off exec go run ./pkg/internal/course/takeupdate "$mine"
