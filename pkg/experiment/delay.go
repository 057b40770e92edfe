package experiment

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

const hour = 3_600_000.0 // in ms

// delayParams are the parameters that choose the distribution of one-way delays;
// delayOf reads them. The defaults come from Cristian's example: 10 to 50 ms.
var delayParams = []Param{
	{Name: "law", Kind: Choice, Choices: []string{"uniform", "constant", "normal", "lognormal", "exponential", "pareto"},
		About: "The distribution of the one-way delay."},
	{Name: "least", Unit: "ms", Default: 10, Max: hour,
		About: "The smallest delay if law is uniform, constant or pareto; with the other laws it is added to every delay."},
	{Name: "most", Unit: "ms", Default: 50, Max: hour, About: "The largest delay if law is uniform."},
	{Name: "mean", Unit: "ms", Default: 20, Max: hour,
		About: "The mean delay if law is normal or exponential, or the median if it is lognormal, before least is added."},
	{Name: "deviation", Unit: "ms", Default: 5, Max: hour, About: "The standard deviation if law is normal."},
	{Name: "shape", Default: 1, Min: 0.01, Max: 100, About: "Sigma if law is lognormal, alpha if it is pareto."},
}

// delayOf is the law that the trial's delayParams choose.
func delayOf(t *Trial) sim.Law {
	least := t.Time("least")
	law := sim.Constant(least)
	switch t.Choice("law") {
	case "uniform":
		if most := t.Time("most"); most < least {
			must(fmt.Errorf("least is %v but most is only %v: make most the larger of the two", least, most))
		}
		law = sim.Uniform(least, t.Time("most"))
	case "normal":
		law = sim.Normal(t.Time("mean"), t.Time("deviation")).Plus(least)
	case "lognormal":
		law = sim.Lognormal(t.Time("mean"), t.Number("shape")).Plus(least)
	case "exponential":
		law = sim.Exponential(t.Time("mean")).Plus(least)
	case "pareto":
		law = sim.Pareto(least, t.Number("shape"))
	}
	must(law.Validate())
	return law
}

// ms is a duration in milliseconds.
func ms(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }
