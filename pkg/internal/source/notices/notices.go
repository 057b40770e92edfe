// Package notices holds Faultline's licence and those of the code that is distributed with it.
// "go test ./pkg/internal/source/notices -update" generates the text from the dependencies' own files.
package notices

import _ "embed"

// Text is the page of notices, as plain text.
//
//go:embed NOTICES.txt
var Text string
