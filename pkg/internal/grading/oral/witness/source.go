package witness

import _ "embed"

// Source is the file that is pasted into a submission.
//
//go:embed witness.go
var Source string
