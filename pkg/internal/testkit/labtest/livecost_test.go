//go:build browser && speed

package labtest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
)

// TestLiveCost measures the time from a slider's move to the frame with the new
// picture, and what 500 moves leave behind.
func TestLiveCost(t *testing.T) {
	bothKernels(t, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		inLab, target := strings.HasSuffix(t.Name(), "/lab"), 100*time.Millisecond
		if !inLab {
			target = 300 * time.Millisecond
			lab.goIsWarm()
		}
		page := open(pingers, lossCell)
		page.Run(0)
		page.Run(1)
		page.reportMoves(1, "five processes", 21, target)
		if !inLab {
			return
		}
		const saved = `JSON.stringify(panel.context.model.toJSON()).length`
		memory, size := page.kernelPeak(), evaluate[int](page, saved)
		page.moves(1, 500)
		memoryAfter, sizeAfter := page.kernelPeak(), evaluate[int](page, saved)
		fmt.Printf("500 moves: the kernel's peak memory went from %d to %d MB, the notebook from %d to %d KB\n", memory>>20, memoryAfter>>20, size>>10, sizeAfter>>10)
		if memoryAfter > memory*3/2 || sizeAfter > size*3/2 {
			t.Error("that is a noticeable growth")
		}
	})
}

// TestLiveCostOfTheCharts measures the charts of message loss, clock drift and consensus
// latency. It starts them as a reader who jumps there does, by moving a slider.
func TestLiveCostOfTheCharts(t *testing.T) {
	ids := []string{"message-loss", "clock-drift", "consensus-latency"}
	paths := []string{"notebooks/03-unreliable-networks.ipynb", "notebooks/04-no-global-clock.ipynb", "notebooks/14-consensus-compared.ipynb"}
	lab := Start(t, paths...)
	for i, id := range ids {
		page := lab.Open(paths[i])
		cell := evaluate[int](page, fmt.Sprintf(`panel.content.widgets.findIndex(cell => cell.model.id === %q)`, id))
		evaluate[bool](page, fmt.Sprintf(`(panel.content.widgets[%d].outputHidden = false, panel.content.scrollToItem(%[1]d, "end"), true)`, cell))
		slider := inCell(cell, `input[type="range"]`)
		lab.until(time.Minute, "see the slider", slider)
		evaluate[bool](page, `(`+slider+`.scrollIntoView({block: "center"}), `+slider+`.dispatchEvent(new Event("input")))`)
		lab.until(time.Minute, "see the cell run", inCell(cell, `[data-faultline-state=""]`)+" && "+slider+" && "+script(
			fmt.Sprintf(`panel.content.model.cells.get(%d).executionState === "idle"`, cell)))
		page.reportMoves(cell, id, 11, 500*time.Millisecond)
		page.Screenshot(id)
		page.Save()
	}
}

// reportMoves measures a cell's slider, and judges it against the target.
func (p *Page) reportMoves(cell int, name string, count int, target time.Duration) {
	judgeMedian(p.lab.t, name, target, func() []float64 { return p.moves(cell, count) })
}

// judgeMedian prints the median of the milliseconds that measure returns, and judges it against the target.
func judgeMedian(t testing.TB, name string, target time.Duration, measure func() []float64) {
	median := func() float64 {
		times := slices.Sorted(slices.Values(measure()))
		fmt.Printf("%-22s %-20s median %.0f ms, slowest %.0f ms, target %v\n", t.Name(), name, times[len(times)/2], slices.Max(times), target)
		return times[len(times)/2]
	}
	bench.AtMost(t, name+": the median in milliseconds", median(), float64(target.Milliseconds()), median)
}

// moves moves a cell's first slider among the positions around its own, each time after
// the last result has been drawn, and returns the times in milliseconds.
func (p *Page) moves(cell, count int) []float64 {
	slider := inCell(cell, `input[type="range"]`)
	p.lab.until(time.Minute, "see the slider", slider)
	return awaited[[]float64](p.lab, "move a slider", fmt.Sprintf(`(async (slider, times) => {
		slider.scrollIntoView({block: "start"});
		const first = Math.min(slider.valueAsNumber, slider.max - 3);
		for (let i = 1; i <= %d; i++) {
			const replaced = new Promise(resolve => {
				const observer = new PerformanceObserver(list => list.getEntriesByName("faultline-repeat").length && resolve(observer.disconnect()));
				observer.observe({type: "measure"});
			});
			const start = performance.now();
			slider.value = first + i %% 4;
			slider.dispatchEvent(new Event("input"));
			await replaced;
			const frame = slider.closest(".jp-Cell").querySelector(".faultline-echarts iframe");
			if (frame) do await new Promise(resolve => setTimeout(resolve)); while (!frame.dataset.drawn);
			await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));
			times.push(performance.now() - start);
		}
		return times;
	})(%s, [])`, count, slider))
}
