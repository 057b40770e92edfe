// Package bench decides when a measured time fails a benchmark: only if it is worse than a
// budget or a peer by more than the noise of a shared machine, in two measurements in a row.
// A smaller miss is only reported. Memory and file sizes get no such allowance, and functions
// that run with -bench report their figures without judging them.
//
// Each benchmark states its own goal. In the step cell-cost of .ci/full, the latest release is
// measured too, and its figure becomes the bound wherever it misses that goal.
//
// Each function takes the figure that the benchmark has measured, and a function that measures
// it again. That function is called only if the first figure would fail.
package bench

import (
	"fmt"
	"os"
)

// noise is the factor by which a figure may be worse than its bound. With unchanged code, the
// ratios that have budgets differ by up to a fifth between runs on a shared host.
const noise = 1.25

// Reporter is the part of testing.TB that receives the results.
type Reporter interface {
	Helper()
	Name() string
	Logf(format string, args ...any)
	Errorf(format string, args ...any)
}

// AtMost judges a cost against its budget. If the latest release has missed that budget in the
// same run, its figure is the bound instead.
func AtMost(t Reporter, what string, figure, budget float64, again func() float64) {
	t.Helper()
	if path := os.Getenv(recordVariable); path != "" {
		if err := recordCost(path, costName(t, what), figure); err != nil {
			t.Errorf("%s cannot be recorded: %v", what, err)
		}
		return
	}
	if released := releasedCost(t, what); released > 0 {
		t.Logf("%s is %.2f, against %.2f in the latest release and a goal of %.4g", what, figure, released, budget)
		budget = max(budget, released)
	}
	judge(t, what, fmt.Sprintf("the budget of %.5g", budget), figure, again, func(x float64) float64 { return x / budget })
}

// AtLeast judges a gain, such as a speed-up, against its goal.
func AtLeast(t Reporter, what string, figure, goal float64, again func() float64) {
	t.Helper()
	judge(t, what, fmt.Sprintf("the goal of %g", goal), figure, again, func(x float64) float64 { return goal / x })
}

// Lead judges a peer's time divided by ours. A lead of any size passes.
func Lead(t Reporter, what string, lead float64, again func() float64) {
	t.Helper()
	AtLeast(t, what, lead, 1, again)
}

// judge applies the rule. The function excess returns how many times worse than the bound a
// figure is. Its comparisons are written so that NaN fails.
func judge(t Reporter, what, bound string, figure float64, again func() float64, excess func(float64) float64) {
	t.Helper()
	if excess(figure) <= 1 {
		return
	}
	if excess(figure) <= noise {
		t.Logf("%s is %.2f, which misses %s by less than the noise", what, figure, bound)
		return
	}
	if second := again(); excess(second) <= noise {
		t.Logf("%s is %.2f, which misses %s, but a second measurement gives %.2f", what, figure, bound, second)
	} else {
		t.Errorf("%s is %.2f and then %.2f: both miss %s by more than the noise (a factor of %g)", what, figure, second, bound, noise)
	}
}
