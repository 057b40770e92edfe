// Package updateflag lets -update regenerate the files of tests that use
// github.com/cockroachdb/datadriven, whose own name for that flag is -rewrite.
// Such tests import it for its side effect.
package updateflag

import "flag"

func init() {
	flag.BoolFunc("update", "regenerate the golden files", func(value string) error { return flag.Set("rewrite", value) })
}
