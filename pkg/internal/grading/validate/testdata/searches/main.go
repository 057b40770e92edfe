// This program runs the searches of one exercise. TestSolutionsWithstandTheSearch builds it from
// this file, the exercise's file in this folder, and a solution or a wrong version.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"

	"github.com/faultline-go/faultline/pkg/simtest"
)

// attack is a search for a run that breaks one of an exercise's goals. The exercise's file
// returns them from a function named attacks.
type attack struct {
	name string
	spec simtest.Spec
}

// refuted is the exit status after a violation. The test has the same number.
const refuted = 3

func main() {
	seed := flag.Uint64("seed", 1, "selects the runs")
	flag.Parse()
	for _, a := range attacks() {
		a.spec.Seed = *seed
		result, err := simtest.Search(context.Background(), a.spec)
		if err != nil {
			fmt.Printf("%s: %v\n", a.name, err)
			os.Exit(1)
		}
		fmt.Printf("%s: %v\n", a.name, result)
		if result.New != nil {
			os.Exit(refuted)
		}
		if result.Err != nil { // the search has not tried all that it was asked to
			os.Exit(1)
		}
	}
}
