package nb

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// GuessOptions says what [Guess] asks. Question and the range of Y are required.
type GuessOptions struct {
	Question string
	// At is the X at which the reader guesses the value of the first series.
	At float64
	// X fits the data, and its marks are drawn as lines. Y needs a range and may be logarithmic.
	// Its marks, if there are any, replace its ticks. Neither axis can have Spans.
	X, Y chart.Axis
	// Names, if not nil, name the X values 0, 1, …, and turn the first series into bars.
	Names []string
	// Format writes a value of Y. The default gives three significant digits.
	Format func(y float64) string
	// Text states the result, and Why explains it. Both are shown after the guess.
	Text, Why string
	Goals     []Goal
	// Cast illustrates the result. The reader turns to it after seeing the chart.
	Cast []Actor
}

// Guess shows a chart on which the reader places a guess before seeing the first series. A guess
// is right if it is within a tenth of the Y axis. Make all controls before calling Guess.
func Guess(o GuessOptions, series ...chart.Series) {
	if live.Asked() {
		return
	}
	c, err := o.chart(series)
	if err != nil {
		fail(fmt.Errorf("nb.Guess: %w", err))
		return
	}
	sceneData{Question: o.Question, Chart: c}.show("", c.still(), c.Outcome)
}

// guessChart has all positions as shares of their axes, so that the front end only has to scale them.
type guessChart struct {
	XLabel  string        `json:"xLabel"`
	YLabel  string        `json:"yLabel"`
	XTicks  []tick        `json:"xTicks"`
	YTicks  []tick        `json:"yTicks"`
	Marks   []tick        `json:"marks,omitempty"`
	Stops   []tick        `json:"stops"` // the possible guesses
	Bars    []tick        `json:"bars,omitempty"`
	Lines   []guessLine   `json:"lines,omitempty"`
	At      float64       `json:"at"`
	Truth   tick          `json:"truth"`
	Cast    []Actor       `json:"cast,omitempty"`
	Layouts []stageLayout `json:"layouts,omitempty"`
	Outcome Outcome       `json:"outcome"`
}

type tick struct {
	At   float64 `json:"at"`
	Text string  `json:"text"`
}

type guessLine struct {
	Name   string       `json:"name"`
	Points [][2]float64 `json:"points"`
}

func (o GuessOptions) check(series []chart.Series) error {
	switch {
	case o.Question == "":
		return errors.New("it needs a Question")
	case !(o.Y.Min < o.Y.Max) || o.Y.Log && o.Y.Min <= 0 || math.IsInf(o.Y.Max-o.Y.Min, 0):
		return errors.New("the axis Y needs a Min below its Max, and above zero if it is logarithmic, because a range that fits the data would give the answer away")
	case len(series) == 0 || len(series) > 4:
		return fmt.Errorf("it has %d series: give from 1 to 4", len(series))
	case slices.ContainsFunc(series, func(s chart.Series) bool { return len(s.X) != len(s.Y) || len(s.X) < 2 }):
		return errors.New("each series needs as many X as Y values, and at least two")
	case o.X.Log || o.X.Min != 0 || o.X.Max != 0 || len(o.X.Spans)+len(o.Y.Spans) > 0:
		return errors.New("the axis X always fits the data, and nothing is shaded: leave out X.Min, X.Max, X.Log and Spans")
	case slices.ContainsFunc(series, lacksValues):
		return errors.New("a series has a point that is NaN or infinite: leave it out, or show the series with chart.Lines, which marks gaps")
	case !slices.Contains(series[0].X, o.At):
		return fmt.Errorf("the first series has no point at %v: set At to one of its X values", o.At)
	case o.Names != nil && (len(series) > 1 || len(o.Names) != len(series[0].X)):
		return errors.New("bars need one series, with one value for each of the Names")
	}
	return nil
}

func lacksValues(s chart.Series) bool {
	return slices.ContainsFunc(slices.Concat(s.X, s.Y), func(v float64) bool { return math.IsNaN(v) || math.IsInf(v, 0) })
}

