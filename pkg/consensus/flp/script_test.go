package flp_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/consensus/benor"
	"github.com/faultline-go/faultline/pkg/consensus/flp"
	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScripts plays Ben-Or's protocol by hand, message by message:
//
//	begin X X X coins=C…   inputs, and the coins of the rounds, the same for all
//	arrive A>B …           the oldest message from A to B arrives
//
// The answer is what the receivers say then, and which decisions are possible.
func TestScripts(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		var c *flp.Configuration
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var b strings.Builder
			switch d.Cmd {
			case "begin":
				c = begun(t, d)
				say(&b, nil, c)
			case "arrive":
				for _, arg := range d.CmdArgs {
					var from, to sim.ID
					if _, err := fmt.Sscanf(arg.Key, "%d>%d", &from, &to); err != nil {
						d.Fatalf(t, "%v", err)
					}
					next, _, ok := c.Arrive(from, to)
					if !ok {
						d.Fatalf(t, "no message %s", arg.Key)
					}
					say(&b, c, next)
					c = next
				}
			}
			fmt.Fprintf(&b, "possible: %s\n", possible(c))
			return b.String()
		})
	})
}

func begun(t *testing.T, d *datadriven.TestData) *flp.Configuration {
	var coins string
	d.ScanArgs(t, "coins", &coins)
	return flp.Begin(len(d.CmdArgs)-1, func(id sim.ID) flp.Process {
		x := int(d.CmdArgs[id].Key[0] - '0')
		return benor.New(benor.Config{X: x, T: 1, Coin: func(_ sim.Env, r int) int { return int(coins[(r-1)%len(coins)] - '0') }})
	})
}

// say writes what is new in the buffer, once for each sender.
func say(b *strings.Builder, before, after *flp.Configuration) {
	var old []flp.Message
	if before != nil {
		old = before.Messages()
	}
	said := ""
	for _, m := range after.Messages() {
		line := fmt.Sprintf("%d says %s\n", m.Name.From, sim.Show(m.Value))
		if line != said && !slices.ContainsFunc(old, func(o flp.Message) bool { return o.Name == m.Name }) {
			b.WriteString(line)
			said = line
		}
	}
}

func possible(c *flp.Configuration) string {
	var values []int
	for _, f := range c.Futures(nil) {
		values = append(values, f.Decision.(benor.Decided).Value)
	}
	slices.Sort(values)
	return strings.Trim(fmt.Sprint(values), "[]")
}
