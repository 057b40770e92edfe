package chart

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSeriesAreSavedAsCSV(t *testing.T) {
	spec := Spec{X: Axis{Label: "loss"}, Y: Axis{Label: "latency", Unit: "ms"}}
	plain := Series{Name: "Raft, p99", X: []float64{0, 0.1}, Y: []float64{1.0 / 3, math.NaN()}}
	rich := Series{X: []float64{0}, Y: []float64{2}, Low: []float64{1}, High: []float64{3}, Hollow: []bool{true}}
	name := filepath.Join(t.TempDir(), "data.csv")
	for want, p := range map[string]*Picture{
		`series,loss,latency (ms)
"Raft, p99",0,0.3333333333333333
"Raft, p99",0.1,
`: Lines(spec, plain),
		`panel,series,loss,y,measure,low,high,finished
panel 1,series 1,0,2,latency (ms),1,3,false
runs,a,4,0,share of runs,,,true
runs,a,4,0.5,share of runs,,,true
`: Panels(Spec{}, Lines(spec, rich), CDF(Spec{Title: "runs"}, Sample{"a", []float64{4}, 1})),
	} {
		if err := p.Write(name); err != nil {
			t.Fatal(err)
		}
		if got, _ := os.ReadFile(name); string(got) != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	}
	if err := Bars(spec, Bar{Value: 1}).Write(name); err == nil || !strings.Contains(err.Error(), "only Lines, CDF") {
		t.Errorf("bars give the error %v", err)
	}
}
