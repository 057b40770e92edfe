// Command history checks a history with a stale read against two consistency models.
// See docs/library/search.md.
package main

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

func main() {
	history := []sim.Operation{
		{Client: 1, Input: check.Write{Key: "x", Value: 1}, Invoked: 0, Returned: 10 * ms},
		{Client: 2, Input: check.Read{Key: "x"}, Output: 0, Invoked: 20 * ms, Returned: 30 * ms},
	}
	fmt.Println(check.Linearizable(check.Registers(0), history))
	fmt.Println(check.Sequential(check.Registers(0), history))
}