func (o GuessOptions) chart(series []chart.Series) (*guessChart, error) {
	if err := o.check(series); err != nil {
		return nil, err
	}
	cast, err := arrange(o.Cast, nil)
	if err != nil {
		return nil, err
	}
	if o.Format == nil {
		o.Format = func(y float64) string { return formatOption(significant(y, 3)) }
	}
	left, right := math.Inf(1), math.Inf(-1)
	for _, s := range series {
		left, right = min(left, slices.Min(s.X)), max(right, slices.Max(s.X))
	}
	if o.Names != nil {
		left, right = -0.5, float64(len(o.Names))-0.5
	}
	across := func(x float64) float64 { return significant((x-left)/(right-left), 3) }
	truth := o.tickAt(series[0].Y[slices.Index(series[0].X, o.At)])
	c := &guessChart{XLabel: o.X.Label, YLabel: o.Y.Label, At: across(o.At), Truth: truth, YTicks: o.yTicks(), Stops: o.stops(),
		Outcome: Outcome{Answer: truth.Text, Text: o.Text, Why: o.Why, Goals: o.Goals}}
	c.Cast = cast
	if c.Layouts, err = layOut([]moment{{cast: cast}}); err != nil {
		return nil, err
	}
	for _, mark := range o.X.Marks {
		c.Marks = append(c.Marks, tick{across(mark.At), mark.Label})
	}
	for i, name := range o.Names {
		c.XTicks, c.Bars = append(c.XTicks, tick{across(float64(i)), name}), append(c.Bars, o.tickAt(series[0].Y[i]))
	}
	if o.Names != nil {
		return c, nil
	}
	for _, x := range multiples(left, right) {
		c.XTicks = append(c.XTicks, tick{across(x), formatOption(x)})
	}
	for _, s := range series {
		line := guessLine{Name: s.Name}
		for i, x := range s.X {
			line.Points = append(line.Points, [2]float64{across(x), o.tickAt(s.Y[i]).At})
		}
		c.Lines = append(c.Lines, line)
	}
	return c, nil
}

func (o GuessOptions) tickAt(y float64) tick {
	share := (y - o.Y.Min) / (o.Y.Max - o.Y.Min)
	if o.Y.Log {
		share = math.Log(max(y, o.Y.Min)/o.Y.Min) / math.Log(o.Y.Max/o.Y.Min)
	}
	return tick{math.Round(1000*min(max(share, 0), 1)) / 1000, o.Format(y)}
}

func (o GuessOptions) yTicks() (ticks []tick) {
	for _, mark := range o.Y.Marks {
		ticks = append(ticks, tick{o.tickAt(mark.At).At, mark.Label})
	}
	if ticks != nil {
		return ticks
	}
	values := multiples(o.Y.Min, o.Y.Max)
	if o.Y.Log {
		values = nil
		for _, power := range multiples(math.Log10(o.Y.Min), math.Log10(o.Y.Max)) {
			values = append(values, significant(math.Pow(10, power), 2))
		}
	}
	for _, y := range values {
		ticks = append(ticks, o.tickAt(y))
	}
	return ticks
}

func (o GuessOptions) stops() (stops []tick) {
	const steps = 50
	for i := range steps + 1 {
		y := o.Y.Min + (o.Y.Max-o.Y.Min)*float64(i)/steps
		if o.Y.Log {
			y = significant(o.Y.Min*math.Pow(o.Y.Max/o.Y.Min, float64(i)/steps), 2)
		}
		stops = append(stops, o.tickAt(significant(y, 6)))
	}
	var distinct []tick // of stops that read the same, the middle one or the one at the axis's end
	for from, to := 0, 1; from <= steps; to++ {
		if to <= steps && stops[to].Text == stops[from].Text {
			continue
		}
		kept := (from + to) / 2
		if from == 0 {
			kept = 0
		} else if to > steps {
			kept = steps
		}
		distinct, from = append(distinct, stops[kept]), to
	}
	return distinct
}

// multiples returns a few round values between two others.
func multiples(from, to float64) (values []float64) {
	step := roundStep((to - from) / 6)
	for i := range 8 {
		if value := withoutNoise((math.Ceil(withoutNoise(from/step)) + float64(i)) * step); value <= withoutNoise(to) {
			values = append(values, value)
		}
	}
	return values
}

func significant(x float64, digits int) float64 {
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'g', digits, 64), 64)
	return x
}
