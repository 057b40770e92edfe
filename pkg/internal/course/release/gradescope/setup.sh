#!/usr/bin/env bash
# Gradescope runs this once, as root, when it builds the image. It installs Go and
# Faultline and grades the solution: the last line says how many points that earns.
set -euo pipefail
cd "$(dirname "$0")/faultline"
export HOME="${HOME:-/root}" PATH="/opt/faultline/go/bin:$PATH"

if [ "$(go env GOVERSION 2>/dev/null)" != GO_VERSION ]; then
	apt-get install -y curl ca-certificates
	mkdir -p /opt/faultline
	curl -fsSL "https://go.dev/dl/GO_VERSION.linux-$(dpkg --print-architecture).tar.gz" | tar -xz -C /opt/faultline
fi
go build -o faultline .
./faultline grade solutions/EXERCISE.ipynbOPTIONS
